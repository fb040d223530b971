// Tests power, link and disk failures. No acknowledged write may be lost, nothing may be acknowledged before it is
// durable, and no operation with an unknown outcome may be reported as successful.
// @ci
import { describe, expect, test } from 'vitest';
import { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { ClientRequest } from '../client/request.ts';
import type { NodeId } from '../ids.ts';

const STORES = ['s1', 's2', 's3'];
const put = (key: string, value: string): ClientRequest => ({ type: 'put', key, value });
const get = (key: string): ClientRequest => ({ type: 'get', key });
const valueOf = async (world: TestCluster, key: string) => {
  const outcome = await world.do(get(key));
  return outcome.status === 'ok' && outcome.result.type === 'get' ? outcome.result.value : outcome;
};

describe('the disk', async () => {
  test('a follower acknowledges only what is durable', async () => {
    const world = await TestCluster.start();
    const leader = await world.untilLeader();
    const [held, free] = STORES.filter((id) => id !== leader) as [NodeId, NodeId];
    await world.kill(free);
    await world.hold(held);
    const op = await world.request(put('a', '1'));
    await world.run(1500);
    expect(world.outcome(op)).toBeNull();
    expect(world.eventsOf(held, 'raft/appended').length).toBeGreaterThan(0);
    await world.hold(held, false);
    await world.run(200);
    expect(world.outcome(op)).toMatchObject({ status: 'ok' });
  });

  test('a leader counts toward the majority only once its disk has the entry', async () => {
    const world = await TestCluster.start();
    const leader = await world.untilLeader();
    const others = STORES.filter((id) => id !== leader) as [NodeId, NodeId];
    await world.run(500);
    await world.hold(leader);
    await world.kill(others[0]);
    const alone = await world.request(put('a', '1'));
    await world.run(1500);
    expect(world.outcome(alone)).toBeNull();
    await world.hold(leader, false);
    await world.run(200);
    expect(world.outcome(alone)).toMatchObject({ status: 'ok' });
  });

  test('store:R3 with max-apply-unpersisted-log-limit 0, a leader applies only what its own disk has', async () => {
    const settings = { 'raftstore.max-apply-unpersisted-log-limit': 0 };
    const world = await TestCluster.start({ settings });
    const leader = await world.untilLeader();
    await world.run(500);
    await world.hold(leader);
    const op = await world.request(put('a', '1'));
    await world.run(800);
    const committed = world.eventsOf(leader, 'raft/committed').at(-1)?.index;
    const applied = world.eventsOf(leader, 'raftstore/applied').at(-1)?.index;
    expect([committed, applied]).toEqual([7, 6]);
    expect(world.outcome(op)).toBeNull();
    await world.hold(leader, false);
    await world.run(200);
    expect(world.outcome(op)).toMatchObject({ status: 'ok' });
  });

  test('store:R2 data that were applied and not synced are applied again after a power loss', async () => {
    const world = await TestCluster.start();
    const leader = await world.untilLeader();
    await world.run(1000);
    expect((await world.do(put('a', '1'))).status).toBe('ok');
    expect(world.disk(leader).cf_default).toBeUndefined();
    await world.kill(...STORES);
    await world.restart(...STORES);
    expect(await valueOf(world, 'a')).toBe('1');
    await world.run(1000);
    expect(world.disk(leader).cf_default?.length).toBe(1);
  });

  test('an applied entry whose commit index was not synced is known as committed after a restart', async () => {
    const world = await TestCluster.start({ stores: 1 });
    await world.untilLeader();
    expect((await world.do(put('a', '1'))).status).toBe('ok');
    await world.run(600);
    const last = world.eventsOf('s1', 'raftstore/applied').at(-1)?.index;
    await world.kill('s1');
    await world.restart('s1');
    await world.run(300);
    expect(world.eventsOf('s1', 'raftstore/peer-started').at(-1)).toMatchObject({ applied: last });
  });
});

describe('a write whose answer is lost', async () => {
  test('is undetermined, and is never sent again', async () => {
    const world = await TestCluster.start();
    const leader = await world.untilLeader();
    let sent = 0;
    world.watch = (_from, _to, message) => {
      if (message.type === 'kv-request' && message.request.type === 'raw-put') sent += 1;
    };
    world.lose = (from, to) => from === leader && to === 'c1';
    const outcome = await world.do(put('a', '1'));
    expect(outcome).toMatchObject({
      status: 'undetermined',
      why: { type: 'timed-out', node: leader },
    });
    world.lose = () => false;
    await world.run(5000);
    expect(sent).toBe(1);
    expect(await valueOf(world, 'a')).toBe('1');
  });

  test('a late answer changes nothing', async () => {
    const world = await TestCluster.start({ settings: { 'client.rpc-timeout': 100 } });
    const leader = await world.untilLeader();
    for (const id of STORES) if (id !== leader) await world.hold(id);
    const op = await world.request(put('a', '1'));
    await world.run(500);
    expect(world.outcome(op)).toMatchObject({ status: 'undetermined' });
    for (const id of STORES) await world.hold(id, false);
    await world.run(1000);
    expect(world.eventsOf('c1', 'client/op-ended').length).toBe(1);
  });

  test('a read whose answer is lost is retried', async () => {
    const world = await TestCluster.start();
    const leader = await world.untilLeader();
    expect((await world.do(put('a', '1'))).status).toBe('ok');
    let lost = 0;
    world.lose = (from, to) => from === leader && to === 'c1' && lost++ === 0;
    expect(await valueOf(world, 'a')).toBe('1');
    expect(lost).toBeGreaterThan(1);
  });

  test('a call that could not be delivered is safely retried on another store', async () => {
    const world = await TestCluster.start();
    const leader = await world.untilLeader();
    expect((await world.do(put('a', '1'))).status).toBe('ok');
    await world.kill(leader);
    expect(await world.do(put('a', '2'))).toEqual({ status: 'ok', result: { type: 'put' } });
    expect(await valueOf(world, 'a')).toBe('2');
  });
});

describe('a leader that is cut off', async () => {
  const cutOff = (world: TestCluster, leader: NodeId) => {
    const inside = (id: NodeId) => id === leader;
    world.lose = (from, to, message) => message.type === 'raft' && inside(from) !== inside(to);
  };

  test('store:L3 serves no read, and the next leader serves its client', async () => {
    const world = await TestCluster.start();
    const old = await world.untilLeader();
    expect((await world.do(put('a', '1'))).status).toBe('ok');
    cutOff(world, old);
    const read = await world.request(get('a'));
    await world.until(() => world.outcome(read) !== null, 20_000);
    expect(world.outcome(read)).toEqual({ status: 'ok', result: { type: 'get', value: '1' } });
    const stale = world.eventsOf(old, 'raftstore/request-refused').map(({ error }) => error.type);
    expect(stale).toContain('StaleCommand');
    expect(world.eventsOf(old, 'raftstore/read-served').length).toBe(0);
  });

  test('store:R4 keeps its proposals pending, and rejects them only once the log has overwritten them', async () => {
    const world = await TestCluster.start({ settings: { 'client.rpc-timeout': 20_000 } });
    const old = await world.untilLeader();
    expect((await world.do(put('a', '1'))).status).toBe('ok');
    cutOff(world, old);
    const op = await world.request(put('a', '2'));
    await world.until(() => world.leader() !== old, 10_000);
    await world.run(3000);
    expect(world.outcome(op)).toBeNull();
    world.lose = () => false;
    await world.until(() => world.outcome(op) !== null, 10_000);
    expect(world.outcome(op)).toEqual({ status: 'ok', result: { type: 'put' } });
    const refusals = world.eventsOf(old, 'raftstore/request-refused');
    expect(refusals.map(({ error }) => error.type)).toEqual(['StaleCommand', 'NotLeader']);
    expect(await valueOf(world, 'a')).toBe('2');
  });

  test('reports success for a proposal that the next leader commits', async () => {
    const world = await TestCluster.start({ settings: { 'client.rpc-timeout': 20_000 } });
    const old = await world.untilLeader();
    await world.run(500);
    // The entry reaches the others, but their acknowledgments never come back.
    world.lose = (_from, to, message) => message.type === 'raft' && to === old;
    const op = await world.request(put('a', '2'));
    await world.until(() => world.leader() !== old, 10_000);
    world.lose = () => false;
    await world.until(() => world.outcome(op) !== null, 10_000);
    expect(world.outcome(op)).toEqual({ status: 'ok', result: { type: 'put' } });
    const puts = world
      .eventsOf(old, 'raftstore/entries-taken')
      .flatMap(({ entries }) => entries)
      .filter(({ content }) => content.type === 'put');
    expect(puts.length).toBe(1);
  });

  test('leaves a proposal undetermined if a snapshot may contain it, and the client does not retry', async () => {
    const world = await TestCluster.start({
      clients: 2,
      settings: { 'client.rpc-timeout': 20_000 },
    });
    const old = await world.untilLeader();
    await world.run(500);
    world.lose = (_from, to, message) => message.type === 'raft' && to === old;
    const op = await world.request(put('a', '1'));
    await world.until(() => world.leader() !== old, 10_000);
    expect((await world.do(put('a', '2'), 'c2')).status).toBe('ok');
    const leader = await world.untilLeader();
    const last = world.eventsOf(leader, 'raftstore/applied').at(-1)?.index ?? 0;
    await world.admin(leader, { type: 'compact-log', index: last - 1 });
    await world.run(500);
    world.lose = () => false;
    await world.until(() => world.eventsOf(old, 'raftstore/snapshot-installed').length > 0, 10_000);
    expect((await world.do(put('b', '3'), 'c2')).status).toBe('ok');
    await world.until(() => world.outcome(op) !== null, 10_000);
    expect(world.outcome(op)).toMatchObject({ status: 'undetermined' });
    expect(await valueOf(world, 'a')).toBe('2');
  });
});

describe('reads', async () => {
  test('a lost ReadIndex round is repeated with the next heartbeat', async () => {
    const world = await TestCluster.start();
    const leader = await world.untilLeader();
    expect((await world.do(put('a', '1'))).status).toBe('ok');
    await world.run(300);
    const lostUntil = world.now + 150_000;
    world.lose = (from, _to, message) =>
      from !== leader &&
      message.type === 'raft' &&
      message.message.msgType === 'MsgHeartbeatResponse' &&
      world.now < lostUntil;
    const op = await world.request(get('a'));
    await world.run(140);
    expect(world.outcome(op)).toBeNull();
    await world.until(() => world.outcome(op) !== null, 600);
    expect(world.outcome(op)).toMatchObject({ status: 'ok' });
    expect(world.eventsOf('c1', 'client/backed-off').length).toBe(0);
  });

  test('a read waits until its index is applied locally', async () => {
    const settings = { 'raftstore.max-apply-unpersisted-log-limit': 0 };
    const world = await TestCluster.start({ settings });
    const leader = await world.untilLeader();
    await world.run(500);
    await world.hold(leader);
    await world.request(put('a', '1'));
    await world.run(100);
    const op = await world.request(get('a'));
    await world.run(1000);
    expect(world.eventsOf(leader, 'raft/read-index-confirmed').length).toBeGreaterThan(0);
    expect(world.outcome(op)).toBeNull();
    await world.hold(leader, false);
    await world.run(100);
    expect(world.outcome(op)).toEqual({ status: 'ok', result: { type: 'get', value: '1' } });
  });

  test('a leader without a committed entry in its term rejects reads at once', async () => {
    const world = await TestCluster.start();
    const old = await world.untilLeader();
    expect((await world.do(put('a', '1'))).status).toBe('ok');
    await world.kill(old);
    await world.until(() => world.leader() !== null && world.leader() !== old, 10_000);
    const fresh = world.leader() as NodeId;
    world.lose = (_from, to, message) =>
      to === fresh && message.type === 'raft' && message.message.msgType === 'MsgAppendResponse';
    const op = await world.request(get('a'));
    await world.run(300);
    const refused = world.eventsOf(fresh, 'raftstore/request-refused');
    expect(refused.some(({ error }) => error.type === 'StaleCommand')).toBe(true);
    world.lose = () => false;
    await world.until(() => world.outcome(op) !== null);
    expect(world.outcome(op)).toEqual({ status: 'ok', result: { type: 'get', value: '1' } });
    for (const { readIndex } of world.eventsOf(fresh, 'raftstore/read-served'))
      expect(readIndex).toBeGreaterThanOrEqual(8);
  });
});

describe('startup', async () => {
  test('a store whose disk was wiped refuses to start', async () => {
    const world = await TestCluster.start();
    const leader = await world.untilLeader();
    const lost = STORES.find((id) => id !== leader) as NodeId;
    await world.kill(lost);
    await world.wipe(lost);
    await world.restart(lost);
    await world.run(3000);
    expect(world.eventsOf(lost, 'raftstore/start-refused').length).toBe(1);
    expect(world.eventsOf(lost, 'raftstore/peer-started').length).toBe(1);
    expect((await world.do(put('a', '1'))).status).toBe('ok');
  });

  test('store:L5 a store that has just started ignores vote requests for one election timeout', async () => {
    const world = await TestCluster.start();
    const leader = await world.untilLeader();
    const [a, b] = STORES.filter((id) => id !== leader) as [NodeId, NodeId];
    await world.run(500);
    await world.kill(leader, a);
    await world.restart(a);
    await world.run(200);
    const votes = () => world.eventsOf(a, 'raft/voted').length;
    const before = votes();
    await world.campaign(b);
    await world.run(300);
    expect(votes()).toBe(before);
    await world.run(700);
    await world.campaign(b);
    await world.run(100);
    expect(votes()).toBeGreaterThan(before);
  });

  test('store:R1 the cluster finishes bootstrapping, no matter when power is lost', async () => {
    for (let ms = 0; ms <= 140; ms += 5) {
      const world = await TestCluster.start({ seed: ms + 1 });
      await world.run(ms);
      const victims = [['s2'], ['pd1'], ['s1', 's2', 's3', 'pd1']][ms % 3] as NodeId[];
      await world.kill(...victims);
      await world.run(40);
      await world.restart(...victims);
      await world.untilLeader(8000);
      expect((await world.do(put('a', '1'))).status).toBe('ok');
      await world.run(1500);
      expect(world.eventsOf(null, 'raftstore/start-refused')).toEqual([]);
      for (const store of STORES)
        expect(world.eventsOf(store, 'raftstore/applied').at(-1)?.index).toBeGreaterThan(6);
    }
  });
});
