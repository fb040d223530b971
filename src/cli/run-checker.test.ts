// Tests what the summary counts, and what it says when a program rather than the cluster breaks an invariant.

import { expect, test } from 'vitest';
import { finishSteps } from '../base/steps.ts';
import { OutsideProgram, prewriteOf } from '../testing/harness/drivers/outside-program.ts';
import { allJudges } from '../sim/judges/invariant-monitor.ts';
import { recorded } from '../testing/harness/drivers/lab-of.ts';
import { RunChecker } from './run-checker.ts';

test.each([
  ['a', false],
  ['b', true],
])('a program whose primary is a commits %s first', async (key, isBroken) => {
  const program = await OutsideProgram.start();
  const startTs = await program.tso();
  await program.ask('s1', prewriteOf(startTs, { a: '1', b: '2' }));
  await program.ask('s1', { type: 'commit', keys: [key], startTs, commitTs: await program.tso() });
  const checker = new RunChecker();
  checker.take(program.records);
  const { lines, broken } = finishSteps(checker.words(true));
  expect(broken).toBe(isBroken);
  expect(lines.join('\n').includes('Your program can be the cause')).toBe(isBroken);
});

test('a program that commits below a safe-ts is told that it can be the cause', async () => {
  const program = await OutsideProgram.start({ settings: { 'resolved-ts.enable': true } });
  const startTs = await program.tso();
  const commitTs = await program.tso();
  await program.run('wait 2s');
  await program.ask('s1', prewriteOf(startTs, { a: '1' }));
  await program.ask('s1', { type: 'commit', keys: ['a'], startTs, commitTs });
  const checker = new RunChecker();
  checker.take(program.records);
  const { lines } = finishSteps(checker.words(true));
  expect(lines.join('\n')).toMatch(/inv:safe-ts[^]*Your program can be the cause/);
});

test('“Same total” counts only in a cluster that names accounts', async () => {
  const all = allJudges().length;
  for (const [accounts, count] of [
    [[], all - 1],
    [['ann'], all],
  ] as const) {
    const checker = new RunChecker();
    checker.take(await recorded(1, { accounts }, ['wait 1ms']));
    expect(finishSteps(checker.words(true)).lines).toContain(`rules ${count} of ${count} hold`);
  }
});
