// Exports every built-in scene as YAML and runs `loom check`, which plays its variants, solutions and wrong approaches.

import { assert, expect, test } from 'vitest';
import { checkScene } from '../scenes/check-scene.ts';
import { readSceneText, writeSceneText } from '../scenes/scene-yaml.ts';
import { CHALLENGES, SCRIPTED } from './catalogue.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

test.each([...SCRIPTED, ...CHALLENGES].map((source) => [source.id, source] as const))(
  '%s passes `loom check`, and only valid solutions win its challenge',
  async (_, source) => {
    const scene = sceneOf(source);
    const read = readSceneText(writeSceneText(scene));
    assert(read.ok);
    expect(read).toEqual({ ok: true, scene, cuts: [] });
    const findings = await checkScene(read.scene, undefined, { variesSolutions: false });
    expect(findings.filter(({ ok, isAdvice }) => !ok || isAdvice)).toEqual([]);
  },
);
