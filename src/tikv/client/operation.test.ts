// Tests a client's reaction to every possible response from a store or PD, by feeding them to a single operation.
import { describe, expect, test } from 'vitest';
import { drive } from '../../testing/harness/drivers/drive-operation.ts';
import { firstRegion } from '../raftstore/bootstrap.ts';
import type { RegionError } from '../raftstore/message.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';
import type { Peer, Region } from '../raftstore/region.ts';
import { operation } from './operation.ts';
import type { ClientOutcome, ClientRequest } from './request.ts';
import type { WaitResult, Wait } from './wait.ts';

const region = firstRegion(3);
const [p1, p2, p3] = region.peers as [Peer, Peer, Peer];
const located = (leader: Peer | null = p1): WaitResult => ({
  type: 'located',
  region,
  leader,
  cached: true,
});
const error = (error: RegionError): WaitResult => ({ type: 'region-error', error });
const notLeader = (leader: Peer | null) => error({ type: 'NotLeader', regionId: 1, leader });
const PUT: ClientRequest = { type: 'put', key: 'a', value: '1' };
const GET: ClientRequest = { type: 'get', key: 'a' };
const putDone: WaitResult = { type: 'response', response: { type: 'raw-put' } };

/** Feeds the answers in order, and completes waits and cache changes immediately. Returns the waits and the outcome. */
function play(request: ClientRequest, answers: readonly WaitResult[], maxBackoff = 20_000) {
  const waits: string[] = [];
  const left = [...answers];
  const outcome = drive(operation(request, maxBackoff), (wait) => {
    waits.push(describeWait(wait));
    return answerAtOnce(wait) ?? left.shift() ?? null;
  });
  return { waits, outcome };
}

function describeWait(wait: Wait): string {
  if (wait.type === 'call') return `call s${wait.peer.storeId}`;
  if (wait.type === 'back-off') return `${wait.kind} ${wait.attempt}`;
  if (wait.type === 'set-leader') return `leader s${wait.leader.storeId}`;
  return wait.type;
}

function answerAtOnce(wait: Wait): WaitResult | null {
  if (wait.type === 'back-off') return { type: 'waited', ms: 100 };
  return wait.type === 'call' || wait.type === 'locate' ? null : { type: 'done' };
}

test('without errors, a put locates the Region and calls its leader once', () => {
  expect(play(PUT, [located(), putDone])).toEqual({
    waits: ['locate', 'call s1'],
    outcome: { status: 'ok', result: { type: 'put' } },
  });
});

test('an unknown leader is guessed, and remembered once it has answered', () => {
  const { waits } = play(PUT, [located(null), putDone]);
  expect(waits).toEqual(['locate', 'call s1', 'leader s1']);
});

describe('definite errors are retried', () => {
  const cases: [string, readonly WaitResult[], readonly string[]][] = [
    ['NotLeader with a hint: calls that leader at once', [notLeader(p3)], ['leader s3', 'call s3']],
    [
      'NotLeader without a hint: backs off and calls the next replica',
      [notLeader(null)],
      ['regionScheduling 0', 'call s2', 'leader s2'],
    ],
    [
      'StaleCommand: calls the same store again',
      [error({ type: 'StaleCommand' })],
      ['staleCommand 0', 'call s1'],
    ],
    [
      'ServerIsBusy: calls the same store after a long backoff',
      [error({ type: 'ServerIsBusy', reason: '', backoffMs: 0 })],
      ['serverBusy 0', 'call s1'],
    ],
    [
      'no connection: calls the next replica',
      [{ type: 'unreachable' }],
      ['avoid-store', 'tikvRPC 0', 'call s2', 'leader s2'],
    ],
    [
      'RegionNotFound: PD is asked',
      [error({ type: 'RegionNotFound', regionId: 1 }), located(p2)],
      ['invalidate', 'regionMiss 0', 'locate', 'call s2'],
    ],
    [
      'EpochNotMatch with Regions: caches them, and looks up the key again',
      [
        error({
          type: 'EpochNotMatch',
          currentRegions: [{ ...region, epoch: { confVer: 1, version: 2 } }],
        }),
        located(p2),
      ],
      ['invalidate', 'insert', 'locate', 'call s2'],
    ],
    [
      'EpochNotMatch without Regions: PD is asked',
      [error({ type: 'EpochNotMatch', currentRegions: [] }), located(p2)],
      ['invalidate', 'regionMiss 0', 'locate', 'call s2'],
    ],
    [
      'EpochNotMatch from a lagging store: backs off and calls it again',
      [
        error({
          type: 'EpochNotMatch',
          currentRegions: [{ ...region, epoch: { confVer: 1, version: 0 } }],
        }),
      ],
      ['regionMiss 0', 'call s1'],
    ],
    [
      'no replica is the leader: PD is asked',
      [notLeader(null), notLeader(null), notLeader(null), located(p2)],
      [
        'regionScheduling 0',
        'call s2',
        'regionScheduling 1',
        'call s3',
        'regionScheduling 2',
        'invalidate',
        'locate',
        'call s2',
      ],
    ],
  ];
  test.each(cases)('%s', (_name, answers, expected) => {
    const { waits, outcome } = play(PUT, [located(), ...answers, putDone]);
    expect(waits).toEqual(['locate', 'call s1', ...expected]);
    expect(outcome?.status).toBe('ok');
  });

  test('an unanswered request to PD is retried', () => {
    const { waits } = play(GET, [{ type: 'timed-out' }, { type: 'unreachable' }, located()]);
    expect(waits).toEqual(['locate', 'pdRPC 0', 'locate', 'pdRPC 1', 'locate', 'call s1']);
  });

  test('two stores that name each other as leader do not keep a client looping forever', () => {
    const circle = Array.from({ length: 40 }, (_, i) => notLeader(i % 2 === 0 ? p2 : p1));
    const { waits } = play(PUT, [located(), ...circle]);
    const calls = waits.slice(0, waits.indexOf('locate', 1)).filter((wait) => /^call/.test(wait));
    expect(calls.length).toBe(20);
  });
});

describe('outcomes', () => {
  test('an unanswered write is undetermined, and an unanswered read is retried', () => {
    expect(play(PUT, [located(), { type: 'timed-out' }]).outcome).toMatchObject({
      status: 'undetermined',
    });
    const cas: ClientRequest = { type: 'cas', key: 'a', previous: null, value: '1' };
    expect(play(cas, [located(), { type: 'timed-out' }]).outcome?.status).toBe('undetermined');
    expect(
      play({ type: 'delete', key: 'a' }, [located(), { type: 'timed-out' }]).outcome?.status,
    ).toBe('undetermined');
    const read = play(GET, [located(), { type: 'timed-out' }]);
    expect(read.waits).toEqual(['locate', 'call s1', 'avoid-store', 'tikvRPC 0', 'call s2']);
  });

  test('a store’s UndeterminedResult makes the operation undetermined', () => {
    const answer = error({ type: 'UndeterminedResult', why: 'peer-removed' });
    expect(play(PUT, [located(), answer]).outcome).toEqual({
      status: 'undetermined',
      why: { type: 'undetermined', node: 's1', why: 'peer-removed' },
    });
  });

  test('when the backoff budget runs out, the operation fails with the last error', () => {
    const stale = Array.from({ length: 10 }, () => error({ type: 'StaleCommand' }));
    const { waits, outcome } = play(PUT, [located(), ...stale], 300);
    expect(waits.filter((wait) => wait.startsWith('staleCommand')).length).toBe(3);
    expect(outcome).toEqual({
      status: 'failed',
      why: { type: 'gave-up', waitedMs: 300, last: { type: 'refused', error: 'StaleCommand' } },
    });
  });
});

test('a scan continues across Regions until it reaches its limit or its end key', () => {
  const left: Region = { ...region, endKey: encodeRawKey('m') };
  const right: Region = { ...region, id: 2, startKey: encodeRawKey('m') };
  const at = (region: Region): WaitResult => ({
    type: 'located',
    region,
    leader: p1,
    cached: true,
  });
  const pairs = (...keys: string[]): WaitResult => ({
    type: 'response',
    response: { type: 'raw-scan', pairs: keys.map((key) => [key, key] as const) },
  });
  const scan = (from: string, to: string, limit: number): ClientRequest => ({
    type: 'scan',
    from,
    to,
    limit,
  });
  const both = [at(left), pairs('a', 'b'), at(right), pairs('n')];
  const keysOf = (outcome: ClientOutcome | null) =>
    outcome?.status === 'ok' && outcome.result.type === 'scan'
      ? outcome.result.pairs.map(([key]) => key)
      : null;
  expect(keysOf(play(scan('', '', 10), both).outcome)).toEqual(['a', 'b', 'n']);
  expect(keysOf(play(scan('', '', 2), both).outcome)).toEqual(['a', 'b']);
  expect(keysOf(play(scan('', 'm', 10), both).outcome)).toEqual(['a', 'b']);
});
