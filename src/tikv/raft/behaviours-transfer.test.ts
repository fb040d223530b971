// Tests leader transfer and ReadIndex. (tikv/README.md#ids-in-test-names)

import { describe, expect, test } from 'vitest';
import { bytesOf } from '../../base/bytes.ts';
import {
  type Bench,
  BenchNode,
  cluster,
  led,
  message,
  raftResult,
} from '../../testing/harness/drivers/raft-network.ts';
import type { ConfChange } from './conf-change.ts';
import type { Message } from './message.ts';

const leaderOf = (bench: Bench) =>
  [...bench.nodes.values()].filter((n) => n.role === 'Leader').map((n) => [n.id, n.term]);

/** Node 1 is transferring leadership to node 3, which is isolated. */
function pendingTransfer(options = {}): Bench {
  const bench = led(3, options);
  bench.isolate(3);
  bench.transfer(1, 3);
  expect(bench.node(1).raw.status().leadTransferee).toBe(3);
  return bench;
}

describe('leader transfer', () => {
  test('etcd:L1 to an up-to-date peer is immediate', () => {
    const bench = led(3);
    bench.transfer(1, 2);
    expect(leaderOf(bench)).toEqual([[2, 2]]);
    bench.propose(2, 'x');
    bench.transfer(2, 1);
    expect(leaderOf(bench)).toEqual([[1, 3]]);
  });

  test('etcd:L1 is forwarded by a follower', () => {
    const bench = led(3);
    bench.transfer(2, 2);
    expect(leaderOf(bench)).toEqual([[2, 2]]);
  });

  test('etcd:L2 succeeds even while voters still hear from the leader', () => {
    const bench = led(3, { checkQuorum: true, preVote: true });
    for (let i = 0; i < 3; i++) bench.tick(1);
    bench.transfer(1, 2);
    expect(leaderOf(bench)).toEqual([[2, 2]]);
    const request = bench.delivered.findLast((m) => m.msgType === 'MsgRequestVote');
    expect(request?.context).toBe('CampaignTransfer');
  });

  test('etcd:L3 to a lagging peer first brings it up to date', () => {
    const bench = led(3);
    bench.isolate(3);
    bench.propose(1, 'a');
    bench.recover();
    expect(bench.node(1).progress(3).matched).toBe(1);
    bench.transfer(1, 3);
    expect(leaderOf(bench)).toEqual([[3, 2]]);
    expect(bench.node(3).appliedData).toEqual(['a']);
  });

  test('etcd:L4 to a peer that needs a snapshot first sends the snapshot', () => {
    const bench = led(3);
    bench.isolate(3);
    bench.propose(1, 'a');
    bench.node(1).store.compact(3);
    bench.recover();
    bench.transfer(1, 3);
    expect(bench.delivered.some((m) => m.msgType === 'MsgSnapshot')).toBe(true);
    expect(leaderOf(bench)).toEqual([[3, 2]]);
  });

  test('etcd:L5 to the leader itself, an unknown peer or a learner is ignored', () => {
    const bench = cluster(3, { voters: [1, 2], learners: [3] });
    bench.campaign(1);
    for (const to of [1, 3, 4]) bench.transfer(1, to);
    expect(leaderOf(bench)).toEqual([[1, 1]]);
    const reasons = bench
      .node(1)
      .events.flatMap((e) => (e.type === 'raft/transfer-ignored' ? [e.reason] : []));
    expect(reasons).toEqual(['already-leader', 'learner', 'unknown']);
  });

  test('etcd:L6 to an unreachable peer is aborted after electionTick', () => {
    const bench = pendingTransfer();
    bench.tick(1, 9);
    expect(bench.node(1).raw.status().leadTransferee).toBe(3);
    bench.tick(1);
    expect(bench.node(1).raw.status().leadTransferee).toBe(0);
    expect(leaderOf(bench)).toEqual([[1, 1]]);
  });

  test('etcd:L7 is aborted when another node wins an election', () => {
    const bench = pendingTransfer();
    bench.campaign(2);
    expect(leaderOf(bench)).toEqual([[2, 2]]);
    expect(bench.node(1).raw.status().leadTransferee).toBe(0);
  });

  test.each([
    ['removed', { v1: { type: 'RemoveNode', nodeId: 3 } }],
    ['demoted', { v1: { type: 'AddLearnerNode', nodeId: 3 } }],
  ] as [string, ConfChange][])('etcd:L8 is aborted when its target is %s', (_, to) => {
    const bench = pendingTransfer();
    bench.node(1).raw.applyConfChange(to);
    bench.settle();
    expect(bench.node(1).raw.status().leadTransferee).toBe(0);
    expect(leaderOf(bench)).toEqual([[1, 1]]);
  });

  test('etcd:L9 to a second peer replaces the pending transfer', () => {
    const bench = pendingTransfer();
    bench.transfer(1, 2);
    expect(leaderOf(bench)).toEqual([[2, 2]]);
  });

  test('etcd:L9 to the same peer again does not extend the timeout', () => {
    const bench = pendingTransfer();
    bench.tick(1, 5);
    bench.transfer(1, 3);
    bench.tick(1, 5);
    expect(bench.node(1).raw.status().leadTransferee).toBe(0);
  });
});

describe('reads', () => {
  const states = (node: BenchNode) => node.readStates.map((r) => [r.index, r.requestCtx]);

  test('etcd:X1 a safe read takes one round of heartbeats, from any node', () => {
    const bench = led(3);
    let expected = 1;
    for (const asker of [1, 2, 3, 1, 2, 3]) {
      for (let i = 0; i < 10; i++) bench.propose(1, 'x');
      expected += 10;
      bench.delivered = [];
      bench.readIndex(asker, `ctx${expected}`);
      expect(states(bench.node(asker)).at(-1)).toEqual([expected, `ctx${expected}`]);
      expect(bench.delivered.filter((m) => m.msgType === 'MsgHeartbeat')).toHaveLength(2);
    }
  });

  test('etcd:X1 without a quorum there is no answer', () => {
    const bench = led(3);
    bench.isolate(1);
    bench.readIndex(1, 'ctx');
    expect(states(bench.node(1))).toEqual([]);
  });

  test('etcd:X2 a lease read needs no heartbeats, but requires checkQuorum', () => {
    const bench = led(3, { readOnlyOption: 'LeaseBased', checkQuorum: true });
    bench.propose(1, 'x');
    bench.delivered = [];
    bench.readIndex(1, 'a');
    bench.readIndex(2, 'b');
    expect(states(bench.node(1))).toEqual([[2, 'a']]);
    expect(states(bench.node(2))).toEqual([[2, 'b']]);
    expect(bench.delivered.some((m) => m.msgType === 'MsgHeartbeat')).toBe(false);
    expect(raftResult(() => new BenchNode(1, { readOnlyOption: 'LeaseBased' }))).toBe(
      'ConfigInvalid',
    );
  });

  test('etcd:X3 a leader that has committed nothing in its term drops them', () => {
    const bench = led(3);
    bench.propose(1, 'x');
    bench.ignore('MsgAppend');
    bench.campaign(2);
    bench.readIndex(2, 'early');
    expect(states(bench.node(2))).toEqual([]);
    const dropped = bench.node(2).events.filter((e) => e.type === 'raft/read-index-dropped');
    expect(dropped).toMatchObject([{ reason: 'own-term', from: 2 }]);
    bench.recover();
    bench.tick(2);
    bench.readIndex(2, 'again');
    expect(states(bench.node(2))).toEqual([[3, 'again']]);
  });

  test('etcd:X4 late responses to an earlier round do not confirm a newer read', () => {
    const bench = led(3);
    // Node 3 requests the same read twice. The second request and one response are delayed.
    const request = message('MsgReadIndex', {
      from: 3,
      to: 1,
      entries: [{ entryType: 'EntryNormal', term: 0, index: 0, data: bytesOf('a') }],
    });
    const late: Message[] = [];
    bench.filter = (m) => {
      const keeps = m.msgType === 'MsgHeartbeatResponse' && m.from === 2;
      if (keeps) late.push(m);
      return !keeps;
    };
    bench.send([request]);
    expect(states(bench.node(3))).toEqual([[1, 'a']]);
    bench.filter = null;
    // Meanwhile, node 2 becomes the leader and commits more entries.
    bench.isolate(1);
    bench.campaign(2);
    bench.propose(2, 'newer');
    expect(bench.node(2).committed).toBe(3);
    // The old leader now gets a new read, then the old request again, and then the old response.
    bench.node(1).raw.readIndex('b');
    bench.node(1).raw.step(request);
    for (const answer of late) bench.node(1).raw.step(answer);
    bench.node(1).handle();
    expect(states(bench.node(1))).toEqual([]);
  });

  test('etcd:X5 a read that waits is answered when the quorum becomes smaller', () => {
    const bench = led(2);
    bench.isolate(2);
    bench.readIndex(1, 'ctx');
    expect(states(bench.node(1))).toEqual([]);
    bench.node(1).raw.applyConfChange({ v1: { type: 'RemoveNode', nodeId: 2 } });
    bench.settle();
    expect(states(bench.node(1))).toEqual([[1, 'ctx']]);
  });

  test('etcd:X6 a learner asks the leader', () => {
    const bench = cluster(2, { voters: [1], learners: [2] });
    bench.campaign(1);
    for (let i = 0; i < 10; i++) bench.propose(1, 'x');
    bench.readIndex(2, 'ctx');
    expect(states(bench.node(2))).toEqual([[11, 'ctx']]);
  });

  test('etcd:X6 a learner’s heartbeat response does not confirm a read', () => {
    const bench = cluster(3, { voters: [1, 2], learners: [3] });
    bench.campaign(1);
    bench.isolate(2);
    bench.readIndex(3, 'ctx');
    expect(bench.delivered.at(-1)).toMatchObject({ msgType: 'MsgHeartbeatResponse', from: 3 });
    expect(states(bench.node(3))).toEqual([]);
    bench.recover();
    bench.tick(1);
    expect(states(bench.node(3))).toEqual([[1, 'ctx']]);
  });
});
