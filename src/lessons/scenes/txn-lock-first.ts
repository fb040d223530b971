// A lesson that runs one conflict twice. Optimistic transactions waste work, while pessimistic ones wait.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_DONE, linesOf, RACE_IN_BANK, startOfC2, WAIT_FOR_C2 } from './race-setup.ts';

/**
 * Returns the console lines that reset all balances to 100, in a transaction called `name`. The lesson's figure begins
 * a new round of the race at each transaction whose name starts with `setup` or `reset`.
 */
const refill = (name: string): string[] =>
  linesOf('c1', [`begin as ${name}`, 'put ann 100', 'put bob 100', 'put joe 100', 'commit']);

/**
 * Holds from 100 ms after operation `op` ends. If `op` is the commit that resets the balances, c1 has just begun its
 * transfer by then.
 */
const soonAfter = (op: number): string => `op(${op}).ended && now >= op(${op}).at + 100`;

const ALL_FINISHED = `${ALL_DONE} && locks().length == 0`;

const round = (name: string, mode: string): string[] => [
  ...refill(name),
  `wait until {${ALL_FINISHED}}`,
  `c1: move 30 ann bob ${mode}`.trim(),
  WAIT_FOR_C2,
  `c2: move 30 ann joe ${mode}`.trim(),
  `wait until {${ALL_FINISHED}}`,
];

export const txnLockFirst = defineScene({
  id: 'txn-lock-first',
  title: 'Lock first, or check at the end?',
  minutes: 5,
  seed: 3,
  ...RACE_IN_BANK,
  cluster: {
    ...RACE_IN_BANK.cluster,
    // Each round writes more MVCC versions. Raise the split limits, because a split would slow down later rounds.
    config: {
      ...RACE_IN_BANK.cluster.config,
      'coprocessor.region-max-keys': 1000,
      'coprocessor.region-max-size': 1_000_000,
    },
    accounts: [],
  },
  show: ['way'],
  script: [
    {
      id: 'two-clients',
      // Have c2 read first to cache the Region's location, so that a PD lookup does not slow it down in the race.
      do: [...refill('setup'), 'c1: move 30 ann bob', 'c2: get route'],
      until: soonAfter(5),
      within: '15s',
      highlight: ['key:ann'],
      title: 'Two clients want ann.',
      say: 'Each takes 30 from the account [ann](key:ann), which has 100. c1 has just begun transaction A, and c2 starts 0.1 s later.',
    },
    {
      id: 'checks',
      ask: {
        question: 'Both read 100 without a lock. When does c2 learn of the conflict?',
        options: [
          { id: 'committing', text: 'When it commits' },
          {
            id: 'reading',
            text: 'When it reads',
            why: 'When c2 reads, c1 has changed nothing yet. Only the [check](mark:refused) in c2’s commit finds the change, and its work is [thrown away](mark:wasted). This is called optimistic.',
          },
          {
            id: 'never',
            text: 'Never',
            why: 'Then ann would end at 70, though 60 was taken. The [check](mark:refused) in c2’s commit prevents that, and its work is [thrown away](mark:wasted). This is called optimistic.',
          },
        ],
        answer: "seen('txn/prewrite-rejected') ? 'committing' : 'never'",
        rule: 'An optimistic transaction takes its locks only when it commits, so it finds a conflict only then.',
        decidedBy: { rule: 'txn/write-conflict', holds: true },
      },
      do: ['c2: move 30 ann joe'],
      until: ALL_FINISHED,
      within: '10s',
      expect: ["versions('ann').at(0).value == '40'"],
      highlight: ['mark:wasted'],
      title: 'Only when it commits.',
      say: 'The commit checks ann and finds that it has changed. So c2’s work is [thrown away](mark:wasted), and it starts over. This is called optimistic: it bets that nobody interferes.',
    },
    {
      id: 'other-way',
      do: [...refill('reset1'), 'c1: move 30 ann bob pessimistic'],
      until: soonAfter(13),
      within: '5s',
      bind: { $rejected: "count('txn/prewrite-rejected')" },
      highlight: ['key:ann'],
      title: 'Now both lock first.',
      say: 'We put [ann](key:ann) back to 100 and run the same race. Each client takes the lock before it reads.',
    },
    {
      id: 'locks',
      ask: {
        question: 'c1 gets the lock first. What does c2 read?',
        options: [
          {
            id: 'old',
            text: '100',
            why: 'c2 reads only once it has the lock. It [waits](mark:wait) until c1 has committed, and then [reads 70](mark:read). This is called pessimistic.',
          },
          { id: 'new', text: '70' },
          {
            id: 'error',
            text: 'An error',
            why: 'A lock that is taken is not an error. c2 [waits](mark:wait) until c1 has committed, and then [reads 70](mark:read). This is called pessimistic.',
          },
        ],
        answer:
          "!client('c2').last.ok ? 'error' : versions('ann').at(0).value == '40' ? 'new' : 'old'",
        rule: 'A pessimistic lock keeps others from changing a key between the read and the commit, so the work need not be done twice.',
        decidedBy: 'txn/lock-blocks-write',
      },
      do: ['c2: move 30 ann joe pessimistic'],
      until: ALL_FINISHED,
      within: '10s',
      expect: ["seen('txn/lock-wait-started')", "count('txn/prewrite-rejected') == $rejected"],
      highlight: ['mark:wait', 'mark:read'],
      title: '70, after a wait.',
      say: 'c2 [waits](mark:wait) for the lock, and then [reads 70](mark:read). This is called pessimistic. The lock keeps ann from changing until c2 commits, so no conflict can make c2 start over.',
    },
    {
      id: 'twice-or-wait',
      show: ['compare'],
      highlight: ['mark:wasted', 'mark:wait'],
      title: 'Work twice, or wait.',
      say: 'Here c2 finishes at the same time either way. But if it checks at the end, its work is [thrown away](mark:wasted), and that could happen again. If it locks first, it [waits](mark:wait), and then does its work only once.',
      try: {
        say: 'Drag c2’s start until the clients no longer meet. Which way is faster now?',
        from: 'twice-or-wait',
        handles: [startOfC2(0.1)],
        do: [...round('reset2', ''), ...round('reset3', 'pessimistic')],
        goal: {
          when: "count('txn/prewrite-rejected') == $rejected && !seen('txn/lock-wait-started', e => e.t > client('c2').last.started) && ops('c2').at(-2).at - ops('c2').at(-2).started < client('c2').last.at - client('c2').last.started",
          say: 'Without a conflict, checking at the end is faster, because locking first is extra work.',
        },
      },
    },
    {
      id: 'no-conflict',
      show: ['compare'],
      do: [
        ...refill('reset2'),
        'c1: move 30 ann bob',
        ...refill('reset3'),
        'c1: move 30 ann bob pessimistic',
      ],
      until: ALL_FINISHED,
      within: '10s',
      highlight: ['mark:time'],
      title: 'Without a conflict, the lock only costs time.',
      say: 'Now c1 is alone, and tries both ways. Locking first [takes longer](mark:time): the lock is one more write, and it must reach a majority before the work can begin.',
    },
    {
      id: 'choose',
      highlight: ['lock:ann'],
      title: 'Lock first if starting over is expensive.',
      say: 'A pessimistic [lock](lock:ann) is for keys that many clients want, and for work that is costly to repeat. Its price is an extra write, waiting, and possible deadlocks, which the next lesson shows.',
    },
  ],
});
