// Gives every built-in scene to `loom check`, which plays its variants, and its challenge's solutions and wrong ways.

import { expect, test } from 'vitest';
import { problemWords } from '../lab/syntax/field-path.ts';
import { checkScene } from '../scenes/check-scene.ts';
import { readScene } from '../scenes/scene-reader.ts';
import { CHALLENGES, SCRIPTED } from './catalogue.ts';

test.each([...SCRIPTED, ...CHALLENGES].map((source) => [source.id, source] as const))(
  '%s passes its check, and a challenge in it can be solved only in a right way',
  async (_, source) => {
    const read = readScene(source);
    if (!read.ok) throw new Error(problemWords(read.problem, source));
    expect((await checkScene(read.scene)).filter(({ ok }) => !ok)).toEqual([]);
  },
);
