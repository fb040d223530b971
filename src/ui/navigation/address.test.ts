// Tests converting between routes and URLs.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FIGURE_NAMES } from '../../projections/pictures/views/names.ts';
import { parseRoute, print } from './address.ts';
import { TEACHERS_PAGES, type Route } from './route.ts';

const ADDRESSES: readonly [string, Route][] = [
  ['', { screen: 'first' }],
  ['?course', { screen: 'course' }],
  ['?course=leaders', { screen: 'course', deeper: 'leaders' }],
  ['?operators', { screen: 'operators' }],
  ['?teachers', { screen: 'teachers' }],
  ...TEACHERS_PAGES.map((page): [string, Route] => [
    `?teachers=${page}`,
    { screen: 'teachers', page },
  ]),
  ['?teachers=write', { screen: 'editor' }],
  ['?teachers=gradebook&run', { screen: 'run', table: 'gradebook' }],
  ['?scene=elect&step=3', { screen: 'scene', source: 'elect', place: { step: 3 } }],
  [
    '?scene=elect&tools&present',
    { screen: 'scene', source: 'elect', place: {}, tools: true, present: true },
  ],
  [
    '?question=2&say=Vote+now.#s=1.a',
    { screen: 'scene', source: '#s=1.a', place: { question: 2, say: 'Vote now.' } },
  ],
  [
    '?rule=mine&answer=true#x=1.a',
    { screen: 'rule', name: 'mine', answer: 'true', link: '#x=1.a' },
  ],
  ['?experiment=replicas', { screen: 'experiment', source: 'replicas' }],
  ['#e=1.a', { screen: 'experiment', source: '#e=1.a' }],
  [
    '?watch&what-if=2#e=1.a',
    { screen: 'watch', from: { screen: 'experiment', source: '#e=1.a' }, whatIf: 2 },
  ],
  ['?bench', { screen: 'bench' }],
  ...(['region', 'regions', 'keys', 'versions', 'messages', 'calls', ...FIGURE_NAMES] as const).map(
    (view): [string, Route] => [`?bench=${view}`, { screen: 'bench', view }],
  ),
  ['?bank', { screen: 'bank' }],
  ['?traffic', { screen: 'bench', traffic: true }],
  ['?traffic&bench=keys', { screen: 'bench', view: 'keys', traffic: true }],
  ['?bench=inside&replica=s4-r1', { screen: 'bench', view: 'inside', replica: 's4-r1' }],
  ['?bench&why=op-4&step=2', { screen: 'bench', why: 4, whyStep: 2 }],
  ['?odds=split-vote', { screen: 'odds', outcome: 'split-vote' }],
  ['?odds#m=1.a', { screen: 'odds', link: '#m=1.a' }],
  ['?teachers=run-sheet&plan=raft-90', { screen: 'teachers', page: 'run-sheet', plan: 'raft-90' }],
  ['?teachers=hand-ins&run', { screen: 'run', table: 'hand-ins' }],
  ['?bench&why=op-4', { screen: 'bench', why: 4 }],
  [
    '?bench=trace&trace=op-4',
    { screen: 'bench', view: 'trace', trace: { type: 'operation', op: 4 } },
  ],
  ['?bench&trace=txn-A', { screen: 'bench', trace: { type: 'transaction', name: 'A' } }],
  ['?bench&what-if=6', { screen: 'bench', whatIf: 6 }],
  ['?course&help=views%23keyboard', { screen: 'course', help: 'views.md#keyboard' }],
  ['#m=1.a', { screen: 'first', moment: '#m=1.a' }],
  [
    '?bench=keys&at=20-7&region=r2&pin=a&pin=b+c&select=node-s1&why=op-4&step=2&focus=x#m=1.a',
    {
      screen: 'bench',
      view: 'keys',
      moment: '#m=1.a',
      linked: {
        at: { at: 20, records: 7 },
        region: 2,
        pins: ['a', 'b c'],
        select: 'node-s1',
        why: 'op-4',
        whyStep: 2,
        focus: 'x',
      },
    },
  ],
  [
    '?scene=elect&step=3&bench=logs&why=traffic&why-step=1&picture=cluster&drag=late%3A2',
    {
      screen: 'scene',
      source: 'elect',
      place: { step: 3 },
      linked: { view: 'logs', why: 'traffic', whyStep: 1, shows: 'cluster', moves: ['late:2'] },
    },
  ],
  [
    '?schedule=transfer&crashes&crash=pd-before-locks',
    { screen: 'schedule', source: 'transfer', crashes: true, crash: 'pd-before-locks' },
  ],
  ['#a=1.a', { screen: 'assignment', body: '1.a' }],
  [
    '?slides=raft-90&slide=lesson-elect&step=2',
    { screen: 'slides', assignment: 'raft-90', slide: 'lesson-elect', place: { step: 2 } },
  ],
  ['?review=week', { screen: 'slides', assignment: 'week', onlyReview: true, place: {} }],
  ['?join=raft-90.2', { screen: 'join', plan: 'raft-90.2' }],
  ['?task=rule%3Avote#a=1.a', { screen: 'task', body: '1.a', task: 'rule:vote' }],
  ['?by=Mia%20Park#w=1.a', { screen: 'work', query: 'by=Mia%20Park', link: '#w=1.a' }],
  [
    '?challenge=x&rev=2&by=Bo#m=1.a&s=1.b',
    { screen: 'hand-in', query: 'challenge=x&rev=2&by=Bo', link: '#m=1.a&s=1.b' },
  ],
];

test.each(ADDRESSES)('“%s” is read and written', (address, route) => {
  expect(parseRoute(address)).toEqual(route);
  expect(print(route)).toBe(address);
});

test.each([
  ['?course#m=1.a', '#m=1.a'],
  ['?bank#m=1.a', '?bench#m=1.a'],
  ['?rule=vote&scene=elect&step=2#s=1.a', '?step=2#s=1.a'],
  ['?scene=elect#a=1.a', '#a=1.a'],
  ['?challenge=two-leaders', '?scene=two-leaders'],
  ['?present=1', '?present'],
  ['?present=0', ''],
  ['?traffic#m=1.a', '?bench#m=1.a'],
  ['?bench=keys&replica=s4-r1&tools', '?bench=keys'],
  ['?scene=elect&step=12&question=0&say=+', '?scene=elect&step=12'],
  ['?bench&what-if=raft/vote-log@2000000', '?bench&what-if=raft%2Fvote-log%402000000'],
  ['?bench=nothing&why=4&what-if=x&trace=9', '?bench'],
  ['?bench&at=-1&region=2&select=&step=2&picture=x#m=1.a', '?bench#m=1.a'],
  ['?bench&select=node-s1&crash=x', '?bench'],
  ['?course&trace=op-4', '?course'],
  ['?course=leaders&why=op-4&step=2#top', '?course=leaders'],
])('“%s” means “%s”', (address, same) => {
  expect(print(parseRoute(address))).toBe(same);
});

test('the page’s own parameters survive as they were written, and the last route’s do not', () => {
  const search = '?host=one&scene=elect&step=2&playground&lms=a%20b&help=views';
  expect(print({ screen: 'course' }, search)).toBe('?course&host=one&playground&lms=a%20b');
});

test('printing and parsing the route of any address gives the same route', async () => {
  const pairs = ADDRESSES.flatMap(([address]) => address.replace(/#.*/, '').split(/[?&]/));
  const name = fc.constantFrom(...pairs.map((pair) => pair.replace(/=.*/, '')));
  const odd = fc.tuple(name, fc.string()).map(([key, text]) => `${key}=${text}`);
  const query = fc.array(fc.oneof(fc.constantFrom(...pairs), odd), { maxLength: 4 });
  const link = fc.constantFrom('', '', '#m=a', '#s=a', '#x=a', '#e=a', '#a=a', '#w=a', '#top');
  await fc.assert(
    fc.property(query, link, (parts, hash) => {
      const route = parseRoute(`?${parts.join('&')}${hash}`);
      expect(parseRoute(print(route))).toEqual(route);
    }),
    { seed: 1, numRuns: 400 },
  );
});

test('a + is a plus sign in a value whose spaces are typed', () => {
  expect(parseRoute('?scene=elect&say=Is%201+1%20two?')).toHaveProperty('place.say', 'Is 1+1 two?');
  expect(parseRoute('?rule=vote&answer=term+1%20>%202')).toHaveProperty('answer', 'term+1 > 2');
});

test('a typed schedule is written back as it was typed', () => {
  const address = '?schedule=r1(x)+w1(x=x+10)&mode=none&present';
  expect(print(parseRoute(address))).toBe(address);
});
