// Tests that lessons and challenges can use the console command `tune`.

import { expect, test } from 'vitest';
import { checkScene } from './check-scene.ts';
import { readSceneText } from './scene-yaml.ts';

const LESSON = `format: loom/1
id: tuned
title: Tuned
seed: 7
cluster: { stores: 3 }
script:
  - { id: led, setup: [wait 2s, tune replicas 1], until: 4s, title: One store leads., say: It is alone. }
  - id: five
    action: { label: Keep five replicas }
    do: tune replicas 5
    until: region('r1').stores.includes('s5') && store('s4').up
    title: Five stores have a replica.
    say: PD has added them.
`;
const CHALLENGE = `challenge:
  task: Topple the leader, and kill nobody.
  solved: The leader fell.
  because: No answer could reach it in time.
  goals: [{ text: No store leads, when: "leader('r1') == null" }]
  allow: [tune]
  solution: [[tune timeout 40ms, wait 1s]]
`;

async function problemsOf(text: string): Promise<unknown> {
  const read = readSceneText(text);
  return read.ok ? (await checkScene(read.scene)).filter(({ ok }) => !ok) : read.reason;
}

test('a lesson can tune in its setup, with a button, and in its challenge', async () => {
  expect(await problemsOf(LESSON)).toEqual([]);
  const challenge = LESSON.replace('setup: [wait 2s, tune replicas 1], ', '') + CHALLENGE;
  expect(await problemsOf(challenge)).toEqual([]);
  const joined = challenge.replace(
    'do: tune replicas 5',
    'do: [join s4, join s5, tune replicas 5]',
  );
  expect(await problemsOf(joined)).toEqual([]);
});
