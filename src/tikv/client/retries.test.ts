// Tests that every retry loop ends. Each case also runs with its rule off, where the operation retries forever.
import { expect, test } from 'vitest';
import {
  begin,
  ClientHarness,
  commit,
  get,
  lock,
  intercept,
  put,
  rollback,
} from '../../testing/harness/drivers/client-harness.ts';
import type { RegionError } from '../raftstore/message.ts';
import type { TxnAnswer } from '../txn/message.ts';
import type { ClientRequest } from './request.ts';

const keys = { startTs: 1, key: 'a' };
const refusal = (error: object) => ({
  answer: { type: 'refused', errors: [error] } as unknown as TxnAnswer,
});
const EXPIRED = refusal({ kind: 'CommitTsExpired', ...keys, commitTs: 2, minCommitTs: 3 });
const CONFLICT = refusal({
  kind: 'WriteConflict',
  ...keys,
  primary: 'a',
  reason: 'PessimisticRetry',
});
const WRITE = [begin(), put('x'), commit];

/** Has client 1 lock `a` and `x`, and drops its commit request for `key`. */
function withLocks(key: string, broken: string[]) {
  const bench = new ClientHarness(['m'], {
    'client.max-backoff': 300,
    'client.rpc-timeout': 60_000,
  });
  bench.broken.rules = broken;
  bench.do(1, begin(), put('a'), put('x'));
  bench.meddle = intercept('commit', key, 'lose');
  bench.begin(1, commit);
  bench.run(20);
  return bench;
}

function outcomeOf(bench: ClientHarness, requests: ClientRequest[], ms: number) {
  const ops = requests.map((request) => bench.begin(2, request));
  bench.run(ms);
  return bench.outcome(ops.at(-1)!);
}

test.each<[string, ClientRequest[], ClientHarness['meddle']]>([
  [
    'KeyNotInRegion',
    WRITE,
    intercept('prewrite', null, { refuse: { type: 'KeyNotInRegion' } as RegionError }),
  ],
  [
    'NotLeader',
    WRITE,
    ({ region, to }) => ({
      refuse: {
        type: 'NotLeader',
        regionId: region.id,
        leader: region.peers[to === 's1' ? 1 : 0]!,
      },
    }),
  ],
  [
    'EpochNotMatch',
    WRITE,
    ({ region }) => ({ refuse: { type: 'EpochNotMatch', currentRegions: [region] } }),
  ],
  ['KeyIsLocked', WRITE, intercept('resolve-lock-lite', null, EXPIRED)],
  ['CommitTsExpired', [begin(), put('a'), commit], intercept('commit', null, EXPIRED)],
  [
    'WriteConflict',
    [begin({ pessimistic: true }), lock('a')],
    intercept('acquire-pessimistic-lock', null, CONFLICT),
  ],
])('an operation that keeps getting %s gives up', (error, requests, meddle) => {
  const [bounded, unbounded] = [[], ['client/bound-retries']].map((broken) => {
    const bench = withLocks('x', broken);
    bench.meddle = meddle;
    return outcomeOf(bench, requests, 2000);
  });
  expect(bounded).toMatchObject({ status: 'failed', why: { type: 'gave-up', last: { error } } });
  expect(unbounded).toBeNull();
});

test('a client discards a cached commit status that the primary’s lock contradicts', () => {
  const after = (requests: ClientRequest[], broken: string[]) => {
    const bench = withLocks('a', broken);
    // Client 2 is told that the transaction committed, as if by a replica that is then lost with all its entries.
    const { commitTs } = bench.calls.at(-1)!.request as { commitTs: number };
    const answer = { type: 'check-txn-status', lockTtl: 0, commitTs } as TxnAnswer;
    bench.meddle = intercept('check-txn-status', null, { answer });
    bench.do(2, begin(), get('x'), rollback);
    bench.meddle = () => null;
    // Client 3 pushes the lock's min_commit_ts above that commit timestamp, and then the lock expires.
    bench.do(3, begin(), get('a'));
    bench.run(4000);
    return outcomeOf(bench, requests, 1000);
  };
  const write = [begin(), put('a'), commit];
  const read = [begin(), get('a')];
  expect(after(write, [])).toMatchObject({ status: 'ok' });
  expect(after(read, [])).toMatchObject({ result: { value: null } });
  expect(after(write, ['client/recheck-outcome'])).toMatchObject({ status: 'failed' });
  expect(after(read, ['client/recheck-outcome'])).toMatchObject({ result: { value: '1' } });
});
