// Tests a step's `action` field: how it is parsed and written, and which commands count as performing it.

import { expect, test } from 'vitest';
import { commandMatcher } from './command-matcher.ts';
import { examineDraft } from './draft-mistakes.ts';
import { forStudents } from './for-students.ts';
import { handoutOf } from './handout.ts';
import { playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import { readSceneText, writeSceneText } from './scene-yaml.ts';

const textOf = (second: string, first = ''): string => `format: loom/1
id: hands
title: Hands
seed: 7
cluster: { stores: 3 }
steer: [{ electionTimeout: { s1: 1100ms, s2: 1900ms, s3: 1900ms } }]
script:
  - { id: a, until: "leader('r1') != null", bind: { $old: "leader('r1')" }, say: One., ${first} }
  - { id: b, say: Two., ${second} }
`;

function sceneIn(text: string): Scene {
  const read = readSceneText(text);
  if (!read.ok) throw new Error(read.reason);
  return read.scene;
}

test.each([
  ['action: { label: Kill S1 }', '', /9.*action.*Add `do`/],
  ['do: heal', 'do: heal, action: { label: Heal }', /8.*action.*Add a step before it/],
  ['do: heal, action: { label: Go, on: "store:s7" }', '', /action\.on.*no node s7/],
  ['do: heal, action: { label: Go, on: S1 }', '', /action\.on.*`store:s1`/],
  ['do: heal, action: { label: Go, on: "mark:cut" }, picture: splits', '', /action\.on.*no mark/],
  ['do: heal, bind: { $n: "1" }, action: "Go {{$n}}"', '', /action.*\$n.*in an earlier step/],
  ['do: heal, action: { label: Go, on: "store:{{$n}}" }', '', /action\.on.*in an earlier step/],
  ['do: heal, action: { on: "store:s1" }', '', /label/],
  ['do: heal, action: true', '', /action.*Kill S1/],
  ['do: heal, action: [Go]', '', /action.*Kill S1/],
])('%s %s is reported as one mistake, with its location and a remedy', (second, first, wanted) => {
  const text = textOf(second, first);
  const read = readSceneText(text);
  const reasons = read.ok ? [] : examineDraft(text, read).mistakes.map(({ reason }) => reason);
  expect(reasons).toEqual([expect.stringMatching(wanted)]);
});

test('a mistake in `do` is not blamed on the action too', () => {
  const text = textOf('action: Go,\n      do: kil s1');
  const read = readSceneText(text);
  expect(!read.ok && examineDraft(text, read).mistakes).toHaveLength(1);
});

test.each([
  ['Kill S1', { label: 'Kill S1' }],
  ['{ en: Kill, de: Aus }', { label: { en: 'Kill', de: 'Aus' } }],
  ['{ label: Kill, on: "store:{{$old}}" }', { label: 'Kill', on: 'store:{{$old}}' }],
])('action: %s is read, and written back', (written, action) => {
  const scene = sceneIn(textOf(`do: kill s1, action: ${written}`));
  expect(scene.script[1]?.action).toEqual(action);
  expect(scene.script[0]).not.toHaveProperty('action');
  expect(sceneIn(writeSceneText(scene))).toEqual(scene);
});

test('a copy for students keeps the action, and a handout mentions it', async () => {
  const acts = 'do: kill s1, action: "Kill {{$old}}"';
  const ask = 'ask: { question: Q, options: [{ id: a, text: A }, { id: b, text: B }], answer: a }';
  const withQuestion = sceneIn(textOf(`${acts}, ${ask}`));
  expect(forStudents(withQuestion, 'hidden').script[1]?.action).toEqual({ label: 'Kill {{$old}}' });
  expect(await handoutOf(sceneIn(textOf(acts)))).toMatchObject({
    handout: { end: ['One.', 'Kill S1. Two.'] },
  });
});

test('an action’s command is recognized in any spelling, but a steering line is not', async () => {
  const lines = `['kill {$old}', 'partition s1|s2,s3', put ann 1, set-timer s2 1s]`;
  const scene = sceneIn(textOf(`action: Go, do: ${lines}`));
  const { lab } = await playScene(scene, { steps: 1 });
  const isCommand = await commandMatcher(scene.script[1]!, lab.world, lab);
  expect(await isCommand({ type: 'kill', node: 's1' })).toBe(true);
  for (const line of ['kill S1', "kill {leader('r1')}", 'partition s3,s2|s1', 'c1: put ann 1'])
    expect(await isCommand(line), line).toBe(true);
  for (const line of ['kill s2', 'put ann 2', 'set-timer s2 1s', 'help', 'kill {', 'kill {$no}'])
    expect(await isCommand(line), line).toBe(false);
});
