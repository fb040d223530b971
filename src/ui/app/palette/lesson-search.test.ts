// Tests that the palette's search finds the right lesson first.

import { expect, test } from 'vitest';
import { ITEMS } from '../../../lessons/road.ts';
import { SCENE_FILE } from '../../../scenes/scene-reader.ts';
import { readData } from '../../../scenes/file-format.ts';
import { TextIndex } from '../search/text-search.ts';
import { builtInLessons, customLessons } from './lesson-search.ts';

const lessons = builtInLessons();
const index = new TextIndex(lessons);
const found = (query: string): string[] => index.search(query).map(({ item }) => item.id);

test.each([
  ['pessimistic', 'txn-lock-first'],
  ['majority of four', 'four-stores'],
  ['majority of 4', 'four-stores'],
  ['even', 'four-stores'],
  ['odd', 'four-stores'],
  ['deadlock', 'txn-deadlock'],
  ['far apart', 'distance'],
  ['find the lesson on deadlocks', 'txn-deadlock'],
  ['dedlock', 'txn-deadlock'],
  ['deadl', 'txn-deadlock'],
  ['lease', 'lease'],
  ['Leases', 'lease'],
  ['kill', 'lose-the-leader'],
  ['killing', 'lose-the-leader'],
  ['election', 'elect'],
  ['raft', 'elect'],
  ['split brain', 'partition'],
  ['split vote', 'split-vote'],
  ['prevote', 'pre-vote'],
  ['pre-vote', 'pre-vote'],
  ['Figure 8', 'figure-8'],
  ['fsync', 'power-cut'],
  ['what survives a power cut', 'power-cut'],
  ['2PC', 'txn-two-keys'],
  ['two-phase commit', 'txn-two-keys'],
  ['percolator', 'txn-two-keys'],
  ['mvcc', 'versions-seek'],
  ['garbage collection', 'txn-timestamps'],
  ['write skew', 'txn-skew'],
  ['optimistic', 'txn-same-key'],
  ['lost update', 'txn-same-key'],
  ['async commit', 'txn-async'],
  ['hotspot', 'hot-region'],
  ['merge', 'merge'],
  ['snapshot', 'away-for-long'],
  ['follower reads', 'follower-read'],
  ['stale read', 'read-nearby'],
  ['safe-ts', 'read-nearby'],
  ['resolved-ts', 'read-nearby'],
  ['unsafe recovery', 'lost-majority'],
  ['rolling upgrade', 'rolling-restart'],
  ['disk full', 'full-disk'],
  ['grave', 'story-voter'],
  ['log matching', 'fit'],
  ['stop 2', 'lose-the-leader'],
  ['stop 13', 'versions-seek'],
  ['only dead or cut off', 'two-stores'],
])('%s finds %s first', (query, id) => {
  expect(found(query).slice(0, 1)).toEqual([id]);
});

test('every item of the road is found first by its title', () => {
  expect(lessons.map(({ id }) => id)).toEqual(ITEMS.map(({ id }) => id));
  const missed = lessons.filter(({ id, title }) => found(title)[0] !== id);
  expect(missed.map(({ title }) => title)).toEqual([]);
});

test('a word in a title ranks above the same word in a text', () => {
  const fits = index.search('leader').map(({ fit }) => fit);
  expect(fits.lastIndexOf('title')).toBeLessThan(fits.indexOf('text'));
  expect(found('kill').slice(0, 2)).toContain('keep-the-promise');
});

test('expressions and bindings are not words of a lesson', () => {
  for (const query of ['electionTimeout', 'xylophone', '{{', '']) expect(found(query)).toEqual([]);
});

test('a custom lesson is found by a word in one of its answers', () => {
  const options = [
    { id: 'a', text: 'Yes', why: 'A zebra ate it.' },
    { id: 'b', text: 'No' },
  ];
  const ask = { question: 'Is it lost?', options, answer: "true ? 'b' : 'a'", rule: 'Nothing is.' };
  const read = readData(SCENE_FILE, {
    format: 'loom/1',
    id: 'mine',
    title: 'Mine',
    seed: 1,
    cluster: { stores: 3 },
    script: [
      { id: 'first', until: '1s', say: 'Look.' },
      { id: 'one', ask, until: '1s', say: 'It is not.' },
    ],
  });
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const own = new TextIndex(customLessons([read.scene], []));
  expect(own.search('zebras')).toMatchObject([{ item: { id: 'mine', label: 'Your lesson' } }]);
});
