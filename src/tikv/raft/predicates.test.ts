// Tests that the rules' predicates really drive Raft's decisions: negating one must change what a peer does.

import { expect, test, vi } from 'vitest';
import {
  BenchNode,
  cluster,
  entries,
  led,
  message,
} from '../../testing/harness/drivers/raft-network.ts';
import type { Rule } from '../rules/rule.ts';
import {
  checkQuorum,
  electionTimeout,
  higherTerm,
  voteCountOnce,
  voteMajority,
} from './election-rules.ts';
import { readIndexOwnTerm, readIndexQuorum } from './read-rules.ts';
import { appendTruncate, commitQuorum } from './replication-rules.ts';

/** Sets up a cluster, and returns a check that is true as long as Raft's rules are intact. */
type Scenario = () => () => boolean;

const readsAlone: Scenario = () => {
  const { raw } = led(1).node(1);
  return () => {
    raw.readIndex('x');
    return raw.ready().readStates.length === 1;
  };
};

const winsAlone: Scenario = () => () => {
  const bench = cluster(1);
  bench.campaign(1);
  return bench.node(1).role === 'Leader';
};

const waitsForCopies: Scenario = () => {
  const bench = led(3);
  bench.isolate(1);
  return () => {
    bench.propose(1, 'x');
    return bench.node(1).committed === 1;
  };
};

const waitsForTimeout: Scenario = () => () => {
  const node = new BenchNode(1, {});
  node.tick(1);
  return node.role === 'Follower';
};

const keepsLeading: Scenario = () => {
  const leader = led(1, { checkQuorum: true }).node(1);
  return () => {
    leader.tick(10);
    return leader.role === 'Leader';
  };
};

const followsNewLeader: Scenario = () => () => {
  const node = new BenchNode(1, { log: [1], term: 1 });
  node.step(message('MsgAppend', { term: 2, entries: entries([2]) }));
  return node.raw.raft.term === 2 && node.raw.raft.log.lastTerm() === 2;
};

const CASES: readonly (readonly [Rule<never>, Scenario])[] = [
  [commitQuorum, waitsForCopies],
  [appendTruncate, followsNewLeader],
  [higherTerm, followsNewLeader],
  [electionTimeout, waitsForTimeout],
  [voteMajority, winsAlone],
  [voteCountOnce, winsAlone],
  [checkQuorum, keepsLeading],
  [readIndexOwnTerm, readsAlone],
  [readIndexQuorum, readsAlone],
];

test.each(CASES.map(([rule, scenario]) => [rule.id, rule, scenario] as const))(
  '%s decides',
  (_, rule, scenario) => {
    expect(scenario()()).toBe(true);
    const step = scenario();
    const { holds } = rule;
    const negated = vi.spyOn(rule, 'holds').mockImplementation((facts) => !holds(facts));
    try {
      expect(step()).toBe(false);
    } finally {
      negated.mockRestore();
    }
  },
);
