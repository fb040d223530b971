// A true story's tools neither name its guard too early nor blame the reader for its script.

import { expect, test } from 'vitest';
import { STORIES } from '../../lessons/stories/all.ts';
import { forgottenPromise } from '../../lessons/stories/forgotten-promise.ts';
import { historyLines } from '../../projections/words/history-words.ts';
import { playScene } from '../../scenes/play-scene.ts';
import { readScene } from '../../scenes/scene-reader.ts';
import { isCaseOpen, NO_SCENE } from './scene-store.ts';
import { inSceneVoice, SECRET_RULE } from './scene-voice.ts';

function sceneOf(source: typeof forgottenPromise.scene) {
  const read = readScene(source);
  if (!read.ok) throw new Error(read.problem.message);
  return read.scene;
}

test('every true story begins as an open case', () => {
  for (const { scene } of STORIES)
    expect(isCaseOpen({ scene: sceneOf(scene), steps: [] }), scene.id).toBe(true);
});

test('the guard is named only after the answer, and “You” is only the visitor', async () => {
  const scene = sceneOf(forgottenPromise.scene);
  const played = await playScene(scene);
  const all = played.steps.flatMap((step) => (step.ok ? [step] : []));
  const open = { ...NO_SCENE, scene, steps: all.slice(0, -2) };
  const told = (state: typeof open): string[] =>
    historyLines(played.lab.world).map(({ at, text }) => inSceneVoice(state, at, text));
  expect(told(open)).toEqual(expect.arrayContaining([SECRET_RULE, 'The lesson killed S3.']));
  expect(told(open).join(' ')).not.toMatch(/You |vote right after|not found/);
  expect(told({ ...open, steps: all }).join(' ')).toContain('vote right after a start');
  const own = 'You killed S1.';
  expect(inSceneVoice({ ...open, touched: true }, played.lab.world.at, own)).toBe(own);
});
