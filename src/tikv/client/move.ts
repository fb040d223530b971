// Moves money between two accounts as an application would: one transaction reads and writes both, and starts over
// after a conflict. (TiDB: pkg/kv/txn.go RunInNewTxn)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { PlainTxnError } from '../txn/error.ts';
import { RESTARTS_MAX } from './limits.ts';
import type { Calls } from './region-request.ts';
import type { ClientRequest, ClientResult, MoveRequest } from './request.ts';
import { Ended, failed, type Part } from './wait.ts';

/** Runs one statement of the transaction, and throws `Ended` if it does not succeed. */
export type Step = (request: ClientRequest) => Part<ClientResult>;

type Moved = Extract<ClientResult, { type: 'move' }>;

export function* move(calls: Calls, request: MoveRequest, step: Step): Part<Moved> {
  const { name = '' } = request;
  for (let restarts = 0; ; restarts += 1) {
    const attemptName = restarts === 0 ? name : `${name}-${restarts + 1}`;
    try {
      return yield* transfer({ ...request, name: attemptName }, step);
    } catch (end) {
      const error = end instanceof Ended ? conflictOf(end) : null;
      if (error === null || restarts === RESTARTS_MAX) throw end;
      yield* calls.backOff('txnRestart', { type: 'refused', error });
    }
  }
}

/** The errors after which the transaction has definitely not committed, so it is safe to retry. */
const CONFLICTS: readonly PlainTxnError['kind'][] = [
  'WriteConflict',
  'TxnLockNotFound',
  'PessimisticLockNotFound',
  'Deadlock',
];

export function conflictOf({ outcome }: Ended): PlainTxnError['kind'] | null {
  if (outcome.status !== 'failed' || outcome.why.type !== 'txn-refused') return null;
  const { kind } = outcome.why.error;
  return CONFLICTS.includes(kind) ? kind : null;
}

/** Makes one attempt at the transfer. The new balances stay in the client's buffer until the commit. */
function* transfer(
  { type: _type, amount, from, to, name = '', ...mode }: MoveRequest,
  step: Step,
): Part<Moved> {
  yield* step({ type: 'begin', name, ...mode });
  let balances: readonly (readonly [Bytes, Bytes])[];
  try {
    const keys = [from, to];
    const read = yield* step(
      mode.pessimistic === true
        ? { type: 'lock', keys, wait: null }
        : { type: 'read', keys, at: null },
    );
    const found = read.type === 'lock' ? read.values : read.type === 'read' ? read.pairs : [];
    const [fromBalance, toBalance] = keys.map((key) => balanceOf(key, found)) as [number, number];
    if (fromBalance < amount)
      throw failed({ type: 'not-enough-money', key: from, balance: fromBalance });
    balances = [
      [from, `${fromBalance - amount}`],
      [to, `${toBalance + amount}`],
    ];
    for (const [key, value] of balances) yield* step({ type: 'txn-put', key, value });
  } catch (end) {
    if (end instanceof Ended) yield* step({ type: 'rollback', name: null });
    throw end;
  }
  const committed = yield* step({ type: 'commit', name: null });
  assert(committed.type === 'commit' && committed.commitTs !== null, 'a transfer writes two keys');
  const { startTs, commitTs, path } = committed;
  return { type: 'move', startTs, commitTs, path, balances };
}

/** A balance has at most 15 digits, so that adding two of them is still exact. */
const BALANCE = /^-?\d{1,15}$/;

function balanceOf(key: Bytes, found: readonly (readonly [Bytes, Bytes | null])[]): number {
  const value = found.find(([each]) => each === key)?.[1] ?? null;
  if (value === null) throw failed({ type: 'no-account', key });
  if (!BALANCE.test(value)) throw failed({ type: 'no-balance', key, value });
  return Number(value);
}
