// Replays a recording, and at random moments compares each replica card and key tile in the cluster picture with the
// store's actual state.

import type { Bytes } from '../../../base/bytes.ts';
import { chance, newRng } from '../../../base/rng.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { worldOnDisks } from '../../../projections/fold/world-on-disks.ts';
import { cardsOf, type TileModel } from '../../../projections/pictures/cluster/cards.ts';
import type { ReplicaKey } from '../../../projections/pictures/cluster/parts.ts';
import {
  isListComplete,
  lockedRegions,
} from '../../../projections/pictures/cluster/replica-keys.ts';
import { replicaTableOf, type PictureRange } from '../../../projections/pictures/cluster/ranges.ts';
import { keepWorld } from '../../../projections/state/copy-on-write.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { Recording } from '../../../sim/recording.ts';
import { replay } from '../../../sim/replay.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { createNode } from '../../../tikv/node/create-node.ts';
import type { Node } from '../../../tikv/node/node.ts';
import { covers } from '../../../tikv/raftstore/merge.ts';
import { regionsOverlap, type Bounds } from '../../../tikv/raftstore/region.ts';
import { engineStateOf, type EngineReplicaState, type EngineStoreState } from './engine-state.ts';

/** How many times more likely a comparison is after one of the `RISKY_EVENTS`. */
const RISKY_WEIGHT = 20;
/** Encoded transactional keys start with this. Raw keys start with `r`, so they sort before it. */
const TXN_KEY_PREFIX = 'x';

export interface PictureComparison {
  readonly faults: string[];
  /** How many items of each kind were compared or skipped. Tiles are counted by state. */
  readonly counts: Record<string, number>;
}

/** Events after which the picture is most likely to be wrong, so it is sampled more often there. */
const RISKY_EVENTS =
  /killed|peer-started|installed|split$|merged|destroyed|truncated|range-deleted/;

/** `perMillion` is the chance of a comparison after each batch of records. Comparing stops once one fails. */
export async function comparePicture(
  recording: Recording,
  perMillion = 40_000,
): Promise<PictureComparison> {
  const result: PictureComparison = { faults: [], counts: {} };
  const rng = newRng(recording.seed, 'picture oracle');
  const nodes = new Map<NodeId, Node>();
  const states = new Map<NodeId, string>();
  const lyingDisks = new Set<NodeId>();
  const images = recording.base ?? [];
  const world = worldOnDisks(images);
  const hosts = memoryHosts({
    images,
    create: (options) => nodes.set(options.id, createNode(options)).get(options.id)!,
  });
  const onRecords = (records: readonly JournalRecord[]): void => {
    for (const record of records) {
      foldRecord(world, record);
      const { event, id } = record;
      if (event.type === 'raftstore/store-started') states.set(id.node, 'node/resumed');
      if (event.type === 'disk/fault-set' && event.fault.type === 'lying')
        lyingDisks.add(event.node);
      // Until a store has started its peers, its memory has no state for them.
      if (event.type === 'node/booted' || event.type === 'node/panicked') states.delete(event.node);
      if (
        /^node\/(killed|paused|resumed)/.test(event.type) &&
        'node' in event &&
        states.has(event.node)
      )
        states.set(
          event.node,
          event.type === 'node/killed' ? `${states.get(event.node)} killed` : event.type,
        );
    }
    const weight = records.some(({ event }) => RISKY_EVENTS.test(event.type)) ? RISKY_WEIGHT : 1;
    if (result.faults.length > 0 || !chance(rng, Math.min(1e6, weight * perMillion))) return;
    const stores = hosts.images().flatMap(([store, disk]) => {
      const state = states.get(store);
      if (state === undefined) return [];
      const hasPower = !state.endsWith('killed');
      const truth = engineStateOf(nodes.get(store)!, disk, hasPower);
      return {
        ...truth,
        store,
        hasPower,
        hasLied: lyingDisks.has(store),
        isPaused: state.includes('paused'),
      };
    });
    keepWorld(world);
    new Moment(world, stores, result).compare();
  };
  await replay(recording, { hosts, onRecords });
  return result;
}

interface ObservedStore extends EngineStoreState {
  readonly store: NodeId;
  readonly hasPower: boolean;
  readonly isPaused: boolean;
  readonly hasLied: boolean;
}

const containsKey = ({ startKey, endKey }: Bounds, bound: Bytes): boolean =>
  bound >= startKey && (endKey === '' || bound < endKey);

/** Compares the picture with the stores at one instant. */
class Moment {
  readonly #world: World;
  readonly #stores: readonly ObservedStore[];
  readonly #result: PictureComparison;
  #place = '';

  constructor(world: World, stores: readonly ObservedStore[], result: PictureComparison) {
    this.#world = world;
    this.#stores = stores;
    this.#result = result;
  }

  #count(what: string): void {
    this.#result.counts[what] = (this.#result.counts[what] ?? 0) + 1;
  }

  /** Records a fault if the drawn value differs from the real one. */
  #same(what: string, drawn: unknown, real: unknown): void {
    const [a, b] = [drawn, real].map((each) => JSON.stringify(each));
    if (a !== b)
      this.#result.faults.push(
        `record ${this.#world.records}, ${this.#place}: ${what} is drawn as ${a}, and is ${b}`,
      );
  }

  compare(): void {
    this.#count('moments');
    const { ranges: rows, replicas } = replicaTableOf(this.#world);
    const { cards } = cardsOf(this.#world, this.#world.at, {
      capacityOf: () => ({ tiles: Infinity, cells: 1 }),
      chosen: [],
      inUse: [],
      detail: 'usual' as const,
    });
    for (const [i, row] of rows.entries())
      for (const seen of this.#stores) {
        const drawn = replicas.get(seen.store)?.[i];
        this.#place = `${seen.store}${seen.hasPower ? '' : ' (down)'} r${drawn?.region ?? row.region}`;
        const parts = cards.flatMap((card) => (card.store === seen.store ? card.parts : []));
        this.#compareCard(
          seen,
          row,
          drawn,
          parts.find((it) => it.range === row.startKey)?.tiles ?? [],
        );
      }
  }

  #compareCard(
    seen: ObservedStore,
    row: PictureRange,
    drawn: Replica | undefined,
    tiles: readonly TileModel[],
  ): void {
    const inRow = [...seen.replicas.values()].filter(
      ({ range }) => range && regionsOverlap(range, row),
    );
    const real = drawn && seen.replicas.get(drawn.region);
    // Skip replicas that are installing a snapshot or merging. Their memory is ahead of the disk, and the picture follows
    // the disk.
    if (
      real?.isInstalling ||
      inRow.some((each) => each.isInstalling) ||
      seen.leaving.includes(drawn?.region ?? 0)
    )
      return this.#count('cards passed over');
    this.#same('having data', drawn?.initialized === true, inRow.length > 0);
    if (drawn === undefined) return;
    this.#count('cards');
    this.#same('being there', true, real !== undefined);
    if (real === undefined) return;
    if (seen.hasPower)
      this.#same(
        'the role',
        [drawn.role.replace('-', ''), drawn.term],
        [real.role.toLowerCase(), real.term],
      );
    const { range } = real;
    const { described } = drawn;
    this.#same(
      'the range',
      [described?.startKey, described?.endKey],
      [range?.startKey, range?.endKey],
    );
    if (range === null) return;
    if (seen.hasPower) this.#same('holding the whole row', true, covers(range, row));
    else if (!real.isDurable)
      this.#count(
        seen.hasLied ? 'down cards ahead of a lying disk' : 'down cards ahead of their disk',
      );
    const bounds = tiles.map(({ bound }) => bound);
    this.#same('the order', bounds, [...new Set(bounds)].toSorted());
    for (const tile of tiles) {
      this.#count(tile.state);
      const holder = [real, ...inRow].find(
        (each) => each.range && containsKey(each.range, tile.bound),
      );
      if (holder) this.#compareOutcome(seen, tile);
      if (holder) this.#compareTile(seen, holder, tile.bound, tile);
      else this.#same(tile.key, tile.state, 'absent');
    }
    if (!isListComplete(this.#world, row)) return this.#count('cards with an incomplete list');
    const known = new Set(bounds);
    for (const [bound, { value, lock }] of seen.keys) {
      if (!containsKey(row, bound) || !containsKey(range, bound)) continue;
      if (value !== null || lock) this.#same(`listing ${bound}`, known.has(bound), true);
      if (lock)
        this.#same(
          'having a lock',
          lockedRegions(this.#world).get(seen.store)?.has(row.region),
          true,
        );
    }
  }

  /**
   * Checks a key's tile against the other stores. A value shown as decided must be applied on one of them, and a key
   * shown as missing must exist on one of them.
   */
  #compareOutcome(
    seen: ObservedStore,
    { bound, state, outcome, next, instead, lock }: TileModel,
  ): void {
    const others = this.#stores.flatMap((it) => (it === seen ? [] : (it.keys.get(bound) ?? [])));
    const isMissing = state === 'absent' && instead !== null;
    if (isMissing) {
      this.#count('missing');
      this.#same(
        `missing ${bound}`,
        true,
        others.some(({ value }) => value !== null),
      );
    }
    if (outcome !== 'decided') return;
    this.#count(lock ? 'decided locks' : 'decided');
    this.#same(
      `the outcome of ${bound}`,
      true,
      others.some((it) => it.value === next && !it.lock),
    );
  }

  #compareTile(
    seen: ObservedStore,
    real: EngineReplicaState,
    bound: Bytes,
    tile: ReplicaKey,
  ): void {
    const { value = null, lock, next, commitTs = 0 } = seen.keys.get(bound) ?? {};
    if (tile.state !== 'not-kept' || tile.lock) this.#same(`the lock of ${bound}`, tile.lock, lock);
    if (tile.state === 'not-kept') return;
    this.#same(`the value of ${bound}`, tile.value, value);
    if (lock) return this.#same(`the value behind the lock of ${bound}`, tile.next, next);
    if (tile.state === 'committed') {
      const isNewest = this.#stores.every(
        ({ keys, hasPower }) => !hasPower || (keys.get(bound)?.commitTs ?? 0) <= commitTs,
      );
      this.#same(`being the newest ${bound}`, true, seen.hasPower && isNewest);
    }
    const pending = real.pending.get(bound);
    const isPending = tile.state === 'memory' || tile.state === 'disk';
    // Skip a killed store whose disk state is uncertain: it may have finished a write while paused, or lost one that it
    // acknowledged.
    if (!seen.hasPower && (seen.hasLied || seen.isPaused)) return;
    const isPlain = bound < TXN_KEY_PREFIX || pending?.isPlain;
    if (isPending || isPlain)
      this.#same(`the logged write of ${bound}`, isPending ? tile.next : undefined, pending?.value);
    if (isPending && isPlain && !seen.hasLied && !seen.isPaused)
      this.#same(`${bound} being on disk`, tile.state === 'disk', pending?.isOnDisk);
  }
}
