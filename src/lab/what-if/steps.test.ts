// Tests that “What if” treats a transaction step as one action, and keeps the other steps in their transaction.

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { actionsIn } from './change.ts';
import { whatIf } from './what-if.ts';

test('removing a transaction’s first step makes it begin at its second', async () => {
  const lab = await labOf(2);
  const steps = ['write ann 70 --mode pessimistic', 'write bob 130', 'commit'];
  await runAll(lab, ['wait 3s', ...steps.map((step) => `try step ${step}`), 'wait 1s']);
  const recording = lab.conductor.recording();
  const { index } = must(actionsIn(recording)[0], 'a step');
  const { question, sentence, more, dropped } = await whatIf(recording, { type: 'remove', index });
  expect(question).toMatch(/^What if you had not asked c1 to write ann\s=\s70\?$/);
  expect(dropped).toEqual([]);
  expect(sentence).toBe('ann would be 100 instead of 70.');
  expect(more.join()).not.toContain('fail');
});
