// Generates the loads behind the Requests control: new keys, transfers, and transfers that all involve one account.
// Several clients can share one such load, and take its turns in rotation.

import type { Bytes } from '../../base/bytes.ts';
import { below, pick, type Rng } from '../../base/rng.ts';
import { SECOND, type Micros, type NodeId } from '../ids.ts';
import { namesOfRound, type Load, type RunningLoad } from './load.ts';
import type { ClientOutcome, ClientRequest, MoveRequest, PlainRequest } from './request.ts';

/** The values of new keys. They are not numbers, so that nobody takes these keys for accounts. */
export const COLORS: readonly Bytes[] = ['red', 'blue', 'gold', 'teal', 'pink', 'gray', 'lime'];
export const LOAD_AMOUNT = 10;
/** An account below this balance gets money back, so that none runs dry however long the load runs. */
const LOW_BALANCE = 50;
/** Consecutive writes are about this far apart in the list of names, so that all Regions grow. */
const STRIDE = 17;
/** The time between two rounds of GC. (TiDB: tidb_gc_run_interval, 10 min) */
const GC_INTERVAL: Micros = 7 * SECOND;

/** What a client remembers from one Requests load to the next. */
export interface RequestsMemory {
  /** How many keys it has written, so that a change of rate continues with the next name. */
  written: number;
  /** How many transfers it has begun. They are named by this number, as in `c2t17`. */
  transfers: number;
  /** The last balance that it saw of each account. */
  balances: (readonly [Bytes, number])[];
}

/** Returns the keys that a `keys` load writes. Half of the names make about as many Regions as fit on a screen. */
export const keysOfLoad = ({ round = 1, except = [] }: Partial<Load>): Bytes[] =>
  namesOfRound(round).filter((name, i) => i % 2 === 0 && !except.includes(name));

/** Returns when this client's nth turn (from 0) is due. The first client's first turn comes at once. */
export function sharedTurnAt(
  { load, startedAt }: RunningLoad,
  client: NodeId,
  turn: number,
): Micros {
  const { kind, rate, clients = [client] } = load;
  // The clients of one account begin together. Otherwise they would never conflict at a low rate.
  const place = kind === 'one-account' ? 0 : clients.indexOf(client);
  return startedAt + Math.floor(((turn * clients.length + place) * SECOND) / rate);
}

/** Returns when this client next collects garbage. The clients take turns, so that the loss of one does not end GC. */
export function nextCollection({ clients = [] }: Load, client: NodeId, now: Micros): Micros {
  const offset = GC_INTERVAL * clients.indexOf(client);
  const round = GC_INTERVAL * clients.length;
  return offset + (Math.floor((now - offset) / round) + 1) * round;
}

/**
 * Returns the next write, or null if the last write of that key is still unanswered. This limits the requests in flight
 * without letting a stopped Region hold up the others.
 */
export function nextKeyWrite(
  load: Load,
  memory: RequestsMemory,
  unanswered: readonly ClientRequest[],
  rng: Rng,
): PlainRequest | null {
  const keys = keysOfLoad(load);
  // A stride that divides the number of keys would never reach some of them.
  const stride = keys.length % STRIDE === 0 ? STRIDE + 2 : STRIDE;
  const key = keys[(memory.written++ * stride) % keys.length];
  const value = pick(rng, COLORS);
  if (key === undefined || unanswered.some((each) => 'key' in each && each.key === key))
    return null;
  return { type: 'put', key, value, ...(load.space && { space: load.space }) };
}

/**
 * Returns the accounts that a client uses. With `transfers`, each client has its own, because three clients among so
 * few accounts would conflict most of the time, as they do with `one-account`.
 */
function accountsOf({ kind, accounts = [], clients = [] }: Load, client: NodeId): readonly Bytes[] {
  if (kind === 'one-account' || accounts.length < 2 * clients.length) return accounts;
  return accounts.filter((_, i) => clients[i % clients.length] === client);
}

/** Returns the next transfer. With `one-account`, the payee is the first account, which pays back whoever runs low. */
export function nextTransfer(
  load: Load,
  client: NodeId,
  memory: RequestsMemory,
  rng: Rng,
): MoveRequest {
  const accounts = accountsOf(load, client);
  const payeePlace = load.kind === 'one-account' ? 0 : below(rng, accounts.length);
  const payee = accounts[payeePlace]!;
  const payer = pick(rng, accounts.toSpliced(payeePlace, 1));
  const known = new Map(memory.balances);
  const balance = known.get(payer) ?? Infinity;
  const isPaidBack = balance < LOW_BALANCE && balance < (known.get(payee) ?? Infinity);
  const [from, to] = isPaidBack ? [payee, payer] : [payer, payee];
  memory.transfers += 1;
  return { type: 'move', amount: LOAD_AMOUNT, from, to, name: `${client}t${memory.transfers}` };
}

/** Remembers the balances that a transfer's outcome reveals. */
export function learnBalances(memory: RequestsMemory, outcome: ClientOutcome): void {
  const known = new Map(memory.balances);
  if (outcome.status === 'ok' && outcome.result.type === 'move')
    for (const [key, value] of outcome.result.balances) known.set(key, Number(value));
  if (outcome.status === 'failed' && outcome.why.type === 'not-enough-money')
    known.set(outcome.why.key, outcome.why.balance);
  memory.balances = [...known];
}
