// Tests the progress marks on the road (the course map), and where Continue leads.

import { expect, test, vi } from 'vitest';
import { must } from '../../../base/assert.ts';
import { ITEMS, placeOf, type ItemFamily } from '../../../lessons/road.ts';
import type { CourseProgress } from '../../state/library/progress.ts';
import { migrateAnsweredLessons } from './earlier-progress.ts';
import { STOPS, titleOf } from './items.ts';
import { noteOf, nextInCourse, type Achievements } from './item-progress.ts';

// The store of a student's rules listens for other tabs as soon as it is imported.
vi.hoisted(() => vi.stubGlobal('addEventListener', () => undefined));

const earned = (
  progress: Partial<CourseProgress>,
  rules: Achievements['rules'] = {},
): Achievements => ({
  progress: migrateAnsweredLessons({ lessons: {}, challenges: {}, last: null, ...progress }),
  rules,
});

const seen = (...ids: string[]): Pick<CourseProgress, 'lessons'> => ({
  lessons: Object.fromEntries(ids.map((id) => [id, { answered: [], done: true }])),
});

const answered = (...steps: string[]): Pick<CourseProgress, 'lessons'> => ({
  lessons: { elect: { answered: steps, done: false } },
});

const note = (id: string, from: Achievements, family: ItemFamily = 'scene'): string =>
  noteOf(must(placeOf(id, family), id), from);

test.each<[string, Partial<CourseProgress>, string]>([
  ['elect', {}, '4 min'],
  ['elect', answered('runs-out'), '4 min'],
  ['elect', answered('runs-out', 'leads'), 'Seen'],
  ['elect', { missed: { elect: 1 } }, '4 min'],
  ['elect', { ...seen('elect'), missed: { elect: 1 } }, 'Seen, one answer missed'],
  ['elect', { ...seen('elect'), missed: { elect: 0 } }, 'Answered correctly'],
  ['pre-vote', {}, 'After stop 4'],
  ['pre-vote', seen('power-cut'), '3 min'],
  ['pre-vote', seen('pre-vote'), 'Seen'],
  ['two-leaders', seen('two-leaders'), '5 min'],
  ['two-leaders', { challenges: { 'two-leaders': 2 } }, 'Solved in 2 actions'],
  ['case-lost-write', { missed: { 'case-lost-write': 0 } }, 'Solved'],
])('%s with %j says “%s”', (id, progress, words) => {
  expect(note(id, earned(progress))).toBe(words);
});

test('a rule counts its tries until it is solved', () => {
  const work = { text: '', tries: 1, hints: 0, tested: null, solved: null };
  expect(note('vote', earned({}, { vote: work }), 'rule')).toBe('1 try');
  expect(note('vote', earned({}, { vote: { ...work, solved: 'true' } }), 'rule')).toBe('Solved');
});

test('the road leads to the lowest unseen stop, then to missed answers, then to the workbench', () => {
  const onward = (progress: Partial<CourseProgress>) => nextInCourse(earned(progress));
  const ids = [...STOPS.map(({ id }) => id), 'isolation-opening', 'isolation-closing'];
  const right = Object.fromEntries(ids.map((id) => [id, 0]));
  expect(onward(seen('lease'))).toMatchObject({ kind: 'start', place: { id: 'leaders-opening' } });
  expect(onward(seen('elect', 'partition'))).toMatchObject({
    kind: 'continue',
    place: { stop: 2 },
  });
  expect(onward({ ...seen(...ids), missed: { partition: 1 } })).toMatchObject({
    kind: 'retake',
    place: { stop: 6 },
  });
  expect(onward({ ...seen(...ids), missed: right })).toEqual({ kind: 'workbench' });
});

const begun = (id: string, ...done: string[]): Pick<CourseProgress, 'lessons'> => ({
  lessons: { ...seen(...done).lessons, [id]: { answered: [], done: false } },
});

const LEADERS = ['leaders-opening', 'elect', 'lose-the-leader'];

test.each<[string, string, Partial<CourseProgress>]>([
  ['an opening', 'elect', seen('leaders-opening')],
  ['a skipped opening', 'elect', begun('leaders-opening')],
  ['half a stop', 'elect', begun('elect')],
  ['a stop’s questions', 'elect', { missed: { elect: 1 } }],
  ['steps that are gone', 'elect', answered('a-step-that-was-cut')],
  ['only the second stop', 'elect', seen('lose-the-leader')],
  ['an opening and its stops', 'leaders-closing', seen(...LEADERS)],
  ['both stops without their opening', 'log-opening', seen('elect', 'lose-the-leader')],
  ['a skipped closing', 'log-opening', begun('leaders-closing', ...LEADERS)],
  ['going past a closing', 'write-done', begun('write-done', ...LEADERS)],
])('after %s, the road goes on with %s', (_, id, progress) => {
  expect(nextInCourse(earned(progress))).toMatchObject({ place: { id } });
});

const LATE = seen('txn-client-dies', 'transactions-closing');

test.each<[string, string, string, Partial<CourseProgress>]>([
  ['transactions-closing', 'continue', 'isolation-opening', LATE],
  ['txn-split', 'continue', 'isolation-opening', seen('txn-client-dies', 'txn-split')],
  ['txn-split', 'continue', 'lose-the-leader', seen('elect', 'txn-split')],
  ['elect', 'continue', 'log-opening', seen('elect', 'lose-the-leader', 'txn-client-dies')],
  ['power-cut', 'continue', 'write-done', seen('elect', 'lose-the-leader', 'power-cut')],
  ['isolation-closing', 'start', 'leaders-opening', seen('isolation-closing')],
])('with %s done last, the road offers to %s with %s', (last, kind, id, progress) => {
  expect(nextInCourse(earned({ ...progress, last }))).toMatchObject({ kind, place: { id } });
});

/** The course as of release 1.0.0, with six chapters. `txn-client-dies` and `txn-same-key` were optional lessons then. */
const RELEASED_ROAD = Object.entries({
  leaders: ['elect', 'lose-the-leader'],
  log: ['write-done', 'power-cut'],
  majorities: ['two-stores', 'partition'],
  regions: ['one-map', 'first-split'],
  growth: ['client-map', 'store-joins'],
  transactions: ['txn-two-keys', 'versions-seek'],
}).flatMap(([chapter, stops]) => [`${chapter}-opening`, ...stops, `${chapter}-closing`]);

const RELEASED_STOPS = RELEASED_ROAD.filter((id) => !/-(?:opening|closing)$/.test(id));

/** Lists the scenes that the Continue button leads to, for a student who completes each one. */
function remainingScenes(...done: string[]): string[] {
  const onward = nextInCourse(earned(seen(...done)));
  return onward.kind === 'continue'
    ? [onward.place.id, ...remainingScenes(...done, onward.place.id)]
    : [];
}

test.each<[string, string[], string]>([
  ['the road', RELEASED_ROAD, 'txn-client-dies isolation-opening txn-same-key isolation-closing'],
  [
    'only its stops',
    RELEASED_STOPS,
    'txn-client-dies isolation-opening txn-same-key isolation-closing',
  ],
  [
    'it and txn-client-dies',
    [...RELEASED_ROAD, 'txn-client-dies'],
    'isolation-opening txn-same-key isolation-closing',
  ],
  [
    'it and txn-same-key',
    [...RELEASED_ROAD, 'txn-same-key'],
    'txn-client-dies isolation-opening isolation-closing',
  ],
  [
    'it and both',
    [...RELEASED_ROAD, 'txn-client-dies', 'txn-same-key'],
    'isolation-opening isolation-closing',
  ],
  [
    'all but its closing',
    RELEASED_ROAD.slice(0, -1),
    'txn-client-dies transactions-closing isolation-opening txn-same-key isolation-closing',
  ],
  [
    'it up to stop 11',
    RELEASED_ROAD.slice(0, -2),
    'txn-client-dies transactions-closing isolation-opening versions-seek txn-same-key isolation-closing',
  ],
])('a student of 1.0.0 who finished %s is led through what is new', (_, done, way) => {
  expect(remainingScenes(...done).join(' ')).toBe(way);
});

test.each([
  ['versions-seek', ['read', 'collect']],
  ['txn-two-keys', ['locked', 'commit-point', 'total']],
  ['txn-client-dies', ['undone', 'finished']],
  ['txn-same-key', ['second']],
  ['txn-timestamps', ['reads', 'later']],
])('%s keeps the marks that 1.0.0 gave for its questions of that time', (id, steps) => {
  const lessons = (done: boolean): CourseProgress['lessons'] => ({
    [id]: { answered: steps, done },
  });
  expect([
    note(id, earned({ lessons: lessons(false) })),
    note(id, earned({ lessons: lessons(true), missed: { [id]: 1 } })),
    note(id, earned({ lessons: lessons(true), missed: { [id]: 0 } })),
  ]).toEqual(['Seen', 'Seen, one answer missed', 'Answered correctly']);
});

test('no two items have the same title', () => {
  expect(new Set(ITEMS.map(titleOf)).size).toBe(ITEMS.length);
});
