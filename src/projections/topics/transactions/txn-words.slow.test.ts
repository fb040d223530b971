// Tests that sentences translate the names that a built-in lesson gives its transactions.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { inScrambled } from '../../../testing/scrambled-language.ts';
import { narrate } from '../../explanations/narrator/narrate.ts';
import { stepsHeadline } from '../../explanations/actions/steps-headline.ts';

const LINES = [
  'begin pessimistic as transfer',
  'put ann 70',
  'c2: begin pessimistic as audit',
  'c2: put bob 1',
  'c2: put ann 1',
  'put bob 130',
  'rollback',
  'c2: commit',
];

test('no headline keeps a translatable name in English', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 3s']);
  const headlines = new Set<string | null | undefined>();
  for (const line of LINES) {
    await runAll(lab, [line]);
    for (let i = 0; i < 30; i++) {
      await runAll(lab, ['wait 5ms']);
      await inScrambled(() => {
        const narration = narrate(lab.world, lab.conductor.now);
        for (const words of [narration, stepsHeadline(lab.world, narration, false)])
          headlines.add(words?.what).add(words?.then);
      });
    }
  }
  expect(headlines.size).toBeGreaterThan(LINES.length);
  expect([...headlines].filter((words) => /audit|transfer/.test(words ?? ''))).toEqual([]);
});
