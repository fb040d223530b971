// Gives every built-in scene to `loom check`, which plays its variants, and its challenge's solutions and wrong ways.

import { expect, test } from 'vitest';
import { checkScene } from '../scenes/check-scene.ts';
import { CHALLENGES, SCRIPTED } from './catalogue.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

test.each([...SCRIPTED, ...CHALLENGES].map((source) => [source.id, source] as const))(
  '%s passes its check, and a challenge in it can be solved only in a right way',
  async (_, source) => {
    const findings = await checkScene(sceneOf(source));
    expect(findings.filter(({ ok, isAdvice }) => !ok || isAdvice)).toEqual([]);
  },
);
