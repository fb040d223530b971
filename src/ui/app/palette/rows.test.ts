// Tests which rows the palette lists for the typed text, and which row Enter chooses.

import { expect, test } from 'vitest';
import { labOf, runAll, txnLabOf } from '../../../testing/harness/drivers/lab-of.ts';
import type { Action } from '../../actions/table/action.ts';
import { TextIndex } from '../search/text-search.ts';
import { placementOf } from './placement.ts';
import { builtInLessons, classicCases } from './lesson-search.ts';
import { completionRows, listingFor, type PaletteQuery, type SearchLibrary } from './rows.ts';

const lab = await labOf();
await runAll(lab, ['set-timer s3 1s s1 2s s2 2s', 'wait 3s']);
const { world } = lab;

const lessons = [...builtInLessons(), ...classicCases()];
const index = new TextIndex(lessons);
const manual = new TextIndex(
  ['kill', 'SCORM packages'].map((title) => ({
    title,
    page: 'console.md',
    place: title,
    keywords: '',
    text: '',
    context: 'Console',
    weight: 1,
  })),
);
const library: SearchLibrary = {
  lessons,
  searchLessons: (query) => index.search(query),
  searchManual: (query) => manual.search(query),
};

const action = (title: string, more: Partial<Action> = {}): Action => ({
  id: title,
  label: title,
  icon: 'kill',
  place: 'cluster',
  section: '',
  run: () => undefined,
  ...more,
});

const kill = (node: string, title: string, more: Partial<Action> = {}): Action =>
  action(title, { entity: { type: 'node', node }, commands: [{ type: 'kill', node }], ...more });

const actions = [
  kill('s2', 'Kill S2', { unavailable: 'S2 is down.' }),
  kill('s3', 'Kill S3, the leader'),
  kill('s1', 'Kill S1'),
  action('Cut S1 off', { line: 'isolate s1', keywords: ['partition'] }),
  action('Put the tool down'),
  action('Move money between two accounts'),
  action('All Regions', { place: 'views', keywords: ['Weave'] }),
];

const listing = (text: string, more: Partial<PaletteQuery> = {}) =>
  listingFor({
    text,
    cursor: text.length,
    isSearch: false,
    world,
    actions,
    selected: [],
    library,
    unfolded: [],
    ...more,
  });

const titles = (text: string, more?: Partial<PaletteQuery>) =>
  listing(text, more).sections.map(({ title, rows }) => [title, ...rows.map((row) => row.title)]);

test.each([
  ['kill', 'action:Kill S3, the leader'],
  ['kill the leader', 'action:Kill S3, the leader'],
  ['weave', 'action:All Regions'],
  ['move money', 'action:Move money between two accounts'],
  ['leader', expect.stringMatching(/^lesson:/)],
  ['s1', expect.not.stringMatching(/^action:/)],
  ['deadlock', 'lesson:txn-deadlock'],
  ['what is stop 2', expect.stringMatching(/^lesson:/)],
  ['stop 2', 'lesson:lose-the-leader'],
  ['scorm package', 'SCORM packages'],
  ['', null],
])('Enter takes `%s` to mean %s', (text, lead) => {
  expect(listing(text).defaultRowId).toEqual(lead);
});

test.each([
  'kill s1',
  'KILL 1',
  'put a 1',
  'store',
  'commit',
  'c1: get a &',
  'kill {leader("r1")}',
  'kil s1',
  'kill s9',
  'c9：get a',
  'ｋｉｌｌ　ｓ９',
  'kill s1 at',
  'cut s1',
  'put',
  'put a',
  'wait soon',
  'xylophone',
  'store del',
  'partition',
])('`%s` is the first row and runs as typed, whether it is right or wrong', (line) => {
  const { sections, defaultRowId } = listing(line);
  expect(sections[0]?.rows[0]).toMatchObject({ id: defaultRowId, effect: { type: 'line', line } });
});

test('a line that equals an action’s command is listed once, as that action', () => {
  expect(titles('kill 3')[0]).toEqual(['Do', 'Kill S3, the leader']);
  expect(titles('kill s3')[0]).toEqual(['Do', 'Kill S3, the leader']);
  expect(listing('kill s9').sections[0]?.rows[0]?.note).toContain('Stores: s1 to s3');
});

test('a line that would make a twin shows its refusal, and nothing else is suggested', async () => {
  const own = await txnLabOf();
  await runAll(own, ['put ann 1']);
  const [doing] = listing('put ann 2 --raw', { world: own.world }).sections;
  expect(doing?.rows).toMatchObject([
    { id: 'line', note: expect.stringContaining('a second ann') },
  ]);
});

test('a word lists what can be done, learned and looked up, and the unavailable last', () => {
  const [doing, learn, lookUp] = titles('kill');
  expect(doing).toEqual(['Do', 'Kill S3, the leader', 'Kill S1', 'Kill S2']);
  expect(learn?.slice(0, 3)).toEqual([
    'Learn',
    'What happens when the leader fails?',
    'Kill without harm',
  ]);
  expect(lookUp?.slice(0, 2)).toEqual(['Look up', 'kill']);
  expect(learn?.at(-1)).toMatch(/^Show \d+ more$/);
  expect(titles('kill', { unfolded: ['learn'] })[1]?.length).toBeGreaterThan(4);
});

test('with no text, the palette lists the selection’s actions and then all others, once each', () => {
  expect(titles('', { selected: actions.slice(2, 3) })).toEqual([
    ['For the selection', 'Kill S1'],
    ['Cluster', 'Cut S1 off', 'Put the tool down', 'Move money between two accounts'],
    ['Views', 'All Regions'],
    ['S2', 'Kill S2'],
    ['S3', 'Kill S3, the leader'],
  ]);
});

test('in the course, words find lessons even if they are also a valid console line', () => {
  const isSearch = true;
  expect(listing('split brain', { isSearch }).defaultRowId).toBe('lesson:partition');
  expect(listing('split brain').defaultRowId).toBe('line');
  expect(listing('kill s1', { isSearch }).defaultRowId).toBe('line');
  expect(listing('kill', { isSearch, library: null }).defaultRowId).toBeNull();
  expect(listing('xylophone', { isSearch })).toEqual({ sections: [], defaultRowId: null });
  const alone = titles('kill', { isSearch, world: null, actions: [] });
  expect(alone.map(([title]) => title)).toEqual(['Learn', 'Look up']);
});

test.each([
  ['kil', 3, 'kill '],
  ['lock', 4, 'lock '],
  ['kill ', 5, 'kill s1 '],
  ['cut s s2', 5, 'cut s1 s2'],
])('Tab completes `%s` at %d to `%s`', (line, cursor, text) => {
  expect(completionRows(line, cursor, world)[0]?.effect).toMatchObject({ text });
});

test('the palette opens wherever a console or a search belongs', () => {
  const around = { hasCluster: true, isChallenge: false };
  const challenge = { hasCluster: true, isChallenge: true };
  const alone = { hasCluster: false, isChallenge: false };
  const scene = { screen: 'scene', source: 'elect' } as const;
  expect([
    placementOf({ screen: 'first' }, around),
    placementOf(scene, around),
    placementOf(scene, challenge),
    placementOf({ screen: 'task', body: '', task: 'challenge:stop-writes' }, challenge),
    placementOf({ ...scene, tools: true }, challenge),
    placementOf({ screen: 'course' }, alone),
  ]).toEqual(['away', 'away', 'away', 'away', 'bench', 'page']);
  expect([
    placementOf({ screen: 'bench', present: true }, around),
    placementOf({ screen: 'task', body: '', task: 'lesson:elect' }, around),
    placementOf({ screen: 'rule', name: 'vote' }, around),
    placementOf({ screen: 'bench' }, alone),
  ]).toEqual([null, null, null, null]);
});

test.each([
  ['phantom', 'phantom'],
  ['dirty read', 'dirty-read'],
  ['serializable', 'write-skew'],
  ['lost update', 'lost-update'],
  ['deadlock', 'deadlock'],
  ['write skew', 'write-skew'],
  ['snapshot isolation', 'read-skew'],
  ['schedule', 'lost-update'],
  ['Two doctors', 'write-skew'],
])('%s shows the classic case %s', (text, id) => {
  const rows = listing(text).sections.flatMap((section) => section.rows);
  expect(rows.map((row) => row.id)).toContain(`schedule:${id}`);
});

test('a typed schedule is the default row with or without a cluster, and a console line keeps its meaning', () => {
  for (const text of ['r1(x) r2(x) w1(x) w2(x) c1 c2', 'S: R1(A), W2(A)', 'T1: R(A) T2: W(A'])
    for (const more of [{}, { world: null, isSearch: true, library: null }])
      expect(listing(text, more).defaultRowId).toBe('schedule');
  for (const text of ['c1: get a', 'commit', 'put a "r1(x) w2(x)"'])
    expect(listing(text).defaultRowId).toBe('line');
});
