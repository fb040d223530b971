// What an unsafe recovery would cost. PD's own planner chooses the survivors, and the journal says what they lack. A
// real operator cannot know this, because the only copies were on the lost disks.

import { isInRange, type Bytes } from '../../base/bytes.ts';
import { storeNode, type Micros, type NodeId, type StoreId } from '../../tikv/ids.ts';
import {
  bestSurvivor,
  holesIn,
  newestRegions,
  removedFrom,
  type Survivor,
} from '../../tikv/pd/recovery-plan.ts';
import { unknownRegion } from '../../tikv/raftstore/bootstrap.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import { boundOf, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { canElect } from '../../tikv/raftstore/recovery.ts';
import { peerOn, regionHolds, regionsOverlap, type Region } from '../../tikv/raftstore/region.ts';
import type { Operation } from '../state/clients.ts';
import type { Transaction } from '../state/mvcc.ts';
import { lacks, type AppliedEntry, type SurvivingLog } from '../state/recovery.ts';
import type { World } from '../state/world.ts';

export interface LostWrite {
  readonly space: KeySpace;
  readonly key: Bytes;
  /** Null for a delete. */
  readonly value: Bytes | null;
  readonly client: NodeId;
  readonly confirmedAt: Micros;
  /** The client's operation, for a raw write. */
  readonly op: number | null;
  /** The transaction's name, for a transactional one. */
  readonly txn: string | null;
}

export interface RegionForecast {
  /** As the survivor knows it. Keys of which no replica is left have the id 0. */
  readonly region: Region;
  /** The store that will lead it. Null: PD will create an empty Region. */
  readonly survivor: NodeId | null;
  /** Oldest first. */
  readonly lost: readonly LostWrite[];
  /** The raw keys that will change, with the value that each goes back to. */
  readonly reverts: readonly (readonly [Bytes, Bytes | null])[];
  /** Raw writes in the survivor's log that were never confirmed, and will take effect. */
  readonly appearing: readonly (readonly [Bytes, Bytes | null])[];
  /** More may be lost than `lost` names: writes that are too old to be remembered, or that a program sent. */
  readonly hasMore: boolean;
}

/** A committed transaction of which only some keys will keep their values. */
export interface TornTxn {
  readonly name: string;
  readonly kept: readonly Bytes[];
  readonly lost: readonly Bytes[];
}

export interface RecoveryForecast {
  readonly failed: readonly StoreId[];
  /** Only those that have lost their majority, in key order. */
  readonly regions: readonly RegionForecast[];
  readonly torn: readonly TornTxn[];
}

interface Rescue {
  readonly region: Region;
  readonly store: NodeId | null;
  readonly log: SurvivingLog;
}

function rescues(world: World, failed: readonly StoreId[]): Rescue[] {
  const survivors = Object.values(world.nodes)
    .filter(
      ({ kind, number, status }) =>
        kind === 'store' && status !== 'destroyed' && !failed.includes(number),
    )
    .flatMap(({ id, number: store }) =>
      Object.values(world.replicas[id] ?? {}).flatMap(
        ({ described: region, term, log, disk, applied }): Survivor[] => {
          const lastTerm = log.entries.at(-1)?.term ?? disk.lastTerm;
          const { lastIndex } = log;
          const state = {
            store,
            term,
            lastTerm,
            lastIndex,
            applied,
            isForced: false,
            hasCommitMerge: false,
          };
          return region === null ? [] : [{ ...state, region }];
        },
      ),
    );
  const newest = newestRegions(survivors);
  const tombstones = Object.values(world.regions).flatMap(({ region }) =>
    Object.values(world.nodes)
      .filter(
        ({ id, kind, number }) =>
          kind === 'store' && !peerOn(region, number) && !world.replicas[id]?.[region.id],
      )
      .map(({ number: store }) => ({ id: region.id, store })),
  );
  const forced = newest
    .filter((region) => !canElect(region, [...failed, ...removedFrom(region, tombstones)]))
    .flatMap((region): Rescue[] => {
      const best = bestSurvivor(region, survivors);
      if (best === undefined) return [];
      const store = storeNode(best.store);
      const entries = world.replicas[store]?.[region.id]?.log.entries ?? [];
      const tail = entries.filter(({ index }) => index > best.applied).map(({ term }) => term);
      return [
        { region: best.region, store, log: { region: best.region, applied: best.applied, tail } },
      ];
    });
  const empty = holesIn(newest).map((hole) => ({
    region: { ...unknownRegion(0), ...hole },
    store: null,
    log: null,
  }));
  return [...forced, ...empty].toSorted((a, b) => (a.region.startKey < b.region.startKey ? -1 : 1));
}

export function forecastRecovery(world: World, named: readonly StoreId[]): RecoveryForecast {
  const buried = Object.values(world.pd.stores).filter(({ state }) => state === 'Tombstone');
  const all = rescues(world, [...named, ...buried.map(({ id }) => id)]);
  const isLost = (entry: AppliedEntry, space: KeySpace, key: Bytes): boolean =>
    all.some(({ region, log }) => regionHolds(region, boundOf(space, key)) && lacks(log, entry));
  const txns = lostOfTransactions(world, isLost);
  const operations = Object.values(world.clients).flatMap(({ ended, open }) => [...ended, ...open]);
  const regions = all.map((rescue): RegionForecast => {
    const { region, store, log } = rescue;
    const holds = (space: KeySpace, key: Bytes) => regionHolds(region, boundOf(space, key));
    const entries = world.recovery.applied.filter(
      (entry) => regionsOverlap(entry.region, region) && lacks(log, entry),
    );
    const writes = entries.flatMap((entry) =>
      rawWritesOf(entry)
        .filter(([key]) => holds('raw', key))
        .map(([key, value]) => ({ key, value, by: writerOf(operations, entry, key, value) })),
    );
    const raw = writes.flatMap(({ key, value, by }): LostWrite[] =>
      by?.outcome?.status === 'ok'
        ? [
            {
              space: 'raw',
              key,
              value,
              client: by.client,
              confirmedAt: by.endedAt ?? 0,
              op: by.op,
              txn: null,
            },
          ]
        : [],
    );
    const isUnnamed = ({ content }: AppliedEntry) =>
      content.type === 'txn' &&
      content.does === 'commit' &&
      !world.transactions.list.some(({ startTs }) => startTs === content.startTs);
    return {
      region,
      survivor: store,
      lost: [...raw, ...txns.lost.filter(({ key }) => holds('txn', key))].toSorted(
        (a, b) => a.confirmedAt - b.confirmedAt,
      ),
      reverts: [
        ...new Map(
          entries.toReversed().flatMap(({ before }) => before.filter(([key]) => holds('raw', key))),
        ),
      ].toReversed(),
      appearing: appearing(world, rescue),
      hasMore:
        writes.some(({ by }) => by === undefined) ||
        entries.some(isUnnamed) ||
        Object.values(world.recovery.dropped).some(
          (place) => regionsOverlap(place.region, region) && lacks(log, place),
        ),
    };
  });
  return { failed: named, regions, torn: txns.torn };
}

function writesIn(content: EntryContent): readonly (readonly [Bytes, Bytes | null])[] {
  if (content.type === 'batch') return content.writes;
  if (content.type === 'delete') return [[content.key, null]];
  return content.type === 'put' ? [[content.key, content.value]] : [];
}

const rawWritesOf = ({
  content,
  before,
}: AppliedEntry): readonly (readonly [Bytes, Bytes | null])[] =>
  content.type === 'delete-range' ? before.map(([key]) => [key, null]) : writesIn(content);

/** The operation that was under way when the entry was applied, and asked for this write. */
function writerOf(
  operations: readonly Operation[],
  { at }: AppliedEntry,
  key: Bytes,
  value: Bytes | null,
): Operation | undefined {
  const asks = ({ request }: Operation): boolean => {
    switch (request.type) {
      case 'put':
      case 'cas':
        return request.key === key && request.value === value;
      case 'batch-put':
        return request.pairs.some((pair) => pair[0] === key && pair[1] === value);
      case 'delete':
        return value === null && request.key === key;
      case 'batch-delete':
        return value === null && request.keys.includes(key);
      default:
        return value === null && request.type === 'delete-range' && isInRange(key, request);
    }
  };
  const fitting = operations.filter((each) => each.startedAt <= at && asks(each));
  const confirmed = fitting.filter(
    ({ outcome, endedAt }) => outcome?.status === 'ok' && (endedAt ?? 0) >= at,
  );
  return confirmed[0] ?? fitting.findLast(({ outcome }) => outcome?.status !== 'ok');
}

/** The survivor's entries that nobody has applied. */
function appearing(world: World, { region, store }: Rescue): (readonly [Bytes, Bytes | null])[] {
  const replica = world.replicas[store ?? '']?.[region.id];
  if (replica === undefined) return [];
  const applied = world.recovery.applied.filter((entry) => entry.region.id === region.id);
  const forgotten = world.recovery.dropped[region.id]?.index ?? 0;
  return replica.log.entries
    .filter(({ index }) => index > Math.max(replica.applied, forgotten))
    .filter(
      ({ index, term }) => !applied.some((entry) => entry.index === index && entry.term === term),
    )
    .flatMap(({ content }) => writesIn(content));
}

/** A key keeps its value if its commit record survives, or if its lock does and the transaction still counts as committed. */
function lostOfTransactions(
  world: World,
  isLost: (entry: AppliedEntry, space: KeySpace, key: Bytes) => boolean,
): { lost: LostWrite[]; torn: TornTxn[] } {
  const found = { lost: [] as LostWrite[], torn: [] as TornTxn[] };
  for (const txn of world.transactions.list.filter(({ phase }) => phase === 'committed')) {
    const entries = world.recovery.applied.filter(
      ({ content }) => content.type === 'txn' && content.startTs === txn.startTs,
    );
    const fate = (does: 'prewrite' | 'commit', key: Bytes): 'lost' | 'kept' | null => {
      const entry = entries.find(
        ({ content }) =>
          content.type === 'txn' && content.does === does && content.keys.includes(key),
      );
      return entry === undefined ? null : isLost(entry, 'txn', key) ? 'lost' : 'kept';
    };
    const keys = txn.buffer.map(([key]) => key);
    const primary = txn.primary ?? keys[0] ?? '';
    const isDecided =
      txn.path === 'async'
        ? fate('commit', primary) === 'kept' ||
          keys.every((key) => fate('prewrite', key) !== 'lost')
        : fate('commit', primary) !== 'lost';
    const survives = (key: Bytes) =>
      fate('commit', key) === 'kept' || (isDecided && fate('prewrite', key) !== 'lost');
    const lost = txn.buffer.filter(([key]) => !survives(key));
    found.lost.push(...lost.map(([key, value]) => lostWriteOf(txn, key, value)));
    if (lost.length > 0 && lost.length < keys.length)
      found.torn.push({
        name: txn.name,
        kept: keys.filter(survives),
        lost: lost.map(([key]) => key),
      });
  }
  return found;
}

const lostWriteOf = (
  { name, client, endedAt }: Transaction,
  key: Bytes,
  value: Bytes | null,
): LostWrite => ({
  space: 'txn',
  key,
  value,
  client,
  confirmedAt: endedAt ?? 0,
  op: null,
  txn: name,
});
