// Tests that each chapter's opening and closing end on a picture that shows the outcome, even without the text.

import { expect, test } from 'vitest';
import { OPENINGS } from '../../../../lessons/openings/all.ts';
import { playScene } from '../../../../scenes/play-scene.ts';
import { sceneOf } from '../../../../testing/harness/drivers/figure-runs.ts';
import { overviewOf } from '../overview.ts';
import { ANSWERS } from './answers.ts';
import { overviewOn } from './topic.ts';

async function lastPicture(id: string) {
  const { lab } = await playScene(sceneOf(OPENINGS.find((scene) => scene.id === id)));
  return overviewOn(ANSWERS, lab.world, overviewOf(lab.world, Math.round(lab.now() * 1000)));
}

test.each([
  ['leaders-opening', ['No answer']],
  ['leaders-closing', ['ann = 100']],
  ['log-opening', ['Done: ann = 70', 'ann = 100']],
  ['log-closing', ['Done: ann = 70', 'ann = 70']],
  ['majorities-opening', ['ann = 70', 'ann = 50']],
  ['majorities-closing', ['No answer', 'ann = 50']],
  ['transactions-opening', ['Done: ann = 70', '70 + 100 = 170']],
])('the last picture of %s shows its outcome in large type', async (id, answers) => {
  const { clients } = await lastPicture(id);
  expect(clients.flatMap(({ isLarge, steps }) => (isLarge ? steps[0]?.words : []))).toEqual(
    answers,
  );
});

test('a side whose leader needs no majority is not said to wait', async () => {
  const { groups } = await lastPicture('majorities-opening');
  expect(groups[0]?.ability?.wordings).toEqual(['Goes on anyway']);
});
