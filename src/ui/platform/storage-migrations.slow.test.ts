// Tests that what earlier releases left in localStorage is read in today's shape, and that reading changes nothing.

import { afterAll, expect, test, vi } from 'vitest';
import { pageGlobals } from '../../testing/harness/fakes/page-globals.ts';

type Stored = Readonly<Record<string, unknown>>;

const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(value);

/** Opens a browser that holds these items, by key without its prefix. */
async function browserWith(items: Stored) {
  const stored = Object.entries(items).map(([key, value]) => [`loom.${key}`, textOf(value)]);
  for (const [name, value] of Object.entries(pageGlobals(Object.fromEntries(stored))))
    vi.stubGlobal(name, value);
  return import('./web-storage.ts');
}

afterAll(() => vi.unstubAllGlobals());

const CASES: [what: string, stored: Stored, key: string, read: object][] = [
  ['a plain theme', { theme: 'dark' }, 'look', { theme: 'dark' }],
  ['a plain theme beside a damaged one', { theme: 'dark', look: '{' }, 'look', { theme: 'dark' }],
  ['a newer theme', { theme: 'dark', look: { theme: 'light' } }, 'look', { theme: 'light' }],
  ['shared lines', { console: { a: ['x'], b: ['y'] } }, 'console.b', { lines: ['y'] }],
  [
    'newer lines',
    { console: { a: ['x'] }, 'console.a': { lines: [], at: 1 } },
    'console.a',
    { lines: [], at: 1 },
  ],
  [
    'layouts with drawer parts and a PD panel',
    { panels: { ring: { side: 'pd', drawer: ['logs'] }, map: { drawer: ['links'] }, later: 7 } },
    'panels',
    {
      ring: { side: 'pd', drawer: ['logs'], selects: 'pd1', isDrawerOpen: false },
      map: { drawer: ['links'], isDrawerOpen: true },
      later: 7,
    },
  ],
  [
    'a gradebook with lists of pairs',
    {
      gradebook: {
        assignment: 'week',
        roster: 'Ann',
        nameColumns: [0],
        hasHeader: false,
        gradeHeadings: [['week', 'Lab 1']],
        decisions: [['annie', 'Ann'], 'damaged'],
      },
    },
    'gradebook',
    {
      assignment: 'week',
      roster: { text: 'Ann', nameColumns: [0], hasHeader: false },
      'heading:week': 'Lab 1',
      'decision:annie': 'Ann',
    },
  ],
];

test.each(CASES)(
  'reading %s writes nothing, and gives a result that needs no migration',
  async (_, stored, key, read) => {
    const { readLocal, writeLocal } = await browserWith(stored);
    const before = Object.entries(localStorage);
    expect(readLocal('localStorage', key)).toEqual(read);
    expect(Object.entries(localStorage)).toEqual(before);
    writeLocal('localStorage', key, read);
    expect(readLocal('localStorage', key)).toEqual(read);
  },
);

test.each(['look', 'console.a', 'console.constructor', 'panels', 'gradebook'])(
  '%s stays absent or unreadable if no migration knows it',
  async (key) => {
    const { readText } = await browserWith({ console: { b: ['x'] } });
    expect(readText('localStorage', key)).toBeNull();
    for (const text of ['{"cut', '[1]', 'null', '']) {
      localStorage.setItem(`loom.${key}`, text);
      expect(readText('localStorage', key)).toBe(text);
    }
  },
);

test('what a tab of an earlier release writes later is migrated too', async () => {
  const { readLocal } = await browserWith({ gradebook: { roster: 'Ann' } });
  expect(readLocal('localStorage', 'gradebook')).toEqual({ roster: { text: 'Ann' } });
  localStorage.setItem('loom.gradebook', textOf({ roster: 'Ann\nBen' }));
  expect(readLocal('localStorage', 'gradebook')).toEqual({ roster: { text: 'Ann\nBen' } });
});

test('the last schedule is listed after the others, under the key that removes it', async () => {
  const { itemsOf } = await browserWith({ 'last-schedule': 'old', 'schedule.1': 'new' });
  expect(itemsOf('schedule')).toEqual([
    { key: 'schedule.1', text: 'new' },
    { key: 'last-schedule', text: 'old' },
  ]);
});
