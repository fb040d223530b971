// Builds each key's history of versions and locks from the transaction log, and attributes each change to a step.

import { isInRange, type Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { isVersion, valueOf } from '../../state/mvcc.ts';
import type { KeyEvent, TxnLogEntry } from '../../state/txn-log.ts';
import type { World } from '../../state/world.ts';
import { versionsOfKey } from '../transactions/key-lookup.ts';
import type { TxnAttempt, LoggedOf, TxnStep, StepPart } from './attempt.ts';

export interface HistoryVersion {
  /** The record number, or −1 if the version predates the log. */
  readonly n: number;
  readonly startTs: number;
  readonly commitTs: number;
  readonly value: Bytes | null;
  /** The client that wrote the version outside a transaction. */
  readonly writer?: NodeId;
}

export interface HistoryLock {
  readonly n: number;
  endN: number | null;
  readonly startTs: number;
  primary: Bytes;
  isPrewritten: boolean;
  /** The lock is pessimistic: it was acquired before the commit. */
  readonly isPessimistic?: boolean;
  value?: Bytes | null | undefined;
}

export interface KeyHistory {
  readonly versions: HistoryVersion[];
  readonly locks: HistoryLock[];
}

/** Applies a lock, commit or unlock to a key's history, and adds it to the step that caused it. */
export function followKey(
  { versions, locks }: KeyHistory,
  attempts: readonly TxnAttempt[],
  { n, at, event }: TxnLogEntry<KeyEvent>,
): void {
  const { key, startTs } = event;
  const activeLock = locks.findLast((lock) => lock.startTs === startTs && lock.endN === null);
  const owner = attempts.findLast((each) => each.startTs === startTs);
  const part = { n, at, key, lockTs: startTs };
  if (event.type === 'key/locked') {
    const { primary, value, isPrewrite: isPrewritten } = event;
    if (activeLock) Object.assign(activeLock, { primary, value, isPrewritten });
    else {
      const isPessimistic = !isPrewritten;
      locks.push({ n, endN: null, startTs, primary, value, isPrewritten, isPessimistic });
    }
    const step = owner?.steps.findLast(
      ({ forUpdate }) => isPrewritten || forUpdate?.keys.includes(key),
    );
    step?.parts.push({ ...part, type: isPrewritten ? 'prewritten' : 'locked' });
  } else if (event.type === 'key/committed') {
    const { commitTs, value, writer } = event;
    if (value !== undefined)
      versions.push({ n, startTs, commitTs, value, ...(writer && { writer }) });
    endLock(activeLock, owner, attempts, { ...part, type: 'committed', commitTs });
  } else if (activeLock) endLock(activeLock, owner, attempts, { ...part, type: 'unlocked' });
}

/** Ends a lock, and adds that `part` to the step that removed it: the owner's, or that of a client that resolved it. */
function endLock(
  lock: HistoryLock | undefined,
  owner: TxnAttempt | undefined,
  attempts: readonly TxnAttempt[],
  part: StepPart,
): void {
  if (lock) lock.endN = part.n;
  // Find the owner's step that may have released the lock. A one-phase commit, a rollback and a failed statement all
  // release pessimistic locks without announcing it in an earlier event.
  const ownerStep = owner?.steps.findLast(
    ({ does, forUpdate }) =>
      !lock?.isPessimistic ||
      does === 'commit' ||
      does === 'rollback' ||
      forUpdate?.keys.includes(part.key),
  );
  const mayBeOwnRelease =
    part.type === 'committed' || ownerStep?.does === 'rollback' || owner?.end !== 'died';
  const isReleasedByOwner =
    owner?.origin === 'program' ||
    owner?.finishing.includes(part.key) ||
    (!lock?.isPrewritten && mayBeOwnRelease);
  const fallback = lock?.isPrewritten ? undefined : ownerStep;
  const step = isReleasedByOwner ? ownerStep : (resolverOf(attempts, part.lockTs) ?? fallback);
  step?.parts.push(part);
}

/**
 * Returns the latest step that is checking this transaction's status or has learned its outcome. There is none when
 * garbage collection resolves the locks.
 */
function resolverOf(attempts: readonly TxnAttempt[], lockTs: number): TxnStep | undefined {
  const isResolving = (step: TxnStep, part: StepPart): boolean =>
    part.type === 'asked'
      ? part.status !== 'alive' && part.status !== 'pushed'
      : part.type === 'met' && (step.endN === null || step.failure !== null);
  const encounters = attempts
    .flatMap(({ steps }) => steps)
    .flatMap((step) => step.parts.map((part) => ({ step, part })))
    .filter(({ step, part }) => part.lockTs === lockTs && isResolving(step, part));
  return encounters.toSorted((a, b) => a.part.n - b.part.n).at(-1)?.step;
}

/** Attributes a lock's removal to the right client. `endLock` can only guess, because several clients may have tried. */
export function creditRemover(
  attempts: readonly TxnAttempt[],
  at: Micros,
  { keys, startTs, by }: LoggedOf<'resolved'>,
): void {
  const candidates = attempts.filter(({ client }) => client === (by ?? client));
  const resolver = resolverOf(candidates, startTs);
  const isRemoval = (part: StepPart): boolean =>
    part.at === at &&
    part.lockTs === startTs &&
    keys.includes(part.key) &&
    (part.type === 'committed' || part.type === 'unlocked');
  for (const attempt of attempts) {
    // The lock's owner keeps the credit if it sent the request, as it does to release its pessimistic locks.
    const isSentByOwner = attempt.startTs === startTs && attempt.client === by;
    if (isSentByOwner && resolver === undefined) continue;
    for (const { parts } of attempt.steps)
      for (const part of parts.filter(isRemoval)) {
        parts.splice(parts.indexOf(part), 1);
        resolver?.parts.push(part);
      }
  }
}

export function eraseKeys(
  histories: ReadonlyMap<Bytes, KeyHistory>,
  n: number,
  range: LoggedOf<'erased'>,
): void {
  for (const [key, { versions, locks }] of histories) {
    if (!isInRange(key, range)) continue;
    versions.length = 0;
    for (const lock of locks) lock.endN ??= n;
  }
}

/** Extends the logged history with the older versions and the lock that are stored on the key's leader. */
export function fullHistory(world: World, key: Bytes, logged: KeyHistory | undefined): KeyHistory {
  const { versions = [], locks = [] } = logged ?? {};
  const rows = versionsOfKey(world, key);
  if (rows === null) return { versions, locks };
  const stored = rows.writes.filter(isVersion).map((write) => ({
    ...write,
    value: write.writeType === 'Put' ? valueOf(rows, write) : null,
  }));
  const older = [...stored, ...rows.collected]
    .map(({ startTs, commitTs, value }) => ({
      n: -1,
      startTs: Number(startTs),
      commitTs: Number(commitTs),
      value,
    }))
    .filter(({ commitTs }) => commitTs < (versions[0]?.commitTs ?? Infinity))
    .toSorted((a, b) => a.commitTs - b.commitTs);
  const { lock } = rows;
  const allVersions = [...older, ...versions];
  if (lock === null || logged !== undefined) return { versions: allVersions, locks: [...locks] };
  const storedLock: HistoryLock = {
    n: -1,
    endN: null,
    startTs: Number(lock.startTs),
    primary: lock.primary,
    isPrewritten: lock.lockType !== 'Pessimistic',
    value: lock.shortValue ?? undefined,
  };
  return { versions: allVersions, locks: [storedLock] };
}
