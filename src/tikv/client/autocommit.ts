// Runs a put, get, delete or scan on transactional keys as a transaction of its own. A write commits in one phase, so
// it takes one log entry and leaves no lock. (TiDB: pkg/session, a statement in autocommit mode)
//
// The write sets an unused bit of `txn_source`, by which Loom's views recognize it.

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { AUTOCOMMIT_SOURCE } from '../mvcc/write.ts';
import { lockTtlOf } from './limits.ts';
import { conflictOf } from './move.ts';
import { prewriteAll, sizeOfAll, type Committing } from './prewrite.ts';
import { reportReader, startReader } from './reader-reports.ts';
import type { Calls } from './region-request.ts';
import type { AutocommitRequest, ClientResult } from './request.ts';
import { Reader } from './snapshot.ts';
import { newSnapshot, type KeyMutation } from './transaction.ts';
import { Unanswered } from './unanswered.ts';
import { alongside, Ended, type Part } from './wait.ts';

export function* runAutocommit(calls: Calls, request: AutocommitRequest): Part<ClientResult> {
  switch (request.type) {
    case 'put':
      yield* write(calls, { op: 'Put', key: request.key, value: request.value, isLocked: false });
      return { type: 'put' };
    case 'delete':
      yield* write(calls, { op: 'Del', key: request.key, value: '', isLocked: false });
      return { type: 'delete' };
    case 'get':
      // The newest value of a single key needs no timestamp from PD.
      return {
        type: 'get',
        value: yield* new Reader(calls, newSnapshot('max'), null).get(request.key),
      };
    case 'scan':
      return { type: 'scan', pairs: yield* scan(calls, request) };
  }
}

function* scan(
  calls: Calls,
  { from, to, limit }: AutocommitRequest & { type: 'scan' },
): Part<(readonly [Bytes, Bytes])[]> {
  const start = yield* startReader(calls, null);
  const reading = new Reader(calls, newSnapshot(start.startTs), null).scan({ from, to, limit });
  const found = yield* alongside(reading, reportReader(calls, { ...start, isOld: false }, 'read'));
  return [...found].toSorted(([a], [b]) => (a < b ? -1 : 1)).slice(0, limit);
}

/** Writes the key, and starts over after a conflict. That is always safe, because the write depends on no read. */
function* write(calls: Calls, mutation: KeyMutation): Part<void> {
  for (;;) {
    try {
      return yield* commitOnce(calls, mutation);
    } catch (end) {
      const error = end instanceof Ended ? conflictOf(end) : null;
      if (error === null) throw end;
      yield* calls.backOff('txnRestart', { type: 'refused', error });
    }
  }
}

function* commitOnce(calls: Calls, mutation: KeyMutation): Part<void> {
  const { key } = mutation;
  const startTs = yield* calls.timestamp();
  yield { type: 'tell', event: { type: 'client/autocommit-begun', startTs, key } };
  const txn = onePhaseCommit(startTs, mutation);
  const ended = { type: 'client/autocommit-ended', startTs } as const;
  calls.onUnanswered = (request, doubt) => txn.unanswered.add(request, doubt);
  try {
    yield* prewriteAll(calls, txn);
  } catch (end) {
    if (!(end instanceof Ended)) throw end;
    // An unanswered prewrite may have committed the write, whatever a later attempt was told.
    const { doubt } = txn.unanswered;
    const isInDoubt = doubt !== null && end.outcome.status !== 'undetermined';
    const last = isInDoubt ? new Ended({ status: 'undetermined', why: doubt }) : end;
    const status = last.outcome.status === 'undetermined' ? 'undetermined' : 'failed';
    yield { type: 'tell', event: { ...ended, status, commitTs: null } };
    throw last;
  }
  assert(txn.path === '1pc', 'one key without a max_commit_ts commits in one phase');
  yield { type: 'tell', event: { ...ended, status: 'committed', commitTs: txn.onePcCommitTs } };
}

const onePhaseCommit = (startTs: number, mutation: KeyMutation): Committing => ({
  startTs,
  isPessimistic: false,
  forUpdateTs: 0,
  primary: mutation.key,
  mutations: [mutation],
  lockTtl: lockTtlOf(sizeOfAll([mutation])),
  path: '1pc',
  mayBeAsync: false,
  // The start timestamp is later than every commit that was acknowledged before the write began. So TiDB skips the
  // second timestamp that an explicit one-phase commit needs.
  minCommitTs: 0,
  // TiDB limits the commit timestamp only to protect schema changes, which Loom does not have.
  maxCommitTs: 0,
  txnSource: AUTOCOMMIT_SOURCE,
  txnSizes: new Map(),
  onePcCommitTs: 0,
  unanswered: new Unanswered(mutation.key),
  lacksRegions: false,
  isSpread: false,
  isPrimaryLocked: false,
  keepAlive: null,
});
