// Tests search and glossary links in a language that has no spaces between words.

// @ci
import { expect, test } from 'vitest';
import { setLanguage } from '../../../language/translate.ts';
import { termsIn } from '../../../projections/topics/wording/terms.ts';
import type { Action } from '../../actions/table/action.ts';
import { excerptOf, searchManual } from '../help/search.ts';
import { searchActions } from '../palette/action-search.ts';
import { builtInLessons } from '../palette/lesson-search.ts';
import { TextIndex } from './text-search.ts';

const WORDS: Readonly<Record<string, string>> = {
  'deadlock, lock order, wait-for graph': '死锁，加锁顺序，等待图',
  'leader|leaders': 'Leader',
  'replica|replicas': '副本',
};

const switchToChinese = (): void =>
  setLanguage({ locale: 'zh-Hans', translate: (english) => WORDS[english] });

const index = new TextIndex(
  Object.entries({
    选举: '多数派投票，选出Leader。任期加一。',
    死锁: 'PD 不参与检测，事务互相等待。',
    租约: '在此期间，任何副本都不能当选，也不必举手。多数派已经确认。',
  }).map(([title, text]) => ({ title, text, keywords: '', context: '', weight: 1 })),
);

test.each([
  ['选举', ['选举']],
  ['任期', ['选举']],
  ['锁', ['死锁']],
  ['选举Leader', ['选举']],
  ['ｌｅａｄｅｒ', ['选举']],
  ['什么是死锁？', ['死锁']],
  ['死锁检测', ['死锁']],
  ['多数派确认', ['租约', '选举']],
  ['死锁时哪个事务会被拒绝', ['死锁']],
  ['快照太大时副本怎样追上进度', []],
  ['快照', []],
])('%s finds %j', (query, titles) => {
  expect(index.search(query).map(({ item }) => item.title)).toEqual(titles);
});

test('a lesson is found by the names of its idea in both languages, and a term in the glossary', () => {
  switchToChinese();
  const lessons = new TextIndex(builtInLessons());
  for (const query of ['加锁顺序', 'lock order'])
    expect(lessons.search(query)[0]).toMatchObject({ item: { id: 'txn-deadlock' }, fit: 'name' });
  expect(searchManual('副本')[0]?.item.place).toBe('glossary.md#replica');
});

test('an excerpt marks only the words that were sought, and starts near them', () => {
  const pieces = excerptOf(`${'这里无关紧要，'.repeat(30)}要等多数派确认。`, '多数派');
  expect(pieces.filter((_, i) => i % 2 === 1).join('')).toBe('多数派');
  expect(pieces.join('')).toMatch(/^… (这里无关紧要，){1,7}要等多数派确认。$/);
});

test('only a match on its verb counts as naming an action', () => {
  const action = { id: 'restart', label: '重启所有节点', place: 'cluster' } as Action;
  expect(searchActions([action], '重启')).toMatchObject([{ isNamed: true }]);
  expect(searchActions([action], '节点')).toMatchObject([{ isNamed: false }]);
});

test('terms are linked in mixed text', () => {
  switchToChinese();
  expect(termsIn('三个副本选举Leader。').filter(({ term }) => term !== null)).toEqual([
    { text: '副本', term: 'replica' },
    { text: 'Leader', term: 'leader' },
  ]);
});
