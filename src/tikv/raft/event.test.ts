// Tests that emitting Raft events never changes the node's behavior.

import { expect, test } from 'vitest';
import { hashPlain, newHash } from '../../base/hash.ts';
import { type Bench, cluster, led } from '../../testing/harness/drivers/raft-network.ts';
import type { RaftEvent } from './event.ts';

const play = (trace: boolean): Bench => {
  const bench = cluster(3, { trace, checkQuorum: true, preVote: true });
  bench.campaign(1);
  bench.propose(1, 'a', 'b');
  bench.isolate(3);
  bench.propose(1, 'c');
  bench.readIndex(1, 'r');
  bench.recover();
  bench.tickAll(3);
  bench.transfer(1, 2);
  bench.changeConf(2, { v1: { type: 'AddLearnerNode', nodeId: 4 } });
  return bench;
};

test('a peer behaves the same with tracing off', () => {
  const traced = play(true);
  const silent = play(false);
  expect(silent.delivered).toEqual(traced.delivered);
  expect(silent.node(1).events).toEqual([]);
});

const ofType = <T extends RaftEvent['type']>(events: readonly RaftEvent[], type: T) =>
  events.filter((e): e is Extract<RaftEvent, { type: T }> => e.type === type);

test('events are plain data, and their verdicts name Raft rules', () => {
  const bench = play(true);
  for (const { events } of bench.nodes.values()) {
    hashPlain(newHash(), events);
    for (const event of events) {
      const verdicts =
        'verdicts' in event ? event.verdicts : 'verdict' in event ? [event.verdict] : [];
      for (const { rule } of verdicts) expect(rule).toMatch(/^raft\//);
    }
  }
});

test('election events report the candidate, the votes with their reasons, and the leader', () => {
  const bench = led(3);
  const leader = bench.node(1).events;
  expect(ofType(leader, 'raft/became-candidate')).toMatchObject([{ term: 1 }]);
  expect(ofType(leader, 'raft/vote-received').map((e) => [e.from, e.granted])).toEqual([
    [1, true],
    [2, true],
  ]);
  expect(ofType(leader, 'raft/became-leader')).toMatchObject([{ term: 1, lastIndex: 0 }]);
  const [vote] = ofType(bench.node(2).events, 'raft/voted');
  expect(vote).toMatchObject({ candidate: 1, term: 1, pre: false, granted: true });
  expect(vote?.verdicts.map((v) => v.rule)).toEqual([
    'raft/vote-once',
    'raft/vote-log',
    'raft/vote-priority',
  ]);
});

test('replication events report what was appended, truncated and committed', () => {
  const bench = led(3);
  bench.isolate(1);
  bench.propose(1, 'lost');
  bench.campaign(2);
  bench.recover();
  bench.tick(2);
  const { events } = bench.node(1);
  expect(ofType(events, 'raft/truncated')).toMatchObject([{ from: 2 }]);
  expect(
    ofType(events, 'raft/appended').map((e) => [e.from, e.entries.map((x) => x.term)]),
  ).toEqual([
    [1, [1]],
    [2, [1]],
    [2, [2]],
  ]);
  expect(ofType(events, 'raft/committed').map((e) => [e.index, e.by])).toEqual([
    [1, 'quorum'],
    [2, 'leader'],
  ]);
  const digests = [1, 2].map(
    (id) => ofType(bench.node(id).events, 'raft/appended').at(-1)?.entries,
  );
  expect(digests[0]).toEqual(digests[1]);
});

test('a peer’s progress is reported only when it changes', () => {
  const bench = led(3);
  const progress = () => ofType(bench.node(1).events, 'raft/progress-changed');
  const before = progress().length;
  expect(progress().at(-1)).toMatchObject({ state: 'Replicate', matched: 1, nextIdx: 2 });
  bench.node(1).handle();
  expect(progress()).toHaveLength(before);
  bench.isolate(3);
  bench.propose(1, 'x');
  expect(
    progress()
      .filter((e) => e.peer === 3)
      .at(-1),
  ).toMatchObject({ nextIdx: 3, inflight: 1 });
});
