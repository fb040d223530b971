// Tests how Help lists and renders the manual's Markdown pages and their translations.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPage } from './markdown.ts';
import { currentPlace, movedPlaces } from './moved.ts';
import { allPages, groups } from './pages.ts';
import { titles } from './titles.ts';
import { translatedPages } from './translated-pages.ts';
import { namesIn } from '../../../scripts/listing.mjs';

const html = (text: string) => readPage('here.md', text).html();

test('Help has every page of the manual once, in the order of its table', () => {
  const files = namesIn(`${import.meta.dirname}/../../../manual`);
  const names = allPages().map(({ name }) => name);
  expect(names.toSorted()).toEqual(files.filter((name) => /^[\w-]+\.md$/.test(name)).toSorted());
  expect(names.slice(0, 3)).toEqual(['README.md', 'getting-started.md', 'course.md']);
  expect(groups().map(({ title }) => title)).toContain('Reference');
});

test('the contents name each page by its first heading', () => {
  for (const { title, sections } of allPages()) expect(title).toBe(sections[0]?.heading);
});

test('a translated page reads its English page once, however many links it has', () => {
  const read: string[] = [];
  translatedPages({ 'a.md': '# Un\n## Deux\n[1](#un) [2](#deux) [3](#deux)' }, (name) => {
    read.push(name);
    return readPage(name, '# One\n## Two');
  });
  expect(read).toEqual(['a.md']);
});

test('HTML, unknown images and script links stay text, and markers are hidden', () => {
  const shown = html(
    '<!-- end -->\n\nStep. <!-- retires a --> <!-- retires b -->\n\n<b>Bo</b> ![a](a.png) [b](javascript:void(0))\n\n| "x" |\n| - |\n| y |',
  );
  expect(shown).toContain('&lt;b&gt;Bo&lt;/b&gt;');
  expect(shown).toContain('data-column="&quot;x&quot;"');
  expect(shown).not.toMatch(/<img|<a |--/);
});

test('only the manual’s own pictures show, with their size and description', () => {
  expect(html('![a "b" <c>](pictures/race.webp)')).toMatch(
    /<img .*race\.webp" width="\d{3}" height="\d{3}" alt="a &quot;b&quot; &lt;c&gt;">/,
  );
  for (const source of ['https://example.org/pictures/race.webp', 'data:image/png;base64,AA'])
    expect(html(`![<b>](${source})`)).toBe('<p>&lt;b&gt;</p>\n');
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

test('a section that has moved is gone from its old place, and is at its new one', () => {
  const places = allPages().flatMap(({ name, sections }) => [
    name,
    ...sections.map(({ anchor }) => `${name}#${anchor}`),
  ]);
  const wrong = movedPlaces().filter(([from, to]) => places.includes(from) || !places.includes(to));
  expect(wrong).toEqual([]);
});

test('a link into a page that was joined with another leads to its section, or else to what became of the page', () => {
  const saved = ['histories.md', 'histories.md#undo', 'histories.md#cut-long-ago', 'why.md#undo'];
  expect(saved.map(currentPlace)).toEqual([
    'why.md#histories',
    'why.md#undo',
    'why.md#histories',
    'why.md#undo',
  ]);
});

test('a translated page has the English anchors, and its links lead to them', () => {
  const sources = { 'a.md': '# 甲\n## 乙\n[1](#乙) [2](b.zh.md#丙) [3](c.md#d)', 'b.md': '# 丙' };
  const page = translatedPages(sources, (name) => readPage(name, '# One\n## Two')).get('a.md');
  expect(page?.sections).toMatchObject([{ anchor: 'one' }, { anchor: 'two', heading: '乙' }]);
  expect(page?.links).toEqual(['a.md#two', 'b.md#one', 'c.md#d']);
});

test('a translated page has as many headings as the English one, at the same levels', () => {
  const folder = `${import.meta.dirname}/../../../manual`;
  const levels = (name: string) =>
    readPage(name, readFileSync(`${folder}/${name}`, 'utf8')).sections.map(({ level }) => level);
  for (const name of namesIn(folder).filter((each) => /\.[\w-]+\.md$/.test(each)))
    expect(levels(name), name).toEqual(levels(name.replace(/\..*/, '.md')));
});

test('the titles that can be translated are those of the groups and pages', () => {
  const shown = groups().flatMap(({ title, pages }) => [title, ...pages.map((page) => page.title)]);
  expect(titles().toSorted()).toEqual(shown.filter(Boolean).toSorted());
});
