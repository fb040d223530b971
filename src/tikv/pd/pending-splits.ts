// Counts the Regions that the cluster may soon have. PD's map alone is not enough, because a new Region appears there
// only with its first heartbeat, and many splits can be under way at once. So PD also remembers each split that it gave
// ids for, until the map shows its outcome. This is kept only in memory, like operators, so splits that
// are under way when PD restarts or changes its leader can take a cluster past its limit of Regions.

import type { Bytes } from '../../base/bytes.ts';
import { SECOND, type Micros, type RegionId } from '../ids.ts';
import { regionHolds, type Bounds, type Region } from '../raftstore/region.ts';
import type { Operator } from './operator-types.ts';
import { ALL_KEYS } from './recovery-remnants.ts';
import type { RegionTree } from './regions.ts';

/**
 * A split has failed once one leader has reported its Region unchanged this often and for this long. Time alone proves
 * nothing, because a Region without a majority can still commit the split when its stores return.
 */
const LAPSE_HEARTBEATS = 5;
const LAPSE_TIME: Micros = 20 * SECOND;

export interface PendingSplit {
  /** The Region as it was before the split. */
  readonly region: Region;
  readonly newIds: readonly RegionId[];
  /** The heartbeats in which the newest leader has reported the Region unchanged. */
  readonly unchanged?: { readonly term: number; readonly since: Micros; readonly count: number };
}

/** A Region can split only once at each version, so all requests for that version share one entry. */
const keyOf = ({ id, epoch }: Region): string => `${id}/${epoch.version}`;

export class PendingSplits {
  readonly #regions: () => RegionTree;
  readonly #splits: Map<string, PendingSplit>;

  constructor(regions: () => RegionTree, saved: readonly PendingSplit[] = []) {
    this.#regions = regions;
    this.#splits = new Map(saved.map((split) => [keyOf(split.region), split]));
  }

  /** Records the ids of a split. If the Region has asked before, either request may win, so the larger one counts. */
  add(region: Region, newIds: readonly RegionId[]): void {
    this.#dropFinished();
    const earlier = this.#splits.get(keyOf(region))?.newIds ?? [];
    const larger = earlier.length > newIds.length ? earlier : newIds;
    this.#splits.set(keyOf(region), { region, newIds: larger });
  }

  /** Gives up on a split whose Region goes on unchanged, so that its ids do not take up room forever. */
  onHeartbeat(region: Region, term: number, now: Micros): void {
    const split = this.#splits.size === 0 ? undefined : this.#splits.get(keyOf(region));
    if (split === undefined) return;
    const { since, count } =
      split.unchanged?.term === term ? split.unchanged : { since: now, count: 0 };
    const unchanged = { term, since, count: count + 1 };
    if (unchanged.count >= LAPSE_HEARTBEATS && now - since >= LAPSE_TIME)
      this.#splits.delete(keyOf(region));
    else this.#splits.set(keyOf(region), { ...split, unchanged });
  }

  /**
   * Returns the number of Regions once all pending splits are done. It leaves out an earlier request by `asking`, which
   * a new one repeats, and includes the splits of `operators` whose leaders have yet to ask for ids.
   */
  expectedRegions(asking: Region | null, operators: Iterable<Operator> = []): number {
    this.#dropFinished();
    const regions = this.#regions();
    const repeated = asking && keyOf(asking);
    const unreported = new Set<RegionId>();
    for (const [key, { region, newIds }] of this.#splits)
      for (const id of key === repeated ? [region.id] : [region.id, ...newIds])
        if (regions.byId(id) === null) unreported.add(id);
    // A restarted PD has forgotten the pending splits, but each gap that they left in its map hides at least one Region.
    const splits = [...this.#splits.values()];
    const gaps = gapsIn(regions, ALL_KEYS).filter(
      (start) => !splits.some(({ region }) => regionHolds(region, start)),
    );
    let count = regions.size + unreported.size + gaps.length;
    for (const { regionId, regionEpoch, steps } of operators) {
      const [step] = steps;
      const region = regions.byId(regionId)?.region;
      if (step?.type !== 'SplitRegion' || region?.epoch.version !== regionEpoch.version) continue;
      if (keyOf(region) !== repeated && !this.#splits.has(keyOf(region)))
        count += Math.max(1, step.keys.length);
    }
    return count;
  }

  /** Forgets each split whose Region has moved on to a later version, once PD knows who holds all of its keys. */
  #dropFinished(): void {
    const regions = this.#regions();
    for (const [key, { region }] of this.#splits) {
      const version = regions.byId(region.id)?.region.epoch.version ?? Infinity;
      if (version > region.epoch.version && gapsIn(regions, region).length === 0)
        this.#splits.delete(key);
    }
  }

  save(): PendingSplit[] {
    return [...this.#splits.values()];
  }
}

/** Returns the first key of each part of the range for which PD knows no Region. */
function gapsIn(regions: RegionTree, { startKey, endKey }: Bounds): Bytes[] {
  const gaps: Bytes[] = [];
  let next = startKey;
  for (const { region } of regions.scan(startKey, endKey, Infinity)) {
    if (region.startKey > next) gaps.push(next);
    next = region.endKey;
    if (next === '') return gaps;
  }
  return endKey === '' || next < endKey ? [...gaps, next] : gaps;
}
