// Tests that every built-in item appears exactly once on the road (the course map), and that all lists follow its order.

import { expect, test } from 'vitest';
import { builtInExercises } from '../exercises/catalog.ts';
import { PUZZLES } from '../puzzles/built-in.ts';
import { BUILT_IN, SCENE_GROUPS } from './catalogue.ts';
import { EXPERIMENT_SOURCES } from './experiments/sources.ts';
import { KEYWORDS, keywordsOf } from './keywords.ts';
import { LIBRARY } from './library.ts';
import {
  CHAPTERS,
  comesBefore,
  familyOf,
  isOpeningOrClosing,
  ITEMS,
  placeLabel,
  placeOf,
  ROAD,
  type ItemFamily,
} from './road.ts';
import { taskAt } from './tasks.ts';

const idsOf = (family: ItemFamily): string[] =>
  ITEMS.filter((item) => familyOf(item) === family).map(({ id }) => id);

test('every built-in scene, rule, experiment and puzzle appears exactly once, and lists follow the course order', () => {
  const scenes = idsOf('scene');
  expect(new Set(scenes).size).toBe(scenes.length);
  expect(BUILT_IN.map(({ id }) => id)).toEqual(scenes);
  expect(SCENE_GROUPS.flatMap((group) => group.scenes.map(({ id }) => id))).toEqual(
    scenes.filter((id) => !/-(opening|closing)$/.test(id)),
  );
  const rules = builtInExercises().map(({ name }) => name);
  expect(idsOf('rule').toSorted()).toEqual(rules.toSorted());
  expect(LIBRARY.rules.map(({ id }) => id)).toEqual(idsOf('rule'));
  expect(idsOf('experiment')).toEqual([...EXPERIMENT_SOURCES.map(({ id }) => id), 'bank']);
  expect(idsOf('puzzle')).toEqual(PUZZLES.map(({ id }) => id));
});

test('the 14 main lessons are numbered in order, and each asks a question', () => {
  const stops = BUILT_IN.filter(({ id }) => placeOf(id)?.stop);
  expect(stops.map(({ id }) => placeOf(id)?.stop)).toEqual([
    1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14,
  ]);
  expect(stops.filter(({ script }) => !script.some(({ ask }) => ask))).toEqual([]);
});

test('an item’s explicit prerequisite is always a main lesson in a later chapter', () => {
  const waiting = ITEMS.filter(({ after }) => after !== null);
  expect(waiting).not.toEqual([]);
  for (const { id, after, chapter } of waiting)
    expect(after, id).toBeGreaterThan(placeOf(chapter?.stops[1] ?? '')?.stop ?? Infinity);
});

test.each([
  ['lose-the-leader', 'scene', 'Stop 2'],
  ['merge', 'scene', 'Lesson'],
  ['two-leaders', 'scene', 'Challenge'],
  ['lose-pd-leader', 'scene', 'Drill'],
  ['vote', 'rule', 'Write the rule'],
  ['vote', 'scene', null],
  ['constructor', 'scene', null],
] as const)('%s, as a %s, is labeled %s', (id, family, label) => {
  const place = placeOf(id, family);
  expect(place && placeLabel(place)).toBe(label);
});

test('only the early lessons come before Regions and PD are introduced', () => {
  const ids = ['partition', 'one-map', 'first-split', 'client-map', 'lease', 'my-own'];
  expect(ids.filter((id) => comesBefore(id, 'region'))).toEqual(['partition']);
  expect(ids.filter((id) => comesBefore(id, 'pd'))).toEqual(ids.slice(0, 3));
  expect(comesBefore('growth-opening', 'pd')).toBe(true);
  expect(comesBefore('growth-closing', 'pd')).toBe(false);
});

test('each chapter has an opening before its main lessons and a closing after them, and neither is graded', () => {
  expect(ROAD.map(({ id }) => id)).toEqual(
    CHAPTERS.flatMap(({ id, stops }) => [`${id}-opening`, ...stops, `${id}-closing`]),
  );
  expect(ROAD.filter(isOpeningOrClosing).flatMap((place) => taskAt(place) ?? [])).toEqual([]);
});

test('keywords belong to items that exist', () => {
  for (const [family, byId] of Object.entries(KEYWORDS))
    expect(idsOf(family as ItemFamily)).toEqual(expect.arrayContaining(Object.keys(byId)));
  const found = ITEMS.filter((item) => keywordsOf(item).includes('pessimistic'));
  expect(found.map(({ id }) => id)).toContain('txn-lock-first');
  expect(ITEMS.find((item) => keywordsOf(item).includes('odds'))?.id).toBe('split-chance');
});
