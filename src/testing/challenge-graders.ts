// The graders of a built-in challenge, for tests on floors that cannot import the lessons.

import { Grader } from '../lab/grade.ts';
import { retiredOf, sceneNamed } from '../lab/node/scenes.ts';

export const challengeGraders = (id: string): Grader[] =>
  [...retiredOf(id), sceneNamed(id)].map((scene) => new Grader(scene, 'test'));
