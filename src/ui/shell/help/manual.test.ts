import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPage } from './markdown.ts';
import { allPages, groups } from './pages.ts';

const html = (text: string) => readPage('here.md', text).html();

test('Help has every page of the manual once, in the order of its table', () => {
  const files = readdirSync(`${import.meta.dirname}/../../../manual`);
  const names = allPages().map(({ name }) => name);
  expect(names.toSorted()).toEqual(files.filter((name) => name.endsWith('.md')).toSorted());
  expect(names.slice(0, 3)).toEqual(['README.md', 'getting-started.md', 'course.md']);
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
