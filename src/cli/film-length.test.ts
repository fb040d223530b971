// Tests how `--length` is read, and how it is shared between a film's holds and its played time.

import { expect, test } from 'vitest';
import { readLength, stretchTo, type FilmTimes } from './film-length.ts';

/** A film whose played time does not scale exactly, as in a real one. */
const timesAt = (play: number): FilmTimes => ({
  held: 15_000,
  played: 9000 * play + 700,
  fixed: 900,
});

const stretchFor = (seconds: number) => stretchTo(seconds * 1000, async (play) => timesAt(play));

test('a length is given in seconds or minutes', () => {
  expect(['60s', '1m30s', '90', '2m', '7.5s'].map(readLength)).toEqual([
    60_000, 90_000, 90_000, 120_000, 7500,
  ]);
  for (const value of ['', '0', '-5', '500ms', '1:30', 'soon', '61m'])
    expect(() => readLength(value), value).toThrow('such as 60s');
});

test.for([16, 20, 26, 60, 600])('a film is fitted to %d s', async (seconds) => {
  const { holds, play } = await stretchFor(seconds);
  const { held, played, fixed } = timesAt(play);
  expect(held * holds + played + fixed).toBeCloseTo(seconds * 1000);
  expect(holds).toBeGreaterThanOrEqual(0.7);
});

test('a longer film spends more of the extra time on its action than on its captions', async () => {
  const { holds, play } = await stretchFor(60);
  expect(play).toBeGreaterThan(2 * holds);
});

test('a length that is too short is refused with the shortest one that works', async () => {
  await expect(stretchFor(15)).rejects.toThrow('Use --length 16s or more');
});

test('a film without holds rests at its end', async () => {
  const stretch = await stretchTo(60_000, async (play) => ({
    held: 0,
    played: 1000 * play,
    fixed: 0,
  }));
  expect(stretch).toEqual({ holds: 1, play: 6, tail: 54_000 });
});
