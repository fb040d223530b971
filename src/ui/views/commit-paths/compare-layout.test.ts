// Lanes and boxes, over what the engine has measured.

import { beforeAll, expect, test } from 'vitest';
import { compareTransfer, type ComparedWay } from '../../../lab/compare/compare.ts';
import { settingsFrom } from '../../../tikv/config.ts';
import { endOf, layoutWay, type Scale, type WayLayout } from './compare-layout.ts';
import { readerWords, wordsFor } from './compare-words.ts';

const MOVE = { amount: 30, from: 'ann', to: 'bob' } as const;
let lived: readonly ComparedWay[];
let died: readonly ComparedWay[];

async function play(kill: boolean): Promise<readonly ComparedWay[]> {
  const comparison = await compareTransfer(settingsFrom({}), { ...MOVE, kill });
  if (typeof comparison === 'string') throw new Error(comparison);
  return comparison.ways;
}

beforeAll(async () => {
  lived = await play(false);
  died = await play(true);
});

const scaleOf = (ways: readonly ComparedWay[]): Scale => ({
  left: 60,
  right: 560,
  pitch: 38,
  end: endOf(ways),
});
const layouts = (ways: readonly ComparedWay[]): WayLayout[] =>
  ways.map((way) => layoutWay(way, scaleOf(ways)));

test('each round trip is a box that says what it does; what follows the answer is apart', () => {
  const says = layouts(lived).map(({ boxes }) =>
    boxes.map(({ n, word, after }) => `${n} ${word}${after ? ', after' : ''}`),
  );
  expect(says).toEqual([
    ['1 lock both', '2 timestamp', '3 commit ann', '4 commit bob, after'],
    ['1 timestamp', '2 lock both', '3 commit both, after'],
    ['1 timestamp', '2 write both'],
  ]);
});

test('boxes are on one scale, and follow each other without touching', () => {
  for (const ways of [lived, died])
    for (const { boxes, lanes, client } of layouts(ways)) {
      for (const [i, { x, width }] of boxes.entries()) {
        expect(width).toBeGreaterThan(20);
        expect(x + width).toBeLessThanOrEqual(560);
        expect(x + width).toBeLessThan(boxes[i + 1]?.x ?? Infinity);
      }
      expect(lanes.every(({ y }) => y > client + 20)).toBe(true);
    }
});

test('one phase has one lane for both keys; a dead client hears no answer', () => {
  expect(layouts(lived).map(({ lanes }) => lanes.map(({ name }) => name))).toEqual([
    ['ann', 'bob'],
    ['ann', 'bob'],
    ['both'],
  ]);
  const last = layouts(died)[1]?.boxes.at(-1);
  expect(last?.arrows.map(({ what, y2, y1 }) => [what, y2 > y1])).toEqual([
    ['lock', true],
    ['lock', true],
  ]);
});

test('the words beside them: whom a reader asks, and what it found', () => {
  expect(lived.map((way) => wordsFor(way).asked)).toEqual([['ann'], ['ann', 'bob'], []]);
  expect(lived.map(readerWords)).toEqual([null, null, null]);
  for (const way of died) expect(readerWords(way)?.found).toBe('It found ann = 70 and bob = 130.');
});
