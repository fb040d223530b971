// Tests the questions that are suggested for a lesson's steps, and their answers.

import { expect, test } from 'vitest';
import { sceneOf } from '../../testing/harness/drivers/figure-runs.ts';
import { suggestQuestions } from './suggest-questions.ts';

test('each suggested question has the answer that its step leads to', async () => {
  const steps: [lines: string[], until: string, answers: string[]][] = [
    [['put ann 1'], 'quiet()', []],
    [['kill s1', 'set-timer s2 1900ms s3 1200ms'], 'quiet()', ['S3']],
    [['put ann 2'], 'quiet()', ['Success', '2']],
    [['restart s1'], '2s', ['S3', 'Follower']],
    [['get ann'], 'quiet()', ['2', 'Success']],
    [[], '1s', []],
    [['split bob'], 'regions().length == 2 && quiet()', ['2']],
    [['kill s1', 'kill s2', 'put ann 3'], '5s', ['An error', '2', 'Nobody']],
  ];
  const scene = sceneOf({
    format: 'loom/1',
    id: 'mine',
    title: 'Mine',
    seed: 3,
    cluster: { stores: 3 },
    steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
    script: steps.map(([lines, until], i) => ({ id: `step-${i}`, do: lines, until, say: 'Look.' })),
  });

  const found = (await suggestQuestions(scene)).map(({ questions }) =>
    questions.map(({ fields, right }) => fields.ask.options.find(({ id }) => id === right)?.text),
  );
  expect(found).toEqual(steps.map(([, , answers]) => answers));
});
