// Tests copying a built-in lesson, an assignment, and a student's work under a new name.

// @ci
import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import type { Assignment } from '../grading/assignment.ts';
import { withMeta } from '../grading/built-files.ts';
import { readClassAssignment } from '../grading/class-assignment.ts';
import { classContent } from '../grading/class-file.ts';
import { renaming } from '../grading/rename.ts';
import { emptySheet, withWork, type ScoreSheet } from '../grading/score-sheet.ts';
import type { TaskWork } from '../grading/work.ts';
import { readSceneText, writeSceneText } from '../scenes/scene-yaml.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { LIBRARY } from './library.ts';

const copyOf = (id: string) => ({ ...must(LIBRARY.revisions(id).at(-1), id), id: `my-${id}` });

test('the editor loads a copy of every built-in lesson without loss', () => {
  for (const scene of LIBRARY.sceneIds.map(copyOf))
    expect(readSceneText(writeSceneText(scene))).toEqual({ ok: true, scene, cuts: [] });
});

const fileFor = (assignment: Assignment | null): string =>
  withMeta('<head></head>', [['loom-opens', classContent(assignment, []).opens]]);

test('a class file yields its assignment, or says which file is needed', () => {
  const week = assignmentWith([{ lesson: 'two-stores', points: 2 }, { experiment: 'replicas' }]);
  expect(readClassAssignment(fileFor(week), LIBRARY)).toEqual({ ok: true, assignment: week });
  const own = assignmentWith([{ lesson: copyOf('two-stores') }]);
  expect([own, null].map((each) => readClassAssignment(fileFor(each), LIBRARY))).toMatchObject([
    { ok: false, reason: expect.stringMatching(/students’ copy.*“Save your file”/) },
    { ok: false, reason: expect.stringContaining('without an assignment') },
  ]);
});

const week = assignmentWith([
  { challenge: 'two-leaders' },
  { challenge: 'read-old', seed: 'fixed' },
  { rule: 'vote' },
]);
const KEYS = ['challenge:two-leaders', 'challenge:read-old', 'rule:vote'];

/** Builds a score sheet with dummy work that only names its author, which is enough because renaming never inspects the work. */
function sheetOf(by: string, keys: readonly string[]): ScoreSheet {
  const work: TaskWork = { kind: 'rule', text: by, tries: 1 };
  return keys.reduce((sheet, key) => withWork(sheet, key, work, [1, 1]), emptySheet(week, by));
}

test('renaming keeps all work except runs with the old seed, and renaming back restores everything', () => {
  const maria = sheetOf('Maria Garcia', KEYS);
  const { renamed, left, seeded } = renaming(week, maria, sheetOf('Maria Garcia 1001', []));
  expect([renamed.work.by, Object.keys(renamed.standings)]).toEqual([
    'Maria Garcia 1001',
    KEYS.slice(1),
  ]);
  expect(seeded.map(({ id }) => id)).toEqual(['two-leaders']);
  expect(renaming(week, renamed, must(left, 'the runs'))).toMatchObject({
    renamed: maria,
    left: null,
  });
});

test('respelling a name keeps the seed and the runs', () => {
  const [maria, respelled] = ['Maria Garcia', 'García, María'].map((by) => sheetOf(by, KEYS));
  const { renamed, left } = renaming(week, maria!, respelled!);
  expect([renamed.work, left]).toEqual([{ ...maria!.work, by: 'García, María' }, null]);
});

test('switching to a name that has work keeps both names’ work separate', () => {
  const [ann, bo] = ['Ann', 'Bo'].map((by) => sheetOf(by, ['rule:vote']));
  expect(renaming(week, ann!, bo!)).toMatchObject({
    renamed: bo,
    left: ann,
    taken: [{ id: 'vote' }],
  });
});
