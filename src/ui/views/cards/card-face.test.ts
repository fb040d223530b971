// A card of any size accounts for every key, and a sentence of any length stays in its box.

import { expect, test } from 'vitest';
import { within } from '../../drawing/geometry.ts';
import { textWidth } from '../../../language/text-width.ts';
import { cardFace, shortKey } from './card-face.ts';
import type { LearnCard } from './card-model.ts';
import { fitWords } from './middle-words.ts';

const cardWith = (keys: readonly string[], more: Partial<LearnCard> = {}): LearnCard => ({
  node: 's1',
  name: 'S1',
  look: 'follower',
  word: 'follower',
  paused: false,
  writes: keys.map((key, age) => ({ key, value: '100', has: 'yes', age })),
  otherKeys: 0,
  dial: null,
  ariaLabel: '',
  ...more,
});

const SHORT = ['a', 'ann', 'bob', 'joe'];
const LONG = ['key00073', 'key00074', 'key00075', 'key00076'];
const BUSY: Partial<LearnCard> = {
  word: 'pre-candidate, paused',
  otherKeys: 1234,
  dial: { kind: 'asks', from: 0, to: 2_000_000 },
  remark: { text: 'low on space', isFault: true },
  details: ['term 10 · log to 1,200 · commit 1,200', 'term 10'],
};

test.each([
  ['three keys', cardWith(SHORT.slice(1)), 12],
  ['long keys', cardWith(LONG, { otherKeys: 72 }), 12],
  ['a crowded head', cardWith(SHORT, BUSY), 12],
  ['a dense card', cardWith(LONG, { ...BUSY, isDense: true }), 12],
  ['the type of a wall', cardWith(SHORT), 15],
] as const)('each key is drawn or counted at every size: %s', (_, card, least) => {
  const wrong: string[] = [];
  for (const width of [84, 96, 112, 130, 150, 174, 200, 240, 260, 344])
    for (const height of [40, 56, 68, 76, 84, 98, 106, 124, 150]) {
      const { tiles, hiddenKeys, count } = cardFace(card, { width, height }, least);
      const isWhole = tiles.length + hiddenKeys === card.writes.length + (card.otherKeys ?? 0);
      const counted = Number(count?.text.replaceAll(/\D/g, '') ?? 0);
      const hasNewest = tiles.length === 0 || tiles.some(({ write }) => write.age === 0);
      const isInside = tiles.every(({ place }) => within(place, { x: 0, y: 0, width, height }));
      if (!isWhole || counted !== hiddenKeys || !hasNewest || !isInside)
        wrong.push(`${width} × ${height}`);
    }
  expect(wrong).toEqual([]);
});

test('the cards of the desk and of a phone show four keys, and say how many more there are', () => {
  const card = cardWith(SHORT, { otherKeys: 12 });
  const desk = cardFace(card, { width: 344, height: 150 });
  expect(desk.count).toMatchObject({ text: '12 more keys', y: desk.firstLine });
  expect(desk.tiles).toHaveLength(4);
  expect(cardFace(card, { width: 173, height: 98 }).tiles).toHaveLength(4);
  expect(cardFace({ ...card, isDense: true }, { width: 308, height: 106 }).tiles).toHaveLength(4);
});

test('a long key keeps its beginning and its end', () => {
  expect([8, 6, 5].map((letters) => shortKey('key00076', letters))).toEqual([
    'key00076',
    'ke…076',
    'k…076',
  ]);
});

test('a sentence is whole or absent, stays in its box, and leaves no number alone on a line', () => {
  const sentence = 'It takes each write and copies it to the others in Region 1.';
  const said = { title: 'Nobody can read or write', sentences: [sentence], keepsLast: false };
  for (let width = 140; width <= 340; width += 10)
    for (const height of [24, 48, 70, 96]) {
      const lines = fitWords(said, { width, height }, 24);
      const body = lines.filter(({ isHead }) => !isHead).map(({ text }) => text);
      expect(['', sentence]).toContain(body.join(' ').replaceAll('\u00a0', ' '));
      expect(body).not.toContain('1.');
      const sticksOut = lines.some(
        ({ text, size, y, isHead }) => textWidth(text, size, isHead) > width || y > height,
      );
      expect(sticksOut, `${width} × ${height}`).toBe(false);
    }
});
