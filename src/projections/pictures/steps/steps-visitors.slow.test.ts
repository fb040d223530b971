// Simulated users operate the Transactions tab while an oracle checks its table. Set LOOM_VISITORS=300 for more users,
// and LOOM_SEED for the first seed.

import { afterAll, expect, test } from 'vitest';
import { stepLines, tableOf } from '../../../testing/harness/drivers/by-hand.ts';
import { StepsUser } from '../../../testing/harness/drivers/steps-user.ts';
import { tableProblems } from '../../../testing/harness/oracles/steps-oracle.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import type { StepsTable } from './steps-table.ts';
import { MEANINGS } from '../../../lab/dialects/meanings.ts';

const USER_COUNT = process.env['LOOM_VISITORS'];
const FIRST = Number(process.env['LOOM_SEED'] ?? 1);
const SEEDS = Array.from({ length: Number(USER_COUNT ?? sampled(3, 40)) }, (_, i) => FIRST + i);

/** Seeds that have exposed bugs in the past, in clusters whose sample keys began raw. */
const REGRESSION_SEEDS = USER_COUNT ? [] : [54, 2057, 2121, 3081, 61_907];

const counts: Record<string, number> = {};
afterAll(() => {
  if (USER_COUNT) process.stdout.write(`${JSON.stringify(counts)}\n`);
});

test.each([...SEEDS, ...REGRESSION_SEEDS])(
  'user %i sees only correct tables, and always has a next step',
  async (seed) => {
    const meanings = REGRESSION_SEEDS.includes(seed) ? MEANINGS.early : undefined;
    await expect((await StepsUser.start(seed, counts, meanings)).play()).resolves.toBeUndefined();
  },
  120_000,
);

test('the oracle rejects wrong tables', async () => {
  const visit = await StepsUser.start(1);
  const steps = '1 read bob, 2 write ann 5, 2 commit, 1 read ann, 1 write ann +10, 1 commit';
  for (const line of stepLines(steps, 'pessimistic')) await visit.run(line);
  const table = tableOf(visit.lab);
  const [old, newer] = table.stacks[0]!.versions;
  const changed = (from: string | RegExp, to: string): StepsTable =>
    JSON.parse(JSON.stringify(table).replace(from, to));
  const wrong: Record<string, StepsTable> = {
    'a step has no row': { ...table, rows: table.rows.slice(0, -1) },
    'steps are swapped': { ...table, rows: table.rows.toReversed() },
    'row ids repeat': changed(/"id":"[^"]*"/g, '"id":""'),
    'another client did this': changed(/"client":"c2"/g, '"client":"c1"'),
    'wrong value': changed('"value":"70"', '"value":"71"'),
    'wrong commit timestamp': changed(/"at\s/, '"at 1'),
    'wrong arrow': changed(
      `"ann","type":"read","commitTs":${old?.commitTs}`,
      `"ann","type":"read","commitTs":${newer?.commitTs}`,
    ),
    'wrong version': changed('"value":"5"', '"value":"6"'),
    'wrong lock': changed('"holder":"B"', '"holder":"A"'),
    'a lock is invented': changed(/"to":\d+/, '"to":null'),
    'the marked steps lack the pattern': changed('lost-update', 'write-skew'),
    'wrong order': { ...table, verdict: { n: 0, type: 'serial', order: ['B', 'A'], aborted: [] } },
    'it could be judged': { ...table, verdict: { n: 0, type: 'unjudged', why: 'unknown' } },
  };
  expect(tableProblems(visit.truth, table)).toEqual([]);
  for (const [objection, each] of Object.entries(wrong))
    expect(tableProblems(visit.truth, each).join('\n')).toContain(objection);
});
