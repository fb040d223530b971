// Tests that a lesson’s variable bindings keep their meaning when its JSON is written, sorted and read back.
import { expect, test } from 'vitest';
import { CHALLENGES, SCENES } from './catalogue.ts';
import { playScene } from '../scenes/play-scene.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import { writeScene } from '../scenes/scene-reader.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

const source = (...binds: Record<string, string>[]) => ({
  format: 'loom/1',
  id: 'a',
  title: 'A',
  seed: 1,
  cluster: { stores: 1 },
  start: 'empty',
  script: binds.map((bind, i) => ({ id: `s${i}`, bind, say: 'Done.' })),
});

const boundBy = async (json: string) => (await playScene(sceneOf(JSON.parse(json)))).steps.at(-1);

test('every built-in scene round-trips, even with sorted fields', () => {
  for (const scene of [...SCENES, ...CHALLENGES].map(sceneOf))
    for (const json of [writeScene(scene), canonicalJson(scene)])
      expect(sceneOf(JSON.parse(json))).toEqual(scene);
});

test('sorted bindings are evaluated in dependency order', async () => {
  const sorted = canonicalJson(source({ $z: '1', $a: '$z + 1' }));
  expect(await boundBy(sorted)).toMatchObject({ bound: { $a: 2 } });
});

test('a rebound variable keeps its meaning when the scene is serialized', async () => {
  const scene = sceneOf(source({ $n: '1' }, { $old: '$n', $n: '$n + 1', $a: '$n' }));
  expect(await boundBy(writeScene(scene))).toMatchObject({ bound: { $old: 1, $n: 2, $a: 2 } });
});

test('circular bindings are rejected', () => {
  expect(() => sceneOf(source({ $a: '$b', $b: '$a' }))).toThrow('$b and $a depend on each other');
  expect(() => sceneOf(source({ $a: '$a' }))).toThrow('$a depends on itself');
});
