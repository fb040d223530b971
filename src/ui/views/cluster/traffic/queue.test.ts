// Tests where the count of waiting requests is placed relative to their pile of dots.

import { afterEach, expect, test } from 'vitest';
import { catalogOf, languageOf } from '../../../../language/catalog.ts';
import { ENGLISH, setLanguage } from '../../../../language/translate.ts';
import { CHINESE } from '../../../../testing/fixtures/chinese.ts';
import { isCountBeside } from './queue.tsx';

afterEach(() => setLanguage(ENGLISH));

test('a count is placed beside its pile only if its text fits there in the current language', () => {
  const isBeside = (width: number): boolean =>
    isCountBeside(true, { x: 0, y: 0, width, height: 24 });
  expect(isBeside(120)).toBe(true);
  setLanguage(languageOf(catalogOf(CHINESE)));
  expect([isBeside(130), isBeside(260)]).toEqual([false, true]);
});
