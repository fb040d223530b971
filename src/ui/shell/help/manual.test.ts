import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPage } from './markdown.ts';
import { allPages, groups } from './pages.ts';
import { bestOf, search } from './search.ts';

const html = (text: string) => readPage('here.md', text).html();

test('Help has every page of the manual once, in the order of its table', () => {
  const files = readdirSync(`${import.meta.dirname}/../../../manual`);
  const names = allPages().map(({ name }) => name);
  expect(names.toSorted()).toEqual(files.filter((name) => name.endsWith('.md')).toSorted());
  expect(names.slice(0, 3)).toEqual(['README.md', 'getting-started.md', 'views.md']);
  expect(groups().map(({ title }) => title)).toContain('Reference');
});

test('HTML, images and script links stay text, and markers are hidden', () => {
  const shown = html(
    '<!-- end -->\n\n<b>Bo</b> ![a](a.png) [b](javascript:void(0))\n\n| "x" |\n| - |\n| y |',
  );
  expect(shown).toContain('&lt;b&gt;Bo&lt;/b&gt;');
  expect(shown).toContain('data-column="&quot;x&quot;"');
  expect(shown).not.toMatch(/<img|<a |--/);
});

test('links lead to a page, to a new tab, or name a source file', () => {
  expect(html('[a](#b)')).toContain('data-place="here.md#b"');
  expect(html('[a](views.md#keyboard)')).toContain('data-place="views.md#keyboard"');
  expect(html('[a](https://example.org)')).toContain('target="_blank"');
  expect(html('[a](../sim/event.ts)')).toContain(
    'title="In Loom’s source: src/sim/event.ts">a</span>',
  );
});

test('anchors are those of GitHub', () => {
  const { sections } = readPage('here.md', '# A `b`, c’s\n## raft/voted\n## raft/voted');
  expect(sections.map(({ anchor }) => anchor)).toEqual(['a-b-cs', 'raftvoted', 'raftvoted-1']);
});

test.each([
  ['Partition', 'console.md#partition'],
  ['console kill', 'console.md#kill'],
  ['raft/became-leader', 'events.md#raftbecame-leader'],
  ['iframe', 'hosting.md#in-an-iframe'],
  ["don't edit a recording", 'file-formats.md#recordings'],
])('a search for %s finds %s first', (query, place) => {
  expect(search(allPages(), query)[0]?.place).toBe(place);
});

test('a search needs every word, takes signs literally, and marks its matches', () => {
  const pages = [readPage('a.md', '# A\nOne op(1). Two\n## B\nOne')];
  expect(search(pages, 'one OP(1)').map(({ excerpt }) => excerpt)).toEqual([
    ['', 'One', ' ', 'op(1)', '. Two'],
  ]);
  for (const query of ['', '  ', 'ne', '.*', '[', '\\', '李😀'])
    expect(search(pages, query)).toEqual([]);
});

test('the row to show is the first with the most of the query', () => {
  const rows = ['Online', 'hibernate-regions', 'hibernate-regions again'];
  expect(bestOf(rows, 'online hibernate-regions')).toBe(1);
  expect(bestOf(rows, 'lease')).toBe(-1);
});
