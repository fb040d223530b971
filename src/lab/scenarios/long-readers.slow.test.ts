// Tests that garbage collection stays behind an active reader. Each case also runs with its safety rule off, where the
// read fails.
// @ci
import { expect, test } from 'vitest';
import {
  type ClusterLab,
  labAfter,
  problemsOf,
  type ScriptStep,
} from '../../testing/harness/drivers/lab-after.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';

const OPEN = ['begin as A', 6];
const COLLECT = ['c2: gc', 4, 'get ann', 2];

const CASES: [
  what: string,
  rule: string,
  steps: ScriptStep[],
  isJudged: boolean,
  settings?: object,
][] = [
  [
    'PD was down',
    'client/keep-reporting',
    [...OPEN, 'kill pd1', 12, 'restart pd1', 16, ...COLLECT],
    true,
  ],
  [
    'its client was cut off',
    'client/keep-reporting',
    [...OPEN, 'cut c1 pd1', 45, 'heal', 3, ...COLLECT],
    true,
  ],
  [
    'one report was lost, and calls wait for a minute',
    'client/keep-reporting',
    [
      ...OPEN,
      'hold all from c1 to pd1',
      5,
      'discard all from c1 to pd1',
      'release all',
      20,
      ...COLLECT,
    ],
    true,
    { 'client.rpc-timeout': 60_000 },
  ],
  [
    'a single read waits for half a minute',
    'client/keep-reporting',
    ['hold all from c1 to s1', 'read ann bob', 25, 'c2: gc', 4, 'release all', 2],
    false,
    { 'client.rpc-timeout': 60_000 },
  ],
  [
    'it follows another transaction',
    'client/withdraw-own-report',
    [...OPEN, 22, 'rollback', `begin at ${3000 * 2 ** 18} as B`, 3, ...COLLECT],
    true,
  ],
  [
    'PD was cut off',
    'pd/await-readers',
    ['begin as A', 1, 'isolate pd1', 25.3, 'heal', ...COLLECT],
    false,
  ],
  [
    'PD’s clock jumped',
    'pd/await-readers',
    [15, 'begin as A', 1, 'skew pd1 60s', 0.5, ...COLLECT],
    true,
  ],
];

const lastOutcome = ({ world }: ClusterLab) => world.clients.c1?.ended.at(-1)?.outcome;

test.for(CASES)('a reader still reads although %s', async ([, rule, steps, isJudged, more]) => {
  const settings = { 'raftstore.hibernate-regions': true, ...more };
  const lab = await labAfter(steps, [], settings);
  expect([lastOutcome(lab)?.status, problemsOf(lab)]).toEqual(['ok', []]);
  // Once the reader is gone, nothing holds back the safe point.
  await runAll(lab, ['kill c1', 'wait 21s', 'c2: gc', 'wait 4s']);
  expect(lab.world.clients.c2?.ended.at(-1)?.outcome).toMatchObject({
    result: { safePoint: expect.toSatisfy((ts: number) => ts > 24_000 * 2 ** 18) },
  });
  const without = await labAfter(steps, [rule], settings);
  expect(lastOutcome(without)).toMatchObject({ why: { type: 'aborted-by-gc' } });
  expect(problemsOf(without)).toEqual(isJudged ? ['only-garbage'] : []);
});
