// Lists the steps that the model check can take from a state. Each client follows its plan and resolves the locks that
// it meets, and its messages may arrive in any order.

import { safePointBehindReaders } from '../../tikv/pd/gc-rules.ts';
import { decide } from '../../tikv/rules/decide.ts';
import {
  commitTsAfterPrewrite,
  primaryDecides,
  primaryFirst,
  resolvedBeforeGc,
} from '../../tikv/txn/protocol-rules.ts';
import { lettersOf, type ModelProfile, type TxnPlan } from './plan.ts';
import { locksUpTo } from './settle.ts';
import type { ModelClient, ModelBlocker, ModelState } from './state.ts';

/** One step by a client, or by the garbage collector if `client` is −1. */
export interface ModelMove {
  readonly client: number;
  readonly verb:
    | 'begin'
    | 'read'
    | 'lock'
    | 'prewrite'
    | 'fetch-commit-ts'
    | 'commit'
    | 'roll-back'
    | 'check'
    | 'check-expired'
    | 'check-secondaries'
    | 'decide-alone'
    | 'resolve'
    | 'die'
    | 'choose-safe-point'
    | 'settle-lock'
    | 'collect';
  readonly key: string;
}

export const moveName = ({ client, verb, key }: ModelMove): string =>
  `${client < 0 ? 'gc' : `t${client + 1}`} ${verb}${key === '' ? '' : ` ${key}`}`;

export const planOf = (profile: ModelProfile, client: number) => profile.plans[client] as TxnPlan;

/** Returns every step that could happen next. */
export function movesOf(state: ModelState, profile: ModelProfile): ModelMove[] {
  const moves = state.clients.flatMap((client, i) => clientMoves(profile, client, i));
  return profile.gc === true ? [...moves, ...collectorMoves(state, profile)] : moves;
}

function clientMoves(profile: ModelProfile, client: ModelClient, i: number): ModelMove[] {
  const plan = planOf(profile, i);
  const move = (verb: ModelMove['verb'], key = ''): ModelMove => ({ client: i, verb, key });
  const late = profile.late === true ? without(plan.writes, client.sent) : '';
  switch (client.phase) {
    case 'dead':
      return [];
    case 'over':
      return client.told || client.commitTs > 0
        ? []
        : lettersOf(late).map((key) => move('prewrite', key));
    case 'failed':
      return [move('roll-back')];
    case 'active':
      break;
  }
  if (client.startTs === 0) return [move('begin')];
  const deaths = profile.deaths === true ? [move('die')] : [];
  if (client.met !== null) return [...settlingMoves(profile, client.met, move), ...deaths];
  return [...planMoves(profile, client, { plan, move }), ...deaths];
}

/**
 * Returns a client's next steps through its plan. `decide` asks one of the engine's rules, so disabling a rule allows
 * moves that it would forbid.
 */
function planMoves(
  profile: ModelProfile,
  client: ModelClient,
  at: {
    readonly plan: TxnPlan;
    readonly move: (verb: ModelMove['verb'], key?: string) => ModelMove;
  },
): ModelMove[] {
  const { plan, move } = at;
  const broken = profile.broken ?? [];
  const unread = lettersOf(plan.reads).find((key) => !(key in client.reads));
  if (unread !== undefined) return [move('read', unread)];
  const unlocked = plan.kind === 'pessimistic' ? without(plan.writes, client.locked) : '';
  if (unlocked !== '') return [move('lock', unlocked[0])];
  const missing = without(plan.writes, client.prewritten);
  const moves: ModelMove[] = [];
  if (plan.kind === 'one-phase' && missing !== '') return [move('prewrite', plan.writes)];
  for (const key of lettersOf(missing)) moves.push(move('prewrite', key));
  const keys = plan.writes.length;
  const progress = { prewritten: keys - missing.length, keys };
  if (client.commitTs === 0 && decide(commitTsAfterPrewrite, progress, broken).holds) {
    moves.push(move('fetch-commit-ts'));
  }
  if (client.commitTs === 0 || missing !== '') return moves;
  const primary = plan.writes.slice(0, 1);
  const primaryCommitted = client.committed.includes(primary) || plan.kind === 'async';
  for (const key of lettersOf(without(plan.writes, client.committed))) {
    if (decide(primaryFirst, { keys: [key], primary, primaryCommitted }, broken).holds) {
      moves.push(move('commit', key));
    }
  }
  return moves;
}

/** Returns the steps that a client can take to resolve the lock `met` that blocks it. */
function settlingMoves(
  profile: ModelProfile,
  met: ModelBlocker,
  move: (verb: ModelMove['verb'], key?: string) => ModelMove,
): ModelMove[] {
  if (met.decided !== null) return lettersOf(met.toResolve).map((key) => move('resolve', key));
  const moves = [move('check'), move('check-expired')];
  if (met.secondaries !== null) moves.push(move('check-secondaries'));
  if (decide(primaryDecides, { primaryStatus: 'unknown' }, profile.broken ?? []).holds)
    moves.push(move('decide-alone'));
  return moves;
}

/** Returns the oldest start timestamp of any active transaction, or null. */
const activeSince = (state: ModelState): number | null => {
  const starts = state.clients
    .filter(({ phase, startTs }) => phase === 'active' && startTs > 0)
    .map(({ startTs }) => startTs);
  return starts.length === 0 ? null : Math.min(...starts);
};

/** Returns the latest GC safe point that `safePointBehindReaders` allows, or 0 if there is none. */
export function safePointOf(state: ModelState, broken: readonly string[]): number {
  const oldest = activeSince(state);
  const facts = { safePoint: state.tso, oldestReader: oldest };
  if (oldest === null || decide(safePointBehindReaders, facts, broken).holds) return state.tso;
  return oldest - 1;
}

function collectorMoves(state: ModelState, profile: ModelProfile): ModelMove[] {
  const move = (verb: ModelMove['verb']): ModelMove => ({ client: -1, verb, key: '' });
  const broken = profile.broken ?? [];
  if (state.gc === null) {
    return safePointOf(state, broken) > 0 ? [move('choose-safe-point')] : [];
  }
  if (state.gc.done) return [];
  const left = locksUpTo(state, profile, state.gc.safePoint).length;
  const moves = left > 0 ? [move('settle-lock')] : [];
  if (decide(resolvedBeforeGc, { locksLeft: left }, broken).holds) moves.push(move('collect'));
  return moves;
}

/** Returns the keys that are in `keys` but not in `gone`. Each string is a set of keys, one letter per key. */
export const without = (keys: string, gone: string): string =>
  lettersOf(keys)
    .filter((key) => !gone.includes(key))
    .join('');
