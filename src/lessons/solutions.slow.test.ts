// Plays the solutions and the wrong ways of every built-in challenge.

import { expect, test } from 'vitest';
import { checkScene } from '../scenes/check-scene.ts';
import { problemWords, readScene } from '../scenes/scene-reader.ts';
import { CHALLENGES } from './catalogue.ts';

test.each(CHALLENGES.map((source) => [source.id, source] as const))(
  '%s can be solved, and not in a wrong way',
  async (_, source) => {
    const read = readScene(source);
    if (!read.ok) throw new Error(problemWords(read.problem, source));
    expect((await checkScene(read.scene)).filter(({ ok }) => !ok)).toEqual([]);
  },
);
