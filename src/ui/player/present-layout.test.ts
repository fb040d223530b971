// A talk can be read from the last row: everything that lessons say fits on the wall in type of at least 26 of 720.

import { expect, test } from 'vitest';
import { inLanguage, isKeyPicture, type Text } from '../../scenes/scene-format.ts';
import { SCENES } from '../../lessons/catalogue.ts';
import { overlaps, within } from '../kit/geometry.ts';
import type { Size } from '../kit/use-size.ts';
import {
  arrangeKeys,
  arrangePresent,
  CARD_SCALE,
  fitted,
  SMALLEST_TYPE,
  type Saying,
} from './present-layout.ts';
import { optionLines } from './sayings.ts';

const SCREENS = [
  { width: 1280, height: 600 },
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
];

const names = (count: number) => Array.from({ length: count }, (_, i) => `s${i + 1}`);

test.each([1, 2, 3, 4, 5, 6, 7])('%i stores stand apart, on every screen', (count) => {
  for (const screen of SCREENS) {
    const { unit, words, picture } = arrangePresent(screen, names(count));
    const boxes = picture.stores.map(({ box }) => box);
    const whole = { x: 0, y: 0, width: picture.width, height: picture.height };
    const said = {
      x: words.x / CARD_SCALE,
      y: words.y / CARD_SCALE,
      width: words.width / CARD_SCALE,
      height: words.height / CARD_SCALE,
    };
    expect(picture.height * CARD_SCALE * unit).toBeCloseTo(screen.height);
    for (const [i, box] of [said, ...boxes].entries()) {
      expect(within(box, whole)).toBe(true);
      for (const other of boxes.slice(i)) expect(overlaps(box, other)).toBe(false);
    }
  }
});

/** A bound value is as long as most are. */
const text = (words: Text): string => inLanguage(words).replaceAll(/\{\{.*?\}\}/g, '12');

test.each(SCENES.map((scene) => [scene.id, scene] as const))('%s can be read', (_, scene) => {
  const joins = scene.script.some((step) => step.do?.some((line) => line.startsWith('join')));
  const sayings = scene.script.flatMap((step): Saying[] => {
    const head = step.title === undefined ? null : text(step.title);
    const ask = step.ask;
    if (ask === undefined) return [{ head, lines: [text(step.say)] }];
    const options = ask.options.map((option) => ({ ...option, text: text(option.text) }));
    return [
      { head: text(ask.question), lines: optionLines({ options: options as never }) },
      ...[step.say, ...ask.options.flatMap(({ why }) => why ?? [])].map((said) => ({
        head,
        lines: [text(said)],
      })),
    ];
  });
  const stores = names(scene.cluster.stores + Number(joins));
  const wordsOn = (screen: Size) =>
    (isKeyPicture(scene.picture) ? arrangeKeys(screen) : arrangePresent(screen, stores)).words;
  const tooLong = SCREENS.flatMap((screen) =>
    sayings.filter((saying) => !fitted(saying, wordsOn(screen)).fits),
  );
  expect(tooLong).toEqual([]);
  expect(SMALLEST_TYPE).toBe(26);
});
