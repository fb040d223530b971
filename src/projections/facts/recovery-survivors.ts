// Which log each key would go on from after an unsafe recovery. PD's own planner chooses the survivors. A forced leader
// commits its whole log, so the entries that it has not applied yet count too.

import { storeNode, type NodeId, type RegionId, type StoreId } from '../../tikv/ids.ts';
import {
  bestSurvivor,
  holesIn,
  newestRegions,
  removedFrom,
  type Survivor,
} from '../../tikv/pd/recovery-plan.ts';
import { unknownRegion } from '../../tikv/raftstore/bootstrap.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import { afterPrepare } from '../../tikv/raftstore/merge.ts';
import { canElect } from '../../tikv/raftstore/recovery.ts';
import { peerOn, regionsOverlap, type Region } from '../../tikv/raftstore/region.ts';
import { entryAt } from '../state/log-window.ts';
import { lacks, type SurvivingLog } from '../state/recovery.ts';
import type { World } from '../state/world.ts';

export interface Rescue {
  readonly region: Region;
  /** Null if no replica is left. */
  readonly store: NodeId | null;
  readonly log: SurvivingLog;
  /** The entries of that log that nobody has applied, and that will take effect. */
  readonly pending: readonly EntryContent[];
  /** The Region whose surviving log holds the CommitMerge of this one. */
  readonly mergesInto: RegionId | null;
}

function survivorsIn(world: World, failed: readonly StoreId[]): Survivor[] {
  return Object.values(world.nodes)
    .filter(
      ({ kind, number, status }) =>
        kind === 'store' && status !== 'destroyed' && !failed.includes(number),
    )
    .flatMap(({ id, number: store, status }) =>
      Object.values(world.replicas[id] ?? {}).flatMap((replica): Survivor[] => {
        const { described: region, term, log, disk } = replica;
        if (region === null || region.peers.length === 0) return [];
        // A store that is down comes back with what its disk has.
        const lastIndex = status === 'down' ? disk.lastIndex : log.lastIndex;
        const lastTerm = entryAt(log, lastIndex)?.term ?? disk.lastTerm;
        const applied = status === 'down' ? Math.min(replica.applied, lastIndex) : replica.applied;
        const place = { term, lastTerm, lastIndex, applied };
        return [{ ...place, store, region, isForced: false, hasCommitMerge: false }];
      }),
    );
}

/** A write that follows one of these in the log was proposed in the epoch before it, and is refused. */
const ENDS_EPOCH = ['batch-split', 'prepare-merge', 'commit-merge', 'rollback-merge'];

interface Tail {
  readonly terms: readonly number[];
  readonly pending: readonly EntryContent[];
  /** The Regions that it merges into the survivor's. */
  readonly sources: readonly RegionId[];
}

/** What the entries that the survivor has not applied will do. */
function tailOf(world: World, { region, store, applied, lastIndex }: Survivor): Tail {
  const { entries = [] } = world.replicas[storeNode(store)]?.[region.id]?.log ?? {};
  const unapplied = entries.filter(({ index }) => index > applied && index <= lastIndex);
  const history = world.recovery.applied.filter((entry) => entry.region.id === region.id);
  const forgotten = world.recovery.dropped[region.id]?.index ?? 0;
  const pending: EntryContent[] = [];
  const sources: RegionId[] = [];
  let isRefused = false;
  for (const { index, term, content } of unapplied) {
    const known = history.find((entry) => entry.index === index && entry.term === term);
    const isNew = known === undefined && index > forgotten;
    if (isNew && isRefused) continue;
    const effect = known?.content ?? content;
    if (isNew) pending.push(effect);
    if (effect.type !== 'admin') continue;
    if (effect.command === 'commit-merge') sources.push(Number(effect.detail?.slice(1)));
    if (isNew && ENDS_EPOCH.includes(effect.command)) isRefused = true;
  }
  return { terms: unapplied.map(({ term }) => term), pending, sources };
}

/** The key ranges that a recovery has to bring back, in key order. */
export function rescuesOf(world: World, failed: readonly StoreId[]): Rescue[] {
  const survivors = survivorsIn(world, failed);
  const newest = newestRegions(survivors);
  const chosen = newest.flatMap((region) => {
    const best = bestSurvivor(region, survivors);
    return best === undefined ? [] : [{ region, best, tail: tailOf(world, best) }];
  });
  const rescues = chosen.map((own): Rescue => {
    const { region } = own;
    const target = chosen.find(({ tail }) => tail.sources.includes(region.id));
    const { best, tail } = target ?? own;
    // CommitMerge carries the source's log up to PrepareMerge. From there on, its keys go by the target's log.
    const logged = target === undefined ? region : { ...afterPrepare(region), id: best.region.id };
    return {
      region,
      store: storeNode(best.store),
      log: { region: logged, applied: best.applied, tail: tail.terms },
      pending: tail.pending,
      mergesInto: target?.region.id ?? null,
    };
  });
  const empty = holesIn(newest).map((hole): Rescue => ({
    region: { ...unknownRegion(0), ...hole },
    store: null,
    log: null,
    pending: [],
    mergesInto: null,
  }));
  const isLost = (region: Region): boolean => {
    const tombstones = region.peers
      .filter(({ storeId }) => world.replicas[storeNode(storeId)]?.[region.id] === undefined)
      .map(({ storeId: store }) => ({ id: region.id, store }));
    return !canElect(region, [...failed, ...removedFrom(region, tombstones)]);
  };
  const isStranded = ({ id }: Region): boolean =>
    survivors
      .filter(({ region, store }) => region.id === id && peerOn(region, store)?.role !== 'Learner')
      .every(({ region }) => isLost(region));
  // The survivors may still count on members that a change in their logs takes away.
  const isBehind = ({ region, log }: Rescue): boolean =>
    world.recovery.applied.some(
      (entry) => regionsOverlap(entry.region, region) && lacks(log, entry),
    );
  const needed = rescues.filter(
    (rescue) => isLost(rescue.region) || isStranded(rescue.region) || isBehind(rescue),
  );
  return [...needed, ...empty].toSorted((a, b) => (a.region.startKey < b.region.startKey ? -1 : 1));
}
