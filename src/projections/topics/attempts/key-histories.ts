// The versions and locks of each key in the log, and the step that made or ended each of them.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isVersion, valueOf } from '../../state/mvcc.ts';
import type { KeyEvent, Logged } from '../../state/txn-log.ts';
import type { World } from '../../state/world.ts';
import { versionsOfKey } from '../transactions/key-home.ts';
import type { Attempt, Step, StepPart } from './attempt.ts';

export interface Version {
  /** It is −1 if the version is older than the log. */
  readonly n: number;
  readonly startTs: number;
  readonly commitTs: number;
  readonly value: Bytes | null;
}

export interface Lock {
  readonly n: number;
  endN: number | null;
  readonly startTs: number;
  primary: Bytes;
  isPrewritten: boolean;
  /** It was taken before the commit. */
  readonly isPessimistic?: boolean;
  value?: Bytes | null | undefined;
}

export interface KeyHistory {
  readonly versions: Version[];
  readonly locks: Lock[];
}

export function followKey(
  { versions, locks }: KeyHistory,
  attempts: readonly Attempt[],
  { n, at, event }: Logged<KeyEvent>,
): void {
  const { key, startTs } = event;
  const held = locks.findLast((lock) => lock.startTs === startTs && lock.endN === null);
  const owner = attempts.findLast((each) => each.startTs === startTs);
  const part = { n, at, key, lockTs: startTs };
  if (event.type === 'key/locked') {
    const { primary, value, isPrewrite: isPrewritten } = event;
    if (held) Object.assign(held, { primary, value, isPrewritten });
    else
      locks.push({
        n,
        endN: null,
        startTs,
        primary,
        value,
        isPrewritten,
        isPessimistic: !isPrewritten,
      });
    const step = owner?.steps.findLast(({ keys }) => isPrewritten || keys.includes(key));
    step?.parts.push({ ...part, type: isPrewritten ? 'prewritten' : 'locked' });
  } else if (event.type === 'key/committed') {
    const { commitTs, value } = event;
    if (value !== undefined) versions.push({ n, startTs, commitTs, value });
    endLock(held, owner, attempts, { ...part, type: 'committed', commitTs });
  } else if (held) endLock(held, owner, attempts, { ...part, type: 'unlocked' });
}

function endLock(
  lock: Lock | undefined,
  owner: Attempt | undefined,
  attempts: readonly Attempt[],
  part: StepPart,
): void {
  if (lock) lock.endN = part.n;
  const own = owner?.steps.at(-1);
  // A one-phase commit, a rollback and a failed statement end pessimistic locks without saying so first.
  const endsQuietly =
    part.type === 'committed' ||
    own?.does === 'rollback' ||
    (owner?.end !== 'died' && (own?.does === 'commit' || own?.keys.includes(part.key)));
  const isOwn =
    owner?.origin === 'program' ||
    owner?.finishing.includes(part.key) ||
    (!lock?.isPrewritten && endsQuietly);
  (isOwn ? own : resolverOf(attempts, part.lockTs))?.parts.push(part);
}

/** The step that asked about this transaction last. Garbage collection resolves locks without one. */
function resolverOf(attempts: readonly Attempt[], holder: number): Step | undefined {
  const meetings = attempts.flatMap(({ steps }) =>
    steps.flatMap((step) =>
      step.parts.flatMap(({ n, type, lockTs }) =>
        lockTs === holder && (type === 'met' || type === 'asked') ? { n, step } : [],
      ),
    ),
  );
  return meetings.toSorted((a, b) => a.n - b.n).at(-1)?.step;
}

/** Another client was quicker than the holder's own request, or that request was lost. */
export function creditResolver(
  attempts: readonly Attempt[],
  at: Micros,
  keys: readonly Bytes[],
): void {
  for (const { steps, startTs } of attempts) {
    const parts = steps.at(-1)?.parts ?? [];
    const ended = parts.filter(
      ({ type, lockTs }) => lockTs === startTs && (type === 'committed' || type === 'unlocked'),
    );
    for (const part of ended.filter((each) => each.at === at && keys.includes(each.key))) {
      parts.splice(parts.indexOf(part), 1);
      resolverOf(attempts, part.lockTs)?.parts.push(part);
    }
  }
}

/** Adds what the key's leader has from before the log. */
export function wholeHistory(world: World, key: Bytes, logged: KeyHistory | undefined): KeyHistory {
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
  const oldLock: Lock[] =
    lock === null || logged !== undefined
      ? []
      : [
          {
            n: -1,
            endN: null,
            startTs: Number(lock.startTs),
            primary: lock.primary,
            isPrewritten: lock.lockType !== 'Pessimistic',
            value: lock.shortValue ?? undefined,
          },
        ];
  return { versions: [...older, ...versions], locks: [...oldLock, ...locks] };
}
