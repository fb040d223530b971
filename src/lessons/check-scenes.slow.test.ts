// Gives every built-in scene to `loom check`, which plays its variants, and its challenge's solutions and wrong ways.

import { expect, test } from 'vitest';
import { checkScene } from '../scenes/check-scene.ts';
import type { Move } from '../scenes/scene-try.ts';
import { CHALLENGES, SCRIPTED } from './catalogue.ts';
import { playTry, sceneOf } from '../testing/harness/drivers/figure-runs.ts';

/** These goals take more moves than the check searches, so it advises making sure of them, and the test does. */
const FAR_GOALS: readonly { id: string; step: string; moves: Move[] }[] = [
  {
    id: 'two-stores',
    step: 'third',
    moves: [
      { name: '$replicas', value: 5 },
      { name: '$s2', value: 'kill' },
      { name: '$s3', value: 'kill' },
    ],
  },
];

test.each([...SCRIPTED, ...CHALLENGES].map((source) => [source.id, source] as const))(
  '%s passes its check, and a challenge in it can be solved only in a right way',
  async (id, source) => {
    const scene = sceneOf(source);
    const far = FAR_GOALS.filter((goal) => goal.id === id);
    expect((await checkScene(scene)).filter(({ ok, isAdvice }) => !ok || isAdvice)).toMatchObject(
      far.map(({ step }) => ({ ok: true, says: expect.stringContaining(`step ${step}: none of`) })),
    );
    for (const { step, moves } of far) {
      const index = scene.script.findIndex((each) => each.id === step);
      expect((await playTry(scene, index, moves)).tried.meetsGoal).toBe(true);
    }
  },
);
