// Tests searching the palette and Help with the real Chinese translation.

import { beforeEach, expect, test } from 'vitest';
import { catalogOf, languageOf } from '../../../language/catalog.ts';
import { inEnglish, setLanguage } from '../../../language/translate.ts';
import { labOf } from '../../../testing/harness/drivers/lab-of.ts';
import { allPages, groups, isOnlyInEnglish } from '../help/pages.ts';
import { searchManual } from '../help/search.ts';
import { builtInLessons } from '../palette/lesson-search.ts';
import { listingFor, type Listing } from '../palette/rows.ts';
import { TextIndex } from './text-search.ts';
import { CHINESE } from '../../../testing/fixtures/chinese.ts';

const { world } = await labOf();
const chinese = languageOf(catalogOf(CHINESE));
setLanguage(chinese);
beforeEach(() => setLanguage(chinese));

const lessons = builtInLessons();
const index = new TextIndex(lessons);
const HAN = /\p{sc=Han}/u;

const listing = (text: string, isSearch: boolean): Listing =>
  listingFor({
    text,
    cursor: text.length,
    isSearch,
    world,
    actions: [],
    selected: [],
    library: { lessons, searchLessons: (query) => index.search(query), searchManual },
    unfolded: [],
  });

const leadFor = (text: string, isSearch: boolean): string | null =>
  listing(text, isSearch).defaultRowId;

test.each([
  ['死锁时哪个事务会被拒绝', 'txn-deadlock'],
  ['Stale Read', 'read-nearby'],
  ['过期读', 'read-nearby'],
  ['陈旧读', 'read-nearby'],
  ['安全时间戳', 'read-nearby'],
  ['旧任期', 'figure-8'],
  ['Follower 离得越远，写入越慢吗', 'distance'],
])('the question %s finds %s first', (query, id) => {
  expect(index.search(query).map(({ item }) => item.id)[0]).toBe(id);
});

test.each([true, false])('a question with a number is not taken for a command', (isSearch) => {
  expect(leadFor('任期为什么不是从 1 开始', isSearch)).toMatch(/^(?:lesson|story):/);
  expect(leadFor('put 名字 1', isSearch)).toBe('line');
  expect(leadFor('kil s1', isSearch)).toBe('line');
});

test('the glossary is Chinese, under the English anchors', () => {
  const glossary = () => allPages().filter(({ name }) => name === 'glossary.md');
  const sections = () => glossary().flatMap((page) => page.sections);
  const anchors = () => sections().map(({ anchor }) => anchor);
  expect(anchors()).toEqual(inEnglish(anchors));
  expect(sections().filter(({ level, text }) => level > 1 && !HAN.test(text))).toEqual([]);
  expect(glossary().map(isOnlyInEnglish)).toEqual([false]);
});

test.each(['安全点', 'safe point', '什么是安全点'])('%s finds the Chinese definition', (query) => {
  expect(searchManual(query)[0]?.item).toMatchObject({
    place: 'glossary.md#safe-point',
    title: '安全点（Safe point）',
    text: expect.stringMatching(HAN),
  });
});

test('the contents are Chinese, and an English page is found by its title there', () => {
  const shown = groups().flatMap(({ title, pages }) => [title, ...pages.map((page) => page.title)]);
  expect(shown.filter((title) => title !== '' && !HAN.test(title))).toEqual(['Playground']);
  expect(searchManual('文件格式')[0]?.item.page).toBe('file-formats.md');
});

test.each(['租约', '什么是租约', 'lease'])(
  'in the course, %s lists its definition first',
  (query) => {
    const { sections, defaultRowId } = listing(query, true);
    expect([sections[0]?.rows[0]?.id, defaultRowId]).toEqual([
      'glossary.md#lease',
      'glossary.md#lease',
    ]);
  },
);

test('an English page of the manual is listed under its Chinese title', () => {
  const found = searchManual('实验').map(({ item }) => item);
  expect(found.find(({ place }) => place.startsWith('experiments.md'))?.title).toBe(
    '实验与故障风暴',
  );
});
