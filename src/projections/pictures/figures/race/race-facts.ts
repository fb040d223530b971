// Computes the data for the Race figure: its rounds of competing transactions, and each round's main outcome.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import type { World } from '../../../state/world.ts';
import { keysEnded, lockedKeys, txnOf } from '../../../topics/transactions/transaction.ts';
import type { FigureOptions } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import type { ReadPair } from '../../../state/txn-log.ts';
import type { Anomaly } from '../../../topics/attempts/anomalies.ts';
import { unitsOf } from '../../../topics/attempts/units.ts';
import { verdictOf } from '../../../topics/attempts/verdict.ts';
import type { AttemptStage } from '../../../topics/attempts/attempt.ts';
import {
  isDeadlocked,
  roundsOf,
  type KeyLane,
  type RaceAttempt,
  type AttemptRound,
} from './rounds.ts';

/** The actual status of a transaction whose client does not know it. If `committed`, some keys are still locked. */
export type RaceTxnStatus = 'untouched' | 'locked' | 'undone' | 'committed' | 'finished';

/** The client and transaction that the summary describes, for example a client that died or missed a response. */
export type RaceSubject = Pick<RaceAttempt, 'client' | 'actor'>;

/** A round's main outcome. A `torn` transaction is committed on some keys and rolled back on others. */
export type RoundOutcome =
  | { readonly kind: 'idle' | 'running' }
  | ({ readonly kind: 'torn' | 'failed' | 'unanswered' } & RaceSubject)
  | {
      readonly kind: 'deadlock';
      readonly actor: string;
      readonly hasGivenUp: boolean;
      /** The other party to the deadlock, which holds the key that `actor` requested. Null in a cycle of more than two. */
      readonly rival: string | null;
    }
  | { readonly kind: 'waiting'; readonly actor: string; readonly key: Bytes }
  | ({ readonly kind: 'died' | 'unknown'; readonly outcome: RaceTxnStatus } & RaceSubject)
  | { readonly kind: 'wasted' | 'waited'; readonly actor: string; readonly time: Micros }
  | {
      readonly kind: 'read';
      readonly actors: readonly string[];
      readonly values: readonly ReadPair[];
    }
  | { readonly kind: 'anomaly'; readonly anomaly: Anomaly }
  | { readonly kind: 'holding'; readonly keys: readonly Bytes[] }
  | { readonly kind: 'committed'; readonly actors: readonly string[] };

export interface RaceRound extends AttemptRound {
  readonly outcome: RoundOutcome;
  /** The round's transaction mode, or null if the round has no transactions or mixes both modes. */
  readonly mode: 'optimistic' | 'pessimistic' | null;
  /** The attempt that committed last. Set only once all attempts have ended. */
  readonly last: { readonly client: NodeId; readonly from: Micros; readonly to: Micros } | null;
}

export interface RaceFacts {
  readonly rounds: readonly RaceRound[];
  /** Whether each round shows its duration and a heading with its transaction mode. */
  readonly isTimed: boolean;
}

export function raceFacts(run: FigureRun, options: FigureOptions): RaceFacts {
  const rounds = roundsOf(run, options).map((round) => ({
    ...round,
    outcome:
      problemOf(run.world, round) ??
      anomalyIn(run.world, round) ??
      costOf(round) ??
      resultOf(round),
    mode: modeOf(round),
    last: lastOf(round),
  }));
  return { rounds, isTimed: options.show.includes('way') || options.show.includes('compare') };
}

function anomalyIn(world: World, { attempts }: AttemptRound): RoundOutcome | null {
  const units = unitsOf(world);
  // Check only the latest round for anomalies, because the check uses the keys' current values.
  if (units.some(({ n }) => n > (attempts.at(-1)?.n ?? -1))) return null;
  const verdict = verdictOf(world, units);
  // Report the anomaly only if it involves this round, since overlapping transactions can reach into an earlier one.
  const from = attempts[0]?.n ?? Infinity;
  const involvesRound = verdict?.type === 'wrong' && verdict.anomaly.steps.some((n) => n >= from);
  return involvesRound ? { kind: 'anomaly', anomaly: verdict.anomaly } : null;
}

function modeOf({ attempts }: AttemptRound): RaceRound['mode'] {
  const modes = new Set(attempts.map(({ mode }) => mode.pessimistic === true));
  if (modes.size !== 1) return null;
  return modes.has(true) ? 'pessimistic' : 'optimistic';
}

function lastOf({ attempts }: AttemptRound): RaceRound['last'] {
  if (attempts.some(({ end }) => end === null)) return null;
  const committed = attempts.flatMap(({ client, from, to, end }) =>
    end === 'committed' && to !== null ? [{ client, from, to }] : [],
  );
  return committed.toSorted((a, b) => a.to - b.to).at(-1) ?? null;
}

function txnStatusOf(world: World, { startTs }: RaceAttempt): RaceTxnStatus | 'torn' {
  const txn = startTs === null ? null : txnOf(world, startTs);
  if (txn === null) return 'untouched';
  const isUndone = keysEnded(txn, 'rolled-back').length > 0;
  const isLocked = lockedKeys(txn).length > 0;
  if (isUndone && keysEnded(txn, 'committed').length > 0) return 'torn';
  if (txn.committedAt !== null && !isUndone) return isLocked ? 'committed' : 'finished';
  if (isLocked) return 'locked';
  return txn.keys.length > 0 ? 'undone' : 'untouched';
}

const isWaiting = ({ does, to }: AttemptStage): boolean => does === 'wait' && to === null;

function rivalOf({ stages, startTs }: RaceAttempt, { attempts, keys }: AttemptRound) {
  const request = stages.findLast(({ trouble }) => trouble === 'deadlock');
  if (request === undefined) return null;
  const at = request.to ?? Infinity;
  const waiters = attempts.filter((each) =>
    each.stages.some(({ does, lockTs }) => does === 'wait' && lockTs === startTs),
  );
  for (const { locks } of keys.filter((lane) => request.keys.includes(lane.key))) {
    const lock = locks.find(({ from, to }) => from <= at && at <= (to ?? Infinity));
    const holder = lock && waiters.find((each) => each.startTs === lock.startTs);
    if (holder !== undefined) return holder.actor;
  }
  return null;
}

function problemOf(world: World, round: AttemptRound): RoundOutcome | null {
  const { attempts, clients } = round;
  const statuses = attempts.map((attempt) => ({ ...attempt, status: txnStatusOf(world, attempt) }));
  const torn = statuses.findLast(({ status }) => status === 'torn');
  if (torn !== undefined) return { kind: 'torn', client: torn.client, actor: torn.actor };
  const refused = attempts.findLast(isDeadlocked);
  if (refused !== undefined) {
    const { actor, isWasted } = refused;
    return { kind: 'deadlock', actor, hasGivenUp: isWasted, rival: rivalOf(refused, round) };
  }
  for (const { client, actor, stages, end, status, isWasted, writes } of statuses.toReversed()) {
    const key = stages.find(isWaiting)?.keys[0];
    if (key !== undefined) return { kind: 'waiting', actor, key };
    if (end === null && stages.at(-1)?.trouble === 'silence')
      return { kind: 'unanswered', client, actor };
    if (status === 'torn') continue;
    if (end === 'undetermined') return { kind: 'unknown', client, actor, outcome: status };
    const isDead = clients.some((lane) => lane.client === client && lane.diedAt !== null);
    if (end === 'died' || (isDead && end === 'committed' && writes.length > 0))
      return { kind: 'died', client, actor, outcome: status };
    if (end === 'failed' && !isWasted) return { kind: 'failed', client, actor };
  }
  return null;
}

/** Returns a span's duration, measuring an open span to the end of the round. */
export const durationIn = (span: Pick<AttemptStage, 'from' | 'to'>, round: AttemptRound): Micros =>
  (span.to ?? round.to) - span.from;

function costOf(round: AttemptRound): RoundOutcome | null {
  const wasted = round.attempts.filter(({ isWasted }) => isWasted);
  const waits = round.attempts.flatMap(({ actor, stages }) =>
    stages.filter(({ does }) => does === 'wait').map((stage) => ({ ...stage, actor })),
  );
  const spans = wasted.length > 0 ? wasted : waits;
  const actor = spans.at(-1)?.actor;
  if (actor === undefined) return null;
  const time = spans
    .filter((span) => span.actor === actor)
    .reduce((sum, span) => sum + durationIn(span, round), 0);
  return { kind: wasted.length > 0 ? 'wasted' : 'waited', actor, time };
}

/** Whether a transaction only ever waited for its first lock, so that it held none and could not be in a deadlock. */
export const waitsWithoutLock = (actor: string, { attempts }: AttemptRound): boolean =>
  attempts
    .filter((attempt) => attempt.actor === actor)
    .flatMap(({ stages }) =>
      stages.slice(0, stages.findLastIndex(({ does }) => does === 'wait') + 1),
    )
    .every(({ does, keys }) => (does === 'request' || does === 'wait') && keys.length === 1);

const readBy = ({ stages }: RaceAttempt): ReadPair[] => [
  ...new Map(stages.filter(({ does }) => does === 'read').flatMap(({ values }) => values)),
];

const actorsOf = (attempts: readonly RaceAttempt[]): string[] =>
  [...new Set(attempts.map(({ actor }) => actor))].toSorted();

const isStillLocked = ({ locks }: KeyLane): boolean => locks.some(({ to }) => to === null);

function resultOf({ attempts, keys }: AttemptRound): RoundOutcome {
  if (attempts.length === 0) return { kind: 'idle' };
  const readers = attempts.filter((each) => each.writes.length === 0 && readBy(each).length > 0);
  const values = readers.map(readBy).at(-1);
  if (values !== undefined) {
    const alike = readers.filter((each) => JSON.stringify(readBy(each)) === JSON.stringify(values));
    return { kind: 'read', actors: actorsOf(alike), values };
  }
  const committed = attempts.filter(({ isCommitted }) => isCommitted);
  if (committed.length > 0) return { kind: 'committed', actors: actorsOf(committed) };
  const locked = keys.filter(isStillLocked).map(({ key }) => key);
  return locked.length > 0 ? { kind: 'holding', keys: locked } : { kind: 'running' };
}

/** Returns the values at the end of the round, or nothing while a key is locked, since a lock may hide a newer value. */
export function finalValues({ keys }: AttemptRound): ReadPair[] {
  if (keys.some(isStillLocked)) return [];
  return keys.flatMap(({ key, values }) =>
    values.slice(-1).map(({ value }): ReadPair => [key, value]),
  );
}
