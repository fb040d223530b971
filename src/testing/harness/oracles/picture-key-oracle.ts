// Compares what the cluster picture says about keys with the stores' actual state: each card's range, tiles and locks, and
// each column's meter.

import { greatest, sum } from 'd3';
import type { Bytes } from '../../../base/bytes.ts';
import type {
  CardModel,
  DrawnRange,
  TileModel,
} from '../../../projections/pictures/cluster/cards.ts';
import type { ReplicaKey } from '../../../projections/pictures/cluster/parts.ts';
import {
  isListComplete,
  lockedRegions,
} from '../../../projections/pictures/cluster/replica-keys.ts';
import { replicaTableOf, type PictureRange } from '../../../projections/pictures/cluster/ranges.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { covers } from '../../../tikv/raftstore/merge.ts';
import { regionsOverlap, type Bounds } from '../../../tikv/raftstore/region.ts';
import type { EngineReplicaState } from './engine-state.ts';
import type { PictureFindings } from './picture-findings.ts';
import {
  isDiskCertain,
  type Moment,
  type ObservedStore,
  type SeenCard,
} from './picture-moments.ts';

/** Encoded transactional keys start with this. Raw keys start with `r`, so they sort before it. */
const TXN_KEY_PREFIX = 'x';

const containsKey = ({ startKey, endKey }: Bounds, bound: Bytes): boolean =>
  bound >= startKey && (endKey === '' || bound < endKey);

/** Compares the cards' ranges and tiles with the stores at one instant. */
export class KeyComparison {
  readonly #world: World;
  readonly #stores: readonly ObservedStore[];
  readonly #found: PictureFindings;

  constructor(found: PictureFindings, { world, stores }: Moment) {
    this.#world = world;
    this.#stores = stores;
    this.#found = found;
  }

  compare(cards: readonly CardModel[]): void {
    const { ranges, replicas } = replicaTableOf(this.#world);
    for (const [i, column] of ranges.entries())
      for (const seen of this.#stores) {
        const drawn = replicas.get(seen.store)?.[i];
        this.#found.where = `${seen.store}${seen.hasPower ? '' : ' (down)'} r${drawn?.region ?? column.region}`;
        const parts = cards.flatMap((card) => (card.store === seen.store ? card.parts : []));
        this.#compareCard(
          seen,
          column,
          drawn,
          parts.find((it) => it.range === column.startKey)?.tiles ?? [],
        );
      }
  }

  #compareCard(
    seen: ObservedStore,
    column: PictureRange,
    drawn: Replica | undefined,
    tiles: readonly TileModel[],
  ): void {
    const inColumn = [...seen.replicas.values()].filter(
      ({ range }) => range && regionsOverlap(range, column),
    );
    const real = drawn && seen.replicas.get(drawn.region);
    // Skip replicas that are installing a snapshot or merging. Their memory is ahead of the disk, and the picture follows
    // the disk.
    if (
      real?.isInstalling ||
      inColumn.some((each) => each.isInstalling) ||
      seen.leaving.includes(drawn?.region ?? 0)
    )
      return this.#found.count('cards passed over');
    this.#found.same('having data', drawn?.initialized === true, inColumn.length > 0);
    if (drawn === undefined) return;
    this.#found.count('cards');
    this.#found.same('being there', true, real !== undefined);
    if (real === undefined) return;
    if (seen.hasPower)
      this.#found.same(
        'the role',
        [drawn.role.replace('-', ''), drawn.term],
        [real.role.toLowerCase(), real.term],
      );
    const { range } = real;
    const { described } = drawn;
    this.#found.same(
      'the range',
      [described?.startKey, described?.endKey],
      [range?.startKey, range?.endKey],
    );
    if (range === null) return;
    if (seen.hasPower) this.#found.same('holding the whole column', true, covers(range, column));
    else if (!real.isDurable)
      this.#found.count(
        seen.hasLied ? 'down cards ahead of a lying disk' : 'down cards ahead of their disk',
      );
    const bounds = tiles.map(({ bound }) => bound);
    this.#found.same('the order', bounds, [...new Set(bounds)].toSorted());
    for (const tile of tiles) {
      this.#found.count(tile.state);
      const holder = [real, ...inColumn].find(
        (each) => each.range && containsKey(each.range, tile.bound),
      );
      if (holder) this.#compareOutcome(seen, tile);
      if (holder) this.#compareTile(seen, holder, tile.bound, tile);
      else this.#found.same(tile.key, tile.state, 'absent');
    }
    if (!isListComplete(this.#world, column))
      return this.#found.count('cards with an incomplete list');
    const known = new Set(bounds);
    for (const [bound, { value, lock }] of seen.keys) {
      if (!containsKey(column, bound) || !containsKey(range, bound)) continue;
      if (value !== null || lock) this.#found.same(`listing ${bound}`, known.has(bound), true);
      if (lock)
        this.#found.same(
          'having a lock',
          lockedRegions(this.#world).get(seen.store)?.has(column.region),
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
      this.#found.count('missing');
      this.#found.same(
        `missing ${bound}`,
        true,
        others.some(({ value }) => value !== null),
      );
    }
    if (outcome !== 'decided') return;
    this.#found.count(lock ? 'decided locks' : 'decided');
    this.#found.same(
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
    if (tile.state !== 'not-kept' || tile.lock)
      this.#found.same(`the lock of ${bound}`, tile.lock, lock);
    if (tile.state === 'not-kept') return;
    this.#found.same(`the value of ${bound}`, tile.value, value);
    if (lock) return this.#found.same(`the value behind the lock of ${bound}`, tile.next, next);
    if (tile.state === 'committed') {
      const isNewest = this.#stores.every(
        ({ keys, hasPower }) => !hasPower || (keys.get(bound)?.commitTs ?? 0) <= commitTs,
      );
      this.#found.same(`being the newest ${bound}`, true, seen.hasPower && isNewest);
    }
    const pending = real.pending.get(bound);
    const isPending = tile.state === 'memory' || tile.state === 'disk';
    if (!isDiskCertain(seen)) return;
    const isPlain = bound < TXN_KEY_PREFIX || pending?.isLockFree;
    if (isPending || isPlain)
      this.#found.same(
        `the logged write of ${bound}`,
        isPending ? tile.next : undefined,
        pending?.value,
      );
    if (isPending && isPlain && !seen.hasLied && !seen.isPaused)
      this.#found.same(`${bound} being on disk`, tile.state === 'disk', pending?.isOnDisk);
  }
}

export function compareLocks(
  found: PictureFindings,
  { world }: Moment,
  { card, seen }: SeenCard,
): void {
  const { range } = seen.replicas.get(card.region)!;
  const real = [...seen.keys].flatMap(([bound, { lock }]) =>
    lock && containsKey(range!, bound) ? bound : [],
  );
  const drawn = card.lockedKeys.map((key) => boundOf('txn', key));
  if (real.length > 0) found.count('cards with locks');
  // Beyond the key limit, a card may leave locks out, but it must not make any up.
  const expected = isListComplete(world, range!) ? real : real.filter((it) => drawn.includes(it));
  found.same('the locked keys', drawn.toSorted(), expected.toSorted());
}

/** Whether the world has dropped some of a Region's rows, in which case the meter relies on what PD was last told. */
const isEstimated = (world: World, { region }: DrawnRange, { card, seen }: SeenCard): boolean =>
  !isListComplete(world, seen.replicas.get(region)!.range!) ||
  world.regions[region]?.whole !== true ||
  (world.transactions.versions[card.store] ?? []).some(
    (row) => row.region === region && row.dropped > 0,
  );

/** Checks a meter against the rows of the replica that has applied the most. `group` must list all the replicas. */
export function compareMeter(
  found: PictureFindings,
  { world }: Moment,
  column: DrawnRange,
  group: readonly SeenCard[],
): void {
  const newest = greatest(group, ({ log }) => log.applied)!;
  if (isEstimated(world, column, newest)) return found.count('estimated meters');
  // After restarts, no replica may have applied as much as one once had. The meter keeps what was committed.
  if (newest.log.applied < world.regions[column.region]!.applied)
    return found.count('meters ahead of every replica');
  const ranges = group.map(({ seen }) => seen.replicas.get(column.region)!.range!);
  const range = greatest(ranges, ({ epoch }) => epoch.version)!;
  const rows = newest.seen.rows.filter(({ key }) => containsKey(range, key));
  const [byKeys, bySize] = [
    [rows.filter((row) => row.isCounted).length, world.settings['coprocessor.region-max-keys']],
    [sum(rows, ({ size }) => size), world.settings['coprocessor.region-max-size']],
  ].map(([count = 0, limit = 0]) => ({ count, limit, share: count / limit }));
  const isBySize = bySize!.share > byKeys!.share;
  const { unit, ...drawn } = column.fill ?? {};
  found.count(`meters of ${unit}`);
  found.same('the meter', [unit === 'bytes', drawn], [isBySize, isBySize ? bySize : byKeys]);
}
