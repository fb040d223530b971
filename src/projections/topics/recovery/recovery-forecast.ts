// Forecasts the data that an unsafe recovery would lose. PD's own planner picks the survivors, and the journal shows what
// they lack. A real operator cannot know this, because the only copies were on the lost disks.

import { isInRange, type Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId, StoreId } from '../../../tikv/ids.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import { boundOf, type KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds, type Region } from '../../../tikv/raftstore/region.ts';
import type { Operation } from '../../state/clients.ts';
import { lacksWithin, writesIn, type AppliedEntry } from '../../state/recovery.ts';
import type { World } from '../../state/world.ts';
import { isCatchingUp, storeAtRisk } from './recovery-risks.ts';
import { recoveredRangesOf, type RecoveredRange } from './recovery-survivors.ts';
import { forecastTransactions, type TxnForecast } from './recovery-transactions.ts';
import { isAutocommit, spaceOfRequest } from '../../../tikv/client/request.ts';
import { newestValue, versionsOn } from '../../state/mvcc.ts';
import { versionsGap } from '../pd/ordered-map.ts';

/** A key and its value. A null value is a delete. */
type Write = readonly [key: Bytes, value: Bytes | null];

interface PlainWrite {
  readonly space: KeySpace;
  readonly key: Bytes;
  /** Null for a delete. */
  readonly value: Bytes | null;
}

export interface LostWrite extends PlainWrite {
  readonly client: NodeId;
  readonly confirmedAt: Micros;
  /** The client operation number. Set only for plain writes. */
  readonly op: number | null;
  /** The transaction name. Null for a plain write. */
  readonly txn: string | null;
}

export interface RegionForecast {
  /** The Region as the survivor knows it. A range with no replica left has id 0. */
  readonly region: Region;
  /** The store that will lead the Region, or null if PD will create an empty one. */
  readonly survivor: NodeId | null;
  /** The Region that this one will merge into, if that Region's surviving log contains the CommitMerge. */
  readonly mergesInto: RegionId | null;
  /** True if only an outdated replica has these keys, so PD will create a new Region from that replica's data. */
  readonly isSalvaged: boolean;
  /** A store that may still delete these keys. If set, the rest of the forecast is uncertain. */
  readonly atRiskOn: NodeId | null;
  /** True if a surviving store may still receive some of the entries that it lacks. */
  readonly isCatchingUp: boolean;
  /** The confirmed writes that will be lost, oldest first. */
  readonly lost: readonly LostWrite[];
  /** Plain writes that took effect and will be lost, but have not been confirmed to any client. */
  readonly unconfirmed: readonly Write[];
  /** The raw keys that will change, with the value that each goes back to. */
  readonly reverts: readonly Write[];
  /** The same for the transactional keys that lose a plain write, if their values are certain. */
  readonly txnReverts: readonly Write[];
  /** Plain writes in the survivor's log that were never confirmed, and will take effect. */
  readonly appearing: readonly Write[];
  /** True if `lost` may be incomplete, because some writes are too old to trace or came from an external program. */
  readonly hasMore: boolean;
}

/** A transaction that the recovery will leave partly applied: some of its writes survive and others are lost. */
export interface TornTxn {
  readonly name: string;
  readonly kept: readonly Bytes[];
  readonly lost: readonly Bytes[];
}

export interface RecoveryForecast {
  readonly failed: readonly StoreId[];
  /** The Regions that have lost their majority, in key order. */
  readonly regions: readonly RegionForecast[];
  readonly torn: readonly TornTxn[];
  /** Every transaction, open or finished, that will or may lose a write or a lock. */
  readonly transactions: readonly TxnForecast[];
  /** Confirmed writes that are lost although their Region keeps its majority, because their commit record is lost. */
  readonly lostElsewhere: readonly LostWrite[];
}

export const isCertain = ({ regions }: RecoveryForecast): boolean =>
  !regions.some((region) => region.atRiskOn !== null || region.isCatchingUp);

export const lostWritesOf = ({ regions, lostElsewhere }: RecoveryForecast): LostWrite[] => [
  ...regions.flatMap(({ lost }) => lost),
  ...lostElsewhere,
];

/** The transactions that will or may lose a write or a lock on the Region's keys. */
export const transactionsHarmedIn = (
  { transactions }: RecoveryForecast,
  region: Region,
): TxnForecast[] =>
  transactions.filter(({ lost, undecided, lostLocks, standing: status }) =>
    [...lost, ...lostLocks, ...(status === 'confirmed' ? undecided : [])].some((key) =>
      regionHolds(region, boundOf('txn', key)),
    ),
  );

const holds = ({ region }: RecoveredRange, space: KeySpace, key: Bytes): boolean =>
  regionHolds(region, boundOf(space, key));

export function forecastRecovery(world: World, failedIds: readonly StoreId[]): RecoveryForecast {
  const tombstones = Object.values(world.pd.stores).filter(({ state }) => state === 'Tombstone');
  const gone = [...failedIds, ...tombstones.map(({ id }) => id)];
  const ranges = recoveredRangesOf(world, gone);
  const transactions = forecastTransactions(world, ranges);
  const txnWrites = transactions.flatMap((txn) => confirmedWritesLost(world, txn));
  return {
    failed: failedIds,
    regions: ranges.map((range) => forecastRegion(world, range, txnWrites, gone)),
    torn: transactions
      .filter(({ kept, lost }) => kept.length > 0 && lost.length > 0)
      .map(({ name, kept, lost }) => ({ name, kept, lost })),
    transactions,
    lostElsewhere: txnWrites.filter(({ key }) => !ranges.some((each) => holds(each, 'txn', key))),
  };
}

function forecastRegion(
  world: World,
  range: RecoveredRange,
  txnWrites: readonly LostWrite[],
  gone: readonly StoreId[],
): RegionForecast {
  const { region, store, log, pending, mergesInto, isSalvaged } = range;
  const operations = Object.values(world.clients).flatMap(({ ended, open }) => [...ended, ...open]);
  const isInside = ([key]: Write): boolean => holds(range, 'raw', key);
  const entries = world.recovery.applied.filter((entry) => lacksWithin(region, log, entry));
  const writes = entries.flatMap((entry) =>
    plainWritesOf(entry)
      .filter(({ space, key }) => holds(range, space, key))
      .map((write) => ({ ...write, by: writerOf(operations, entry, write) })),
  );
  const confirmed = writes.flatMap(({ by, ...write }): LostWrite[] => {
    if (by?.outcome?.status !== 'ok') return [];
    const { client, endedAt, op } = by;
    return [{ ...write, client, confirmedAt: endedAt ?? 0, op, txn: null }];
  });
  const isUntrackedTxnWrite = ({ content }: AppliedEntry): boolean => {
    if (content.type === 'delete-range') return content.space === 'txn';
    return (
      content.type === 'txn' &&
      content.plain === undefined &&
      (content.does === 'commit' || content.does === 'prewrite' || content.does === 'push') &&
      content.keys.some((key) => holds(range, 'txn', key)) &&
      !world.transactions.list.some(({ startTs }) => startTs === content.startTs)
    );
  };
  // `before` holds the values that an entry replaced. In reverse order, the oldest lost entry wins for each key.
  const reverts = new Map(entries.toReversed().flatMap(({ before }) => before.filter(isInside)));
  return {
    region,
    survivor: store,
    mergesInto,
    isSalvaged,
    atRiskOn: storeAtRisk(world, range, gone),
    isCatchingUp: entries.length > 0 && isCatchingUp(world, region, gone),
    lost: [...confirmed, ...txnWrites.filter(({ key }) => holds(range, 'txn', key))].toSorted(
      (a, b) => a.confirmedAt - b.confirmedAt,
    ),
    unconfirmed: writes
      .filter(({ by }) => by !== undefined && by.outcome?.status !== 'ok' && !willRetry(by))
      .map(({ key, value }) => [key, value]),
    reverts: [...reverts].toReversed(),
    txnReverts: [
      ...new Set(writes.flatMap(({ space, key }) => (space === 'txn' ? key : []))),
    ].flatMap((key) => txnRevertOf(world, range, key)),
    appearing: [
      ...appearingIn(world, pending, reverts).filter(isInside),
      ...pending.flatMap(txnWritesIn).filter(([key]) => holds(range, 'txn', key)),
    ],
    hasMore:
      writes.some(({ by }) => by === undefined) ||
      entries.some(isUntrackedTxnWrite) ||
      Object.values(world.recovery.dropped).some((place) => lacksWithin(region, log, place)),
  };
}

/** A client sends an unanswered write of a transactional key again, so losing its entry does not lose the write. */
const willRetry = ({ request, outcome, abandoned }: Operation): boolean =>
  isAutocommit(request) && outcome === null && !abandoned;

const txnWritesIn = (content: EntryContent): Write[] =>
  content.type === 'txn' && content.plain ? [[content.plain.key, content.plain.value]] : [];

/** Returns the value that a transactional key goes back to, or nothing if a transaction or a gap leaves that open. */
function txnRevertOf(world: World, { region, store, log }: RecoveredRange, key: Bytes): Write[] {
  if (store === null) return [[key, null]];
  const surviving = world.recovery.applied.filter(
    (entry) =>
      entry.content.type === 'txn' &&
      entry.content.keys.includes(key) &&
      !lacksWithin(region, log, entry),
  );
  const newest = surviving.at(-1);
  const written = newest === undefined ? [] : txnWritesIn(newest.content);
  if (written.length > 0) return written;
  const isApplied =
    newest?.region.id !== log?.region.id || (newest?.index ?? 0) <= (log?.applied ?? 0);
  const versions = versionsOn(world.transactions, store, key);
  if (!isApplied || versions?.lock || versionsGap(world) !== null) return [];
  return [[key, versions && newestValue(versions)]];
}

/** Returns what an entry wrote outside any transaction. */
export function plainWritesOf({ content, before }: AppliedEntry): PlainWrite[] {
  if (content.type === 'txn')
    return txnWritesIn(content).map(([key, value]) => ({ space: 'txn', key, value }));
  return content.type === 'delete-range'
    ? before.map(([key]) => ({ space: 'raw', key, value: null }))
    : writesIn(content).map(([key, value]) => ({ space: 'raw', key, value }));
}

/** Finds the client operation that requested this write and was in progress when the entry was applied. */
function writerOf(
  operations: readonly Operation[],
  { at }: AppliedEntry,
  { space, key, value }: PlainWrite,
): Operation | undefined {
  const isWriter = ({ request }: Operation): boolean => {
    if (spaceOfRequest(request) !== space) return false;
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
  const matching = operations.filter((each) => each.startedAt <= at && isWriter(each));
  const confirmed = matching.filter(
    ({ outcome, endedAt }) => outcome?.status === 'ok' && (endedAt ?? 0) >= at,
  );
  return confirmed[0] ?? matching.findLast(({ outcome }) => outcome?.status !== 'ok');
}

/** Returns the raw writes in the survivor's unapplied entries, expanding each range delete into single-key deletes. */
function appearingIn(
  world: World,
  pending: readonly EntryContent[],
  reverts: ReadonlyMap<Bytes, Bytes | null>,
): Write[] {
  const writes: Write[] = [];
  for (const content of pending) {
    writes.push(...writesIn(content));
    if (content.type !== 'delete-range' || content.space !== 'raw') continue;
    const data = Object.values(world.regions).flatMap((region) => region.data);
    for (const [key, value] of new Map<Bytes, Bytes | null>([...data, ...reverts, ...writes]))
      if (value !== null && isInRange(key, content)) writes.push([key, null]);
  }
  return writes;
}

function confirmedWritesLost(
  world: World,
  { standing: status, startTs, lost }: TxnForecast,
): LostWrite[] {
  const txn = world.transactions.list.find((each) => each.startTs === startTs);
  if (txn === undefined || status !== 'confirmed') return [];
  const { name, client, endedAt } = txn;
  const confirmedAt = endedAt ?? 0;
  return txn.buffer
    .filter(([key]) => lost.includes(key))
    .map(([key, value]) => ({
      space: 'txn',
      key,
      value,
      client,
      confirmedAt,
      op: null,
      txn: name,
    }));
}
