// Moves money between two accounts as an application would: one transaction reads and writes both, and starts over
// after a conflict. (TiDB: pkg/kv/txn.go RunInNewTxn)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { PlainTxnError } from '../txn/error.ts';
import { RESTARTS_MAX } from './limits.ts';
import type { Calls } from './region-request.ts';
import type { ClientRequest, ClientResult, MoveRequest } from './request.ts';
import { Ended, failed, type Part } from './wait.ts';

/** Runs one step of the transaction. @throws Ended if it has no result. */
export type Step = (request: ClientRequest) => Part<ClientResult>;

type Moved = Extract<ClientResult, { type: 'move' }>;

export function* move(calls: Calls, request: MoveRequest, step: Step): Part<Moved> {
  const { name = '' } = request;
  for (let restarts = 0; ; restarts += 1) {
    const own = restarts === 0 ? name : `${name}-${restarts + 1}`;
    try {
      return yield* transfer({ ...request, name: own }, step);
    } catch (end) {
      const error = end instanceof Ended ? conflictOf(end) : null;
      if (error === null || restarts === RESTARTS_MAX) throw end;
      yield* calls.backOff('txnRestart', { type: 'refused', error });
    }
  }
}

/** The transaction has certainly not happened, and may well go through when it begins again. */
const CONFLICTS: readonly PlainTxnError['kind'][] = [
  'WriteConflict',
  'TxnLockNotFound',
  'PessimisticLockNotFound',
  'Deadlock',
];

function conflictOf({ outcome }: Ended): PlainTxnError['kind'] | null {
  if (outcome.status !== 'failed' || outcome.why.type !== 'txn-refused') return null;
  const { kind } = outcome.why.error;
  return CONFLICTS.includes(kind) ? kind : null;
}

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
    const [has, gets] = keys.map((key) => balanceOf(key, found)) as [number, number];
    if (has < amount) throw failed({ type: 'not-enough-money', key: from, balance: has });
    balances = [
      [from, `${has - amount}`],
      [to, `${gets + amount}`],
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

/** So long that every sum is still a whole number. */
const BALANCE = /^-?\d{1,15}$/;

function balanceOf(key: Bytes, found: readonly (readonly [Bytes, Bytes | null])[]): number {
  const value = found.find(([each]) => each === key)?.[1] ?? null;
  if (value === null) throw failed({ type: 'no-account', key });
  if (!BALANCE.test(value)) throw failed({ type: 'no-balance', key, value });
  return Number(value);
}
