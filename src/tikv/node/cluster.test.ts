// End-to-end tests of one Region on a few stores, through `createNode`. Each performs user actions and checks the result.
import { describe, expect, test } from 'vitest';
import { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { ClientRequest } from '../client/request.ts';

const put = (key: string, value: string): ClientRequest => ({ type: 'put', key, value });
const get = (key: string): ClientRequest => ({ type: 'get', key });
const scan = (from = '', to = '', limit = 100): ClientRequest => ({
  type: 'scan',
  from,
  to,
  limit,
});
const cas = (key: string, previous: string | null, value: string): ClientRequest => ({
  type: 'cas',
  key,
  previous,
  value,
});
const value = (text: string | null) => ({ status: 'ok', result: { type: 'get', value: text } });

describe.each([1, 2, 3, 5, 7])('%i stores', async (stores) => {
  test('elect a leader, serve requests, and apply the same entries', async () => {
    const world = await TestCluster.start({ stores });
    await world.untilLeader(3000);
    expect(await world.do(put('a', '1'))).toEqual({ status: 'ok', result: { type: 'put' } });
    expect(await world.do(get('a'))).toEqual(value('1'));
    await world.run(1000);
    const states = new Map<number, Set<number>>();
    for (const { index, state } of world.eventsOf(null, 'raftstore/applied'))
      states.set(index, (states.get(index) ?? new Set()).add(state));
    expect(states.size).toBeGreaterThanOrEqual(2);
    for (const [, found] of states) expect(found.size).toBe(1);
    expect(world.eventsOf(null, 'raftstore/applied').length).toBe(states.size * stores);
  });
});

test('the first leader appears one to two seconds after the start', async () => {
  for (let seed = 1; seed <= 20; seed++) {
    const world = await TestCluster.start({ seed });
    await world.untilLeader(4000);
    expect(world.now).toBeGreaterThan(1_000_000);
    expect(world.now).toBeLessThan(2_600_000);
  }
});

test('a lone store leads as soon as it has started', async () => {
  const world = await TestCluster.start({ stores: 1 });
  await world.untilLeader(500);
});

test('acknowledged writes survive a leader change and a power loss on every store', async () => {
  const world = await TestCluster.start();
  const first = await world.untilLeader();
  for (const key of ['a', 'b', 'c'])
    expect((await world.do(put(key, `${key}1`))).status).toBe('ok');
  await world.kill(first);
  expect(await world.do(get('a'))).toEqual(value('a1'));
  const second = world.leader();
  expect(second).not.toBe(first);
  expect((await world.do(put('d', 'd1'))).status).toBe('ok');
  await world.restart(first);
  await world.run(2000);
  await world.kill('s1', 's2', 's3', 'pd1');
  await world.restart('s1', 's2', 's3', 'pd1');
  expect(await world.do(scan())).toMatchObject({
    result: {
      pairs: [
        ['a', 'a1'],
        ['b', 'b1'],
        ['c', 'c1'],
        ['d', 'd1'],
      ],
    },
  });
  const [started] = world.eventsOf(first, 'raftstore/peer-started').slice(-1);
  expect(started?.lastIndex).toBeGreaterThanOrEqual(9);
});

test('a store that was down replays its log and catches up', async () => {
  const world = await TestCluster.start();
  const leader = await world.untilLeader();
  const away = ['s1', 's2', 's3'].find((id) => id !== leader) as string;
  expect((await world.do(put('a', '1'))).status).toBe('ok');
  await world.run(600);
  await world.kill(away);
  for (let i = 0; i < 12; i++)
    expect((await world.do(put(`k${i}`, 'x'.repeat(50)))).status).toBe('ok');
  await world.restart(away);
  const last = () => world.eventsOf(away, 'raftstore/applied').at(-1);
  const wanted = world.eventsOf(leader, 'raftstore/applied').at(-1);
  await world.until(() => last()?.index === wanted?.index, 5000);
  expect(last()?.state).toBe(wanted?.state);
});

test('without a majority, no request succeeds', async () => {
  const world = await TestCluster.start();
  const leader = await world.untilLeader();
  expect((await world.do(put('a', '1'))).status).toBe('ok');
  for (const id of ['s1', 's2', 's3']) if (id !== leader) await world.kill(id);
  expect(await world.do(put('a', '2'))).toMatchObject({ status: 'undetermined' });
  expect(await world.do(get('a'))).toMatchObject({ status: 'failed' });
});

test('while PD is down, a client with a cached Region works, and one without fails with the reason', async () => {
  const world = await TestCluster.start({ clients: 2 });
  await world.untilLeader();
  expect((await world.do(put('a', '1'))).status).toBe('ok');
  await world.kill('pd1');
  expect(await world.do(get('a'))).toEqual(value('1'));
  const lost = await world.do(get('a'), 'c2');
  expect(lost).toMatchObject({ status: 'failed', why: { last: { node: 'pd1' } } });
});

describe('commands', async () => {
  const world = await TestCluster.start();
  await world.untilLeader();

  test('delete removes a key, and scans skip it', async () => {
    for (const key of ['a', 'b', 'c', 'd']) await world.do(put(key, key));
    expect(await world.do({ type: 'delete', key: 'b' })).toEqual({
      status: 'ok',
      result: { type: 'delete' },
    });
    expect(await world.do(get('b'))).toEqual(value(null));
    const pairs = async (request: ClientRequest) => await world.do(request);
    expect(await pairs(scan('', '', 2))).toMatchObject({
      result: {
        pairs: [
          ['a', 'a'],
          ['c', 'c'],
        ],
      },
    });
    expect(await pairs(scan('b', 'd'))).toMatchObject({ result: { pairs: [['c', 'c']] } });
    expect(await pairs(scan('d'))).toMatchObject({ result: { pairs: [['d', 'd']] } });
    expect(await pairs(scan('x', 'y'))).toMatchObject({ result: { pairs: [] } });
    expect(await pairs(scan('', '', 0))).toMatchObject({ result: { pairs: [] } });
  });

  test('keys may contain any bytes, and keys and values may be empty', async () => {
    const odd = '\0\xff\0\0\0\0\0\0\0r';
    expect((await world.do(put(odd, ''))).status).toBe('ok');
    expect(await world.do(get(odd))).toEqual(value(''));
    expect((await world.do(put('', 'nameless'))).status).toBe('ok');
    expect(await world.do(scan('', '\x01'))).toMatchObject({
      result: {
        pairs: [
          ['', 'nameless'],
          [odd, ''],
        ],
      },
    });
  });

  test('compare-and-swap writes only on a match, and returns the previous value', async () => {
    const done = (succeeded: boolean, previous: string | null) => ({
      status: 'ok',
      result: { type: 'cas', succeeded, previous },
    });
    expect(await world.do(cas('n', '1', '2'))).toEqual(done(false, null));
    expect(await world.do(cas('n', null, '1'))).toEqual(done(true, null));
    expect(await world.do(cas('n', null, '5'))).toEqual(done(false, '1'));
    expect(await world.do(cas('n', '1', '2'))).toEqual(done(true, '1'));
    expect(await world.do(get('n'))).toEqual(value('2'));
  });

  test('an entry that is too large fails with the size limit', async () => {
    const outcome = await world.do(put('big', 'x'.repeat(70_000)));
    expect(outcome).toMatchObject({ status: 'failed', why: { limit: 65536 } });
    expect(await world.do(get('big'))).toEqual(value(null));
  });
});

test('of many concurrent compare-and-swaps, exactly one succeeds', async () => {
  const world = await TestCluster.start({ clients: 3 });
  await world.untilLeader();
  expect((await world.do(put('k', '0'))).status).toBe('ok');
  const ops: number[] = [];
  for (let i = 0; i < 9; i++)
    ops.push(await world.request(cas('k', '0', `${i + 1}`), `c${(i % 3) + 1}`));
  await world.until(() => ops.every((op) => world.outcome(op) !== null), 20_000);
  const won = ops.filter((op) => {
    const outcome = world.outcome(op);
    return outcome?.status === 'ok' && outcome.result.type === 'cas' && outcome.result.succeeded;
  });
  expect(won.length).toBe(1);
  expect(await world.do(get('k'))).toEqual(value(`${ops.indexOf(won[0] as number) + 1}`));
});
