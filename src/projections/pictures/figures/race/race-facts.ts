// Computes the data for the Race figure: its rounds of competing transactions, and each round's main outcome.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import type { World } from '../../../state/world.ts';
import { keysEnded, lockedKeys, txnOf } from '../../../topics/transactions/transaction.ts';
import type { FigureAsk } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import type { Pair } from '../../../state/txn-log.ts';
import type { Anomaly } from '../../../topics/attempts/anomalies.ts';
import { unitsOf } from '../../../topics/attempts/units.ts';
import { verdictOf } from '../../../topics/attempts/verdict.ts';
import type { Stage } from '../../../topics/attempts/attempt.ts';
import { isDeadlocked, roundsOf, type RaceAttempt, type Round } from './rounds.ts';

/** The real status of a transaction whose client does not know it. `committed` means that some keys are still locked. */
export type Fate = 'untouched' | 'locked' | 'undone' | 'committed' | 'finished';

/** The subject of a verdict. Only a client can die or miss a response, so some verdicts need both names. */
export type Subject = Pick<RaceAttempt, 'client' | 'actor'>;

export type Outcome =
  | { readonly kind: 'idle' | 'running' }
  | ({ readonly kind: 'torn' | 'failed' | 'unanswered' } & Subject)
  | {
      readonly kind: 'deadlock';
      readonly actor: string;
      readonly hasGivenUp: boolean;
      /** The actor that waits for this one while holding the key it requested. Null in a cycle of more than two. */
      readonly rival: string | null;
    }
  | { readonly kind: 'waiting'; readonly actor: string; readonly key: Bytes }
  | ({ readonly kind: 'died' | 'unknown'; readonly fate: Fate } & Subject)
  | { readonly kind: 'wasted' | 'waited'; readonly actor: string; readonly time: Micros }
  | { readonly kind: 'read'; readonly actors: readonly string[]; readonly values: readonly Pair[] }
  | { readonly kind: 'anomaly'; readonly anomaly: Anomaly }
  | { readonly kind: 'holding'; readonly keys: readonly Bytes[] }
  | { readonly kind: 'committed'; readonly actors: readonly string[] };

export interface RaceRound extends Round {
  readonly outcome: Outcome;
  /** Null if the round has no transactions, or has both kinds. */
  readonly way: 'optimistic' | 'pessimistic' | null;
  /** The attempt that committed last, once all have ended. */
  readonly last: { readonly client: NodeId; readonly from: Micros; readonly to: Micros } | null;
}

export interface RaceFacts {
  readonly rounds: readonly RaceRound[];
  /** Whether each round has a heading with its transaction mode and shows its duration. */
  readonly isTimed: boolean;
}

export function raceFacts(run: FigureRun, ask: FigureAsk): RaceFacts {
  const rounds = roundsOf(run, ask).map((round) => ({
    ...round,
    outcome:
      troubleOf(run.world, round) ??
      anomalyIn(run.world, round) ??
      costOf(round) ??
      resultOf(round),
    way: wayOf(round),
    last: lastOf(round),
  }));
  return { rounds, isTimed: ask.show.includes('way') || ask.show.includes('compare') };
}

function anomalyIn(world: World, { attempts }: Round): Outcome | null {
  const units = unitsOf(world);
  // The verdict is based on the keys' current values, so only the latest round has one.
  if (units.some(({ n }) => n > (attempts.at(-1)?.n ?? -1))) return null;
  const verdict = verdictOf(world, units);
  // A chain of overlapping transactions can reach an earlier round, whose anomaly must not be blamed on this one.
  const from = attempts[0]?.n ?? Infinity;
  const isOwn = verdict?.type === 'wrong' && verdict.anomaly.steps.some((n) => n >= from);
  return isOwn ? { kind: 'anomaly', anomaly: verdict.anomaly } : null;
}

function wayOf({ attempts }: Round): RaceRound['way'] {
  const ways = new Set(attempts.map(({ mode }) => mode.pessimistic === true));
  if (ways.size !== 1) return null;
  return ways.has(true) ? 'pessimistic' : 'optimistic';
}

function lastOf({ attempts }: Round): RaceRound['last'] {
  if (attempts.some(({ end }) => end === null)) return null;
  const committed = attempts.flatMap(({ client, from, to, end }) =>
    end === 'committed' && to !== null ? [{ client, from, to }] : [],
  );
  return committed.toSorted((a, b) => a.to - b.to).at(-1) ?? null;
}

function fateOf(world: World, { startTs }: RaceAttempt): Fate | 'torn' {
  const txn = startTs === null ? null : txnOf(world, startTs);
  if (txn === null) return 'untouched';
  const isUndone = keysEnded(txn, 'rolled-back').length > 0;
  const isLocked = lockedKeys(txn).length > 0;
  if (isUndone && keysEnded(txn, 'committed').length > 0) return 'torn';
  if (txn.committedAt !== null && !isUndone) return isLocked ? 'committed' : 'finished';
  if (isLocked) return 'locked';
  return txn.keys.length > 0 ? 'undone' : 'untouched';
}

const isWaiting = ({ does, to }: Stage): boolean => does === 'wait' && to === null;

function rivalOf({ stages, startTs }: RaceAttempt, { attempts, keys }: Round) {
  const asked = stages.findLast(({ trouble }) => trouble === 'deadlock');
  if (asked === undefined) return null;
  const at = asked.to ?? Infinity;
  const waiters = attempts.filter((each) =>
    each.stages.some(({ does, lockTs }) => does === 'wait' && lockTs === startTs),
  );
  for (const { locks } of keys.filter((lane) => asked.keys.includes(lane.key))) {
    const held = locks.find(({ from, to }) => from <= at && at <= (to ?? Infinity));
    const holder = held && waiters.find((each) => each.startTs === held.startTs);
    if (holder !== undefined) return holder.actor;
  }
  return null;
}

function troubleOf(world: World, round: Round): Outcome | null {
  const { attempts, clients } = round;
  const fates = attempts.map((attempt) => ({ ...attempt, fate: fateOf(world, attempt) }));
  const torn = fates.findLast(({ fate }) => fate === 'torn');
  if (torn !== undefined) return { kind: 'torn', client: torn.client, actor: torn.actor };
  const refused = attempts.findLast(isDeadlocked);
  if (refused !== undefined)
    return {
      kind: 'deadlock',
      actor: refused.actor,
      hasGivenUp: refused.isWasted,
      rival: rivalOf(refused, round),
    };
  for (const { client, actor, stages, end, fate, isWasted, writes } of fates.toReversed()) {
    const key = stages.find(isWaiting)?.keys[0];
    if (key !== undefined) return { kind: 'waiting', actor, key };
    if (end === null && stages.at(-1)?.trouble === 'silence')
      return { kind: 'unanswered', client, actor };
    if (fate === 'torn') continue;
    if (end === 'undetermined') return { kind: 'unknown', client, actor, fate };
    const isDead = clients.some((lane) => lane.client === client && lane.diedAt !== null);
    if (end === 'died' || (isDead && end === 'committed' && writes.length > 0))
      return { kind: 'died', client, actor, fate };
    if (end === 'failed' && !isWasted) return { kind: 'failed', client, actor };
  }
  return null;
}

/** Returns a span's duration, measuring an open span to the end of the round. */
export const lengthOf = (span: Pick<Stage, 'from' | 'to'>, round: Round): Micros =>
  (span.to ?? round.to) - span.from;

function costOf(round: Round): Outcome | null {
  const wasted = round.attempts.filter(({ isWasted }) => isWasted);
  const waits = round.attempts.flatMap(({ actor, stages }) =>
    stages.filter(({ does }) => does === 'wait').map((stage) => ({ ...stage, actor })),
  );
  const spans = wasted.length > 0 ? wasted : waits;
  const actor = spans.at(-1)?.actor;
  if (actor === undefined) return null;
  const time = spans
    .filter((span) => span.actor === actor)
    .reduce((sum, span) => sum + lengthOf(span, round), 0);
  return { kind: wasted.length > 0 ? 'wasted' : 'waited', actor, time };
}

/** Whether the actor only ever waited for its first lock, in which case nobody could be waiting for it. */
export const waitsWithoutLock = (actor: string, { attempts }: Round): boolean =>
  attempts
    .filter((attempt) => attempt.actor === actor)
    .flatMap(({ stages }) =>
      stages.slice(0, stages.findLastIndex(({ does }) => does === 'wait') + 1),
    )
    .every(({ does, keys }) => (does === 'request' || does === 'wait') && keys.length === 1);

const readBy = ({ stages }: RaceAttempt): Pair[] => [
  ...new Map(stages.filter(({ does }) => does === 'read').flatMap(({ values }) => values)),
];

const actorsOf = (attempts: readonly RaceAttempt[]): string[] =>
  [...new Set(attempts.map(({ actor }) => actor))].toSorted();

function resultOf({ attempts, keys }: Round): Outcome {
  if (attempts.length === 0) return { kind: 'idle' };
  const readers = attempts.filter((each) => each.writes.length === 0 && readBy(each).length > 0);
  const values = readers.map(readBy).at(-1);
  if (values !== undefined) {
    const alike = readers.filter((each) => JSON.stringify(readBy(each)) === JSON.stringify(values));
    return { kind: 'read', actors: actorsOf(alike), values };
  }
  const committed = attempts.filter(({ isCommitted }) => isCommitted);
  if (committed.length > 0) return { kind: 'committed', actors: actorsOf(committed) };
  const held = keys
    .filter(({ locks }) => locks.some(({ to }) => to === null))
    .map(({ key }) => key);
  return held.length > 0 ? { kind: 'holding', keys: held } : { kind: 'running' };
}

/** Returns the values at the end of the round, or none while a key is locked, since a lock may hide a newer value. */
export function finalValues({ keys }: Round): Pair[] {
  if (keys.some(({ locks }) => locks.some(({ to }) => to === null))) return [];
  return keys.flatMap(({ key, values }) => values.slice(-1).map(({ value }): Pair => [key, value]));
}
