// Verifies Loom's forecast of which data an unsafe recovery will lose. The difference between what clients were told and
// what the disks hold afterward must be exactly as predicted. Only types are imported from the forecast, so that the two
// cannot share a bug.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import type { Bytes } from '../../base/bytes.ts';
import { ENDED_KEPT } from '../../projections/state/clients.ts';
import type { RecoveryForecast } from '../../projections/topics/recovery/recovery-forecast.ts';
import type { TxnForecast } from '../../projections/topics/recovery/recovery-transactions.ts';
import type { DiskImage } from '../../tikv/disk.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { boundOf, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import type { AppliedWrite, LedgerTxn, RawWrite, RecoveryLedger } from './ledger.ts';
import { rawPairsOn, tracesInLogs, tracesOn, type MvccTrace } from './store-data.ts';
import type { StormViolation } from '../run/storm-run.ts';

/** A prediction of a recovery's data loss, with the state from which it was made. */
export interface ForecastSnapshot {
  readonly forecast: RecoveryForecast;
  /** The journal's length when the forecast was made. */
  readonly recordCount: number;
  /** The disks of the surviving stores. */
  readonly disks: ReadonlyMap<NodeId, DiskImage>;
}

/** The cluster's data once it has settled and every prewritten lock is resolved. */
export interface FinalDiskState {
  readonly raw: ReadonlyMap<Bytes, Bytes>;
  readonly traces: readonly MvccTrace[];
}

/** Reads each Region from its leader's disk. */
export function finalStateOn(
  disks: ReadonlyMap<NodeId, DiskImage>,
  leaders: readonly { readonly store: NodeId; readonly region: Region }[],
): FinalDiskState {
  const led = [...disks].flatMap(([node, disk]) => {
    const regions = leaders.filter(({ store }) => store === node).map(({ region }) => region);
    return regions.length === 0 ? [] : [{ disk, regions }];
  });
  return {
    raw: new Map(led.flatMap(({ disk, regions }) => rawPairsOn(disk, regions))),
    traces: led.flatMap(({ disk, regions }) => tracesOn(disk, regions)),
  };
}

export interface RecoveryEvidence {
  readonly ledger: RecoveryLedger;
  readonly snapshot: ForecastSnapshot;
  readonly finalState: FinalDiskState;
}

export const forecastProblems = (evidence: RecoveryEvidence): StormViolation[] =>
  [
    ...rangeProblems(evidence),
    ...[...rawKeysOf(evidence)].flatMap((key) => rawProblem(evidence, key) ?? []),
    ...txnProblems(evidence),
  ].map((problem) => `recovery:forecast: ${problem}`);

// ---- Regions -------------------------------------------------------------------------------------------------

function rangeProblems({
  ledger: { restoredRanges },
  snapshot: { forecast },
}: RecoveryEvidence): string[] {
  const problems = new Set<string>();
  const bounds = [...restoredRanges, ...forecast.regions].flatMap(({ region }) => [
    region.startKey,
    region.endKey,
  ]);
  for (const bound of bounds) {
    const predicted = forecast.regions.find(({ region }) => regionHolds(region, bound));
    const first = restoredRanges.find(({ region }) => regionHolds(region, bound));
    const last = restoredRanges.findLast(({ region }) => regionHolds(region, bound));
    if (last?.from === null && predicted?.survivor !== null)
      problems.add(`Region ${last.region.id} was created empty, and the forecast did not say so`);
    else if (predicted?.survivor === null && last?.from !== null)
      problems.add('the forecast named an empty Region that was not created');
    else if (
      predicted !== undefined &&
      first !== undefined &&
      (first.region.id === predicted.region.id || predicted.isSalvaged) &&
      first.from !== predicted.survivor
    )
      problems.add(
        `Region ${first.region.id} went on from ${first.from}, not ${predicted.survivor}`,
      );
  }
  return [...problems];
}

const restoredRangeOf = ({ restoredRanges }: RecoveryLedger, space: KeySpace, key: Bytes) =>
  restoredRanges.find(({ region }) => regionHolds(region, boundOf(space, key)));

// ---- raw keys ------------------------------------------------------------------------------------------------

function rawKeysOf({ ledger, snapshot, finalState }: RecoveryEvidence): Set<Bytes> {
  const predicted = snapshot.forecast.regions.flatMap(
    ({ lost, unconfirmed, reverts, appearing }) => [
      ...lost.filter(({ space }) => space === 'raw').map(({ key }) => key),
      ...[...unconfirmed, ...reverts, ...appearing].map(([key]) => key),
    ],
  );
  return new Set([...ledger.applied.keys(), ...finalState.raw.keys(), ...predicted]);
}

const json = (values: readonly (Bytes | null)[]): string => JSON.stringify(values);

/**
 * Compares a raw key's final value with the forecast, which lists the writes that are undone (`lost` if confirmed, else
 * `unconfirmed`), the value that the key `reverts` to, and the writes `appearing` from a survivor's log.
 */
function rawProblem({ ledger, snapshot, finalState }: RecoveryEvidence, key: Bytes): string | null {
  const { forecast, recordCount } = snapshot;
  const valuesIn = (writes: readonly RawWrite[]) =>
    writes.filter(([each]) => each === key).map(([, value]) => value);
  const all = ledger.applied.get(key) ?? [];
  const before = all.filter(({ applied }) => applied < recordCount);
  const appliedAfter = all.filter(({ applied }) => applied >= recordCount);
  const finalValue = finalState.raw.get(key) ?? null;
  const appearing = valuesIn(forecast.regions.flatMap((region) => region.appearing));
  // Ignore in-flight writes in Regions that kept their majority, because the recovery did not affect them.
  const isAffected = [...ledger.restoredRanges, ...forecast.regions].some(({ region }) =>
    regionHolds(region, boundOf('raw', key)),
  );
  const appeared = appliedAfter
    .filter(({ logged }) => logged < recordCount && isAffected)
    .map(({ value }) => value);
  if (json(appeared) !== json(appearing))
    return `${key} got ${json(appeared)} from a survivor's log, and the forecast named ${json(appearing)}`;
  const newest = appliedAfter.at(-1);
  // If the key was written after the forecast, check only that write, because it hides which earlier writes survived.
  if (newest !== undefined)
    return finalValue === newest.value
      ? null
      : `${key} is ${finalValue}, although ${newest.value} came last`;
  const isConfirmed = ({ value, applied }: AppliedWrite): boolean =>
    ledger.confirmed.some(
      (write) =>
        write.key === key &&
        write.value === value &&
        write.started < applied &&
        applied < write.ended &&
        write.ended < recordCount,
    );
  const predicted = {
    lost: forecast.regions
      .flatMap(({ lost }) => lost)
      .filter((write) => write.space === 'raw' && write.key === key)
      .map(({ value }) => value),
    unconfirmed: valuesIn(forecast.regions.flatMap((region) => region.unconfirmed)),
    reverts: valuesIn(forecast.regions.flatMap((region) => region.reverts)),
  };
  // The forecast covers only recent operations, so it may omit an older write as long as it sets `hasMore`.
  const mustBeListed = ({ value, logged }: AppliedWrite): boolean =>
    [...predicted.lost, ...predicted.unconfirmed].includes(value) ||
    !forecast.regions.some(
      ({ region, hasMore }) => hasMore && regionHolds(region, boundOf('raw', key)),
    ) ||
    ledger.endings.filter((n) => logged < n && n < recordCount).length < ENDED_KEPT;
  const lossOf = (gone: readonly AppliedWrite[]) => {
    const listed = gone.filter(mustBeListed);
    return {
      lost: listed.filter(isConfirmed).map(({ value }) => value),
      unconfirmed: listed.filter((write) => !isConfirmed(write)).map(({ value }) => value),
      reverts: gone.length === 0 ? [] : [finalValue],
    };
  };
  const describe = ({ lost, unconfirmed, reverts }: ReturnType<typeof lossOf>): string =>
    `lost ${json(lost.map(String).toSorted())}, unconfirmed ${json(unconfirmed)}, back to ${json(reverts)}`;
  const expected = describe(predicted);
  // Values are unique, but a missing key may have reverted to any delete or to before its first write, so try each.
  const found = [null, ...before.map(({ value }) => value)].flatMap((value, kept) =>
    value === finalValue ? [describe(lossOf(before.slice(kept)))] : [],
  );
  if (found.includes(expected)) return null;
  return `${key} has ${found.at(-1) ?? `the value ${finalValue}, which nobody wrote`}; the forecast named ${expected}`;
}

// ---- transactions --------------------------------------------------------------------------------------------

/** The keys on which a transaction has taken effect, and those on which it has not. A trace is a lock or a write record. */
function effectOf(
  { startTs, written, traces }: LedgerTxn,
  { collected }: RecoveryLedger,
  finalState: FinalDiskState,
): { readonly stays: Bytes[]; readonly missing: Bytes[] } {
  const commitsOn = (key: Bytes) =>
    finalState.traces.filter((trace) => trace.key === key && trace.kind === 'commit');
  const stays = [...written].filter((key) => commitsOn(key).some((c) => c.startTs === startTs));
  // Do not count a version as missing if GC removed it because a newer one exists.
  const isCollected = (key: Bytes): boolean =>
    traces.some(
      (trace) =>
        trace.key === key &&
        trace.kind === 'commit' &&
        collected.has(`${key} ${trace.commitTs}`) &&
        commitsOn(key).some(({ commitTs }) => commitTs > trace.commitTs),
    );
  const missing = [...written].filter((key) => !stays.includes(key) && !isCollected(key));
  return { stays, missing };
}

/** Whether part of the transaction is missing, although a client or replica saw it as committed. */
export function isDamaged(
  txn: LedgerTxn,
  ledger: RecoveryLedger,
  finalState: FinalDiskState,
): boolean {
  const wasCommitted =
    txn.isConfirmed || txn.isSeenCommitted || txn.traces.some(({ kind }) => kind === 'commit');
  return wasCommitted && effectOf(txn, ledger, finalState).missing.length > 0;
}

/** The locks and write records that the surviving stores held when the data loss was forecast. */
interface SurvivorTraces {
  readonly applied: ReadonlyMap<NodeId, readonly MvccTrace[]>;
  /** Everything that any survivor had, whether applied or only in a log. */
  readonly anywhere: readonly MvccTrace[];
}

const hasTrace = (traces: readonly MvccTrace[], wanted: Omit<MvccTrace, 'commitTs'>): boolean =>
  traces.some(
    ({ key, startTs, kind }) =>
      key === wanted.key && startTs === wanted.startTs && kind === wanted.kind,
  );

function txnProblems(evidence: RecoveryEvidence): string[] {
  const { ledger, snapshot, finalState } = evidence;
  const { forecast, disks } = snapshot;
  const applied = new Map([...disks].map(([node, disk]) => [node, tracesOn(disk)]));
  const anywhere = [...applied.values(), ...[...disks.values()].map(tracesInLogs)].flat();
  const surviving = { applied, anywhere };
  return [...ledger.txns.values()].flatMap((txn) => {
    const predicted = forecast.transactions.find(({ startTs }) => startTs === txn.startTs);
    const { stays, missing } = effectOf(txn, ledger, finalState);
    const outcomeProblem = (): string | null => {
      if (predicted === undefined)
        return isDamaged(txn, ledger, finalState) ? 'is not named' : null;
      if (predicted.kept.some((key) => missing.includes(key)))
        return 'lacks a key that was to stay';
      if (predicted.lost.some((key) => stays.includes(key))) return 'has a key that was to be lost';
      return undecidedProblem(evidence, surviving, txn, predicted);
    };
    const problem =
      listsProblem(snapshot, txn, predicted) ??
      lockProblem(evidence, surviving, txn, predicted) ??
      outcomeProblem();
    if (problem === null) return [];
    const suffix = predicted === undefined ? '' : `; the forecast was ${JSON.stringify(predicted)}`;
    return `transaction ${txn.name} ${problem}: it is on ${json(stays)}, and not on ${json(missing)}${suffix}`;
  });
}

/** Checks that the forecast's lists of lost writes and partly lost transactions agree with its entry for this transaction. */
function listsProblem(
  { forecast, recordCount }: ForecastSnapshot,
  txn: LedgerTxn,
  predicted: TxnForecast | undefined,
): string | null {
  const { kept = [], lost = [], undecided = [] } = predicted ?? {};
  const whileOpen = txn.prewriting < recordCount ? 'committing' : 'open';
  const status =
    txn.ended >= recordCount ? whileOpen : txn.isConfirmed ? 'confirmed' : 'unconfirmed';
  if (predicted !== undefined && predicted.standing !== status) return `was ${status}`;
  const covered = json([...kept, ...lost, ...undecided].toSorted());
  if (predicted !== undefined && txn.prewriting < recordCount)
    if (covered !== json([...txn.written].toSorted())) return 'has keys without a forecast';
  const isOfTxn = (each: { readonly txn: string | null; readonly client: NodeId }) =>
    each.txn === txn.name && each.client === txn.client;
  const listed = [...forecast.regions.flatMap((region) => region.lost), ...forecast.lostElsewhere]
    .filter(isOfTxn)
    .map(({ key }) => key);
  if (json(listed.toSorted()) !== json(status === 'confirmed' ? lost.toSorted() : []))
    return `has ${json(listed)} among the lost writes`;
  const isListedTorn = forecast.torn.some(({ name }) => name === txn.name);
  return isListedTorn === (kept.length > 0 && lost.length > 0) ? null : 'is wrong in `torn`';
}

/**
 * Checks that the locks forecast as lost are really gone, and that the forecast lists every open transaction's
 * pessimistic lock that no survivor has.
 */
function lockProblem(
  { ledger, snapshot: { recordCount } }: RecoveryEvidence,
  surviving: SurvivorTraces,
  txn: LedgerTxn,
  predicted: TxnForecast | undefined,
): string | null {
  const locks = txn.traces.filter(
    ({ commitTs, applied }) => commitTs === 0 && applied < recordCount,
  );
  const isKept = (key: Bytes): boolean => {
    const lock = locks.findLast((each) => each.key === key);
    if (lock === undefined) return true;
    // If the key was locked twice, match `forUpdateTs` too, because the survivor may hold only the first lock, which its
    // log later releases.
    const isSecond = (txn.unlocked.get(key) ?? Infinity) < lock.applied;
    return hasTrace(
      appliedOnSurvivor(ledger, surviving, key).filter(
        ({ forUpdateTs }) => !isSecond || forUpdateTs === lock.forUpdateTs,
      ),
      lock,
    );
  };
  const wronglyLostKey = predicted?.lostLocks.find(isKept);
  if (wronglyLostKey !== undefined) return `lost no lock on ${wronglyLostKey}`;
  if (txn.ended < recordCount || txn.prewriting < recordCount) return null;
  const unpredicted = locks.find(
    (lock) =>
      (txn.unlocked.get(lock.key) ?? Infinity) >= recordCount &&
      restoredRangeOf(ledger, 'txn', lock.key) !== undefined &&
      !hasTrace(surviving.anywhere, lock) &&
      predicted?.lostLocks.includes(lock.key) !== true,
  );
  return unpredicted === undefined
    ? null
    : `lost its lock on ${unpredicted.key} without being named`;
}

/** The locks and records applied on the store that the key was recovered from (on any survivor, if it needed no recovery). */
function appliedOnSurvivor(
  ledger: RecoveryLedger,
  surviving: SurvivorTraces,
  key: Bytes,
): readonly MvccTrace[] {
  const range = restoredRangeOf(ledger, 'txn', key);
  if (range === undefined) return [...surviving.applied.values()].flat();
  return surviving.applied.get(range.from ?? '') ?? [];
}

/** Checks that a key is forecast as undecided only if the transaction lost something and the disks leave the outcome open. */
function undecidedProblem(
  { ledger, snapshot: { recordCount } }: RecoveryEvidence,
  surviving: SurvivorTraces,
  { startTs, primary, traces, ended, isSeenCommitted }: LedgerTxn,
  { undecided }: TxnForecast,
): string | null {
  const isApplied = (wanted: Omit<MvccTrace, 'commitTs'>): boolean =>
    hasTrace(appliedOnSurvivor(ledger, surviving, wanted.key), wanted);
  const before = traces.filter(({ applied }) => applied < recordCount);
  const newest = [...new Map(before.map((trace) => [trace.key, trace])).values()];
  if (undecided.length > 0 && newest.every(isApplied)) return 'lost nothing, and was left open';
  const isCommitted = primary !== null && isApplied({ key: primary, startTs, kind: 'commit' });
  // A reader may finish an async commit while its client is still prewriting. The client may then rewrite a lost lock.
  const mayBeRelocked = (key: Bytes): boolean =>
    isSeenCommitted &&
    ended >= recordCount &&
    !hasTrace(surviving.anywhere, { key, startTs, kind: 'prewrite' });
  const isDecided = (key: Bytes): boolean =>
    (isCommitted && !mayBeRelocked(key)) ||
    isApplied({ key, startTs, kind: 'commit' }) ||
    isApplied({ key, startTs, kind: 'rollback' }) ||
    (ended < recordCount && !hasTrace(surviving.anywhere, { key, startTs, kind: 'prewrite' }));
  const decided = undecided.find(isDecided);
  return decided === undefined ? null : `was already decided on ${decided}`;
}
