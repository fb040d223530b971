// Looks up the built-in scenes, rule exercises, experiments and puzzles by the ids that assignments use.

import { readCustomRule } from '../grading/custom-rule.ts';
import type { Scene } from '../scenes/scene-format.ts';
import type { Library } from '../grading/assignment.ts';
import { PUZZLES } from '../puzzles/built-in.ts';
import { answerKeysOf } from './answer-keys.ts';
import { BUILT_IN } from './catalogue.ts';
import { RETIRED } from './challenges/retired.ts';
import { builtInExperiment, EXPERIMENT_IDS } from './experiments/all.ts';
import { readBuiltIn } from './read-built-in.ts';
import { ITEMS } from './road.ts';

const cache = new Map<string, Scene[]>();

export const LIBRARY: Library = {
  sceneIds: BUILT_IN.map(({ id }) => id),
  revisions(id) {
    const revisions =
      cache.get(id) ?? readBuiltIn([...RETIRED, ...BUILT_IN].filter((source) => source.id === id));
    if (revisions.length > 0) cache.set(id, revisions);
    return revisions;
  },
  answerKeys: answerKeysOf,
  needFixedSeed: ['lose-a-write', 'read-old', 'full-disk'],
  challengeIds: ITEMS.filter(({ kind }) => kind === 'challenge').map(({ id }) => id),
  rules: ITEMS.filter(({ kind }) => kind === 'rule').map(({ id }) => ({
    kind: 'rule',
    id,
    own: null,
  })),
  ownRule: readCustomRule,
  experimentIds: EXPERIMENT_IDS,
  experiment: builtInExperiment,
  puzzles: PUZZLES,
};
