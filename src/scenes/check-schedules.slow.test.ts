// Tests how `check` validates the `schedule` field of a lesson's step.

import { expect, test } from 'vitest';
import { checkScene } from './check-scene.ts';
import { readSceneText } from './scene-yaml.ts';

async function problemsWith(fields: string): Promise<string[]> {
  const read = readSceneText(`format: loom/1
id: mine
title: Mine
seed: 1
cluster: { stores: 3 }
script:
  - { id: one, say: Look, ${fields} }
`);
  if (!read.ok) return [read.reason];
  return (await checkScene(read.scene)).flatMap(({ ok, says }) => (ok ? [] : says));
}

test.each([
  'schedule: { text: lost-update }',
  'schedule: { text: "r1(x) r2(x) w1(x=x+1) w2(x=x+1)", mode: None, show: turns }',
])('%s passes', async (fields) => {
  expect(await problemsWith(fields)).toEqual([]);
});

test.each([
  ['schedule: { text: "r1(x" }', /step one: its schedule cannot be read/],
  ['schedule: { text: lost-update, show: turns }', /step one: no order .* goes wrong/],
  ['schedule: { text: lost-update, mode: strict }', /mode.*must be one of: none/],
  ['schedule: { text: lost-update, show: all }', /show.*must be one of: run/],
  ['picture: schedule', /needs a schedule/],
])('%s is rejected with its location and a remedy', async (fields, words) => {
  expect(await problemsWith(fields)).toEqual([expect.stringMatching(words)]);
});
