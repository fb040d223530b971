// A true story's tools neither name its guard too early nor blame the reader for its script.

import { expect, test } from 'vitest';
import { changeWords } from '../../lab/what-if/change.ts';
import { STORIES } from '../../lessons/stories/all.ts';
import { forgottenPromise } from '../../lessons/stories/forgotten-promise.ts';
import { listRecord, newEventList } from '../../projections/events/event-list.ts';
import { historyLines } from '../../projections/words/history-words.ts';
import { lineText } from '../../projections/words/line.ts';
import { playScene } from '../../scenes/play-scene.ts';
import { readScene } from '../../scenes/scene-reader.ts';
import { isCaseOpen, NO_SCENE } from './scene-store.ts';
import {
  changeInSceneVoice,
  inSceneVoice,
  linesInSceneVoice,
  runInSceneVoice,
  SECRET_RULE,
} from './scene-voice.ts';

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
  const list = newEventList();
  const played = await playScene(scene, {
    onRecord: ({ world }, record) => {
      if (record.event.type === 'command/given') listRecord(list, world, record);
    },
  });
  const all = played.steps.flatMap((step) => (step.ok ? [step] : []));
  const open = { ...NO_SCENE, scene, steps: all.slice(0, -2) };
  const told = (state: typeof open): string[] =>
    historyLines(played.lab.world).map(({ at, text }) => inSceneVoice(state, at, text));
  expect(told(open)).toEqual(expect.arrayContaining([SECRET_RULE, 'The lesson killed S3.']));
  expect(told(open).join(' ')).not.toMatch(/You |vote right after|not found/);
  expect(told({ ...open, steps: all }).join(' ')).toContain('vote right after a start');
  const own = 'You killed S1.';
  expect(inSceneVoice({ ...open, touched: true }, played.lab.world.at, own)).toBe(own);

  const logged = (state: typeof open) =>
    linesInSceneVoice(state, list.lines).map(lineText).join('. ');
  expect(logged(open)).toContain(SECRET_RULE);
  expect(logged(open)).not.toMatch(/You |vote right after/);
  expect(logged({ ...open, steps: all })).toContain('vote right after a start');

  const recording = played.lab.conductor.recording();
  const asked = recording.commands.flatMap(({ at }, index) => {
    const { question, firstDifference } = changeWords(recording, { type: 'remove', index });
    return [question, firstDifference].map((words) => changeInSceneVoice(open, at, words));
  });
  expect(asked).toEqual(
    expect.arrayContaining([
      'What if the lesson had not killed S3?',
      'the lesson kills S3',
      'What if the lesson had not broken a rule?',
    ]),
  );
  expect(asked.join(' ')).not.toMatch(/\byou\b|vote-after-start/);
  expect(runInSceneVoice(open, 'Your run')).toBe('The lesson’s run');
  expect(runInSceneVoice({ ...open, touched: true }, 'Your run')).toBe('Your run');
});
