// Tests searching the manual: the order of the results, and their excerpts.
// @ci
import { expect, test } from 'vitest';
import { isAboutSource } from './pages.ts';
import { bestOf, excerptOf, searchManual } from './search.ts';

const places = (query: string): string[] => searchManual(query).map(({ item }) => item.place);

test.each([
  ['Partition', 'console.md#partition'],
  ['console kill', 'console.md#kill'],
  ['kill', 'console.md#kill'],
  ['raft/became-leader', 'events.md#raftbecame-leader'],
  ['iframe', 'hosting.md#in-an-iframe'],
  ["don't edit a recording", 'file-formats.md#recordings'],
  ['leases', 'glossary.md#lease'],
  ['what is a quorum?', 'glossary.md#quorum'],
  ['how many events can a condition search', 'limits.md#what-loom-keeps-in-memory'],
  ['safe point', 'glossary.md#safe-point'],
  ['phantom', 'glossary.md#phantom'],
  ['dirty read', 'glossary.md#dirty-read'],
  ['serializable', 'glossary.md#serializable'],
  ['entries', 'glossary.md#entry'],
  ['deadlok', 'glossary.md#deadlock'],
  ['right-derive-when-split', 'settings.md'],
  ['palette', 'workbench.md#the-palette'],
  ['determinism', 'determinism.md#determinism'],
])('a search for %s finds %s first', (query, place) => {
  expect(places(query)[0]).toContain(place);
});

test.each(['leader', 'timer', 'worker', 'snapshot'])(
  'for %s, the pages about the source code come last',
  (query) => {
    const isSource = searchManual(query)
      .filter(({ fit }) => fit !== 'name')
      .map(({ item }) => isAboutSource(item.page));
    expect(isSource).toContain(true);
    expect(isSource.lastIndexOf(false)).toBeLessThan(isSource.indexOf(true));
  },
);

test('a search must match every word, and punctuation alone finds nothing', () => {
  for (const query of ['', '  ', '.*', '[', '\\', '李😀', 'lease xylophone'])
    expect(places(query), query).toEqual([]);
});

test('an excerpt shows where the words appear together, and marks them', () => {
  expect(excerptOf('One op(7). Two ', 'one OP')).toEqual(['', 'One', ' ', 'op', '(7). Two']);
  const far = `A lease. ${'Nothing. '.repeat(30)}Leases expire. ${'Nothing. '.repeat(30)}`;
  const [before, ...rest] = excerptOf(far, 'lease expires');
  expect([before?.[0], rest[0], rest[2], rest[3]?.at(-1)]).toEqual(['…', 'Leases', 'expire', '…']);
});

test('the best row is the first one that matches the most words of the query', () => {
  const rows = ['Online', 'hibernate-regions', 'hibernate-regions again'];
  expect(bestOf(rows, 'online hibernate-regions')).toBe(1);
  expect(bestOf(rows, 'lease')).toBe(-1);
});
