// A talk can be read from the last row: everything that lessons say fits on the wall in type of at least 26 of 720.

import { expect, test } from 'vitest';
import { sayText } from '../../../scenes/scene-words.ts';
import { SCENES } from '../../../lessons/catalogue.ts';
import { overlaps, within } from '../../drawing/geometry.ts';
import { inLanguage, type Text } from '../../../language/authored.ts';
import { familyOf, isFigure } from '../../../projections/views/names.ts';
import {
  arrangeFigure,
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
const text = (words: Text): string =>
  sayText(inLanguage(words).replaceAll(/\{\{.*?\}\}/g, '12'), {});

test.each(SCENES.map((scene) => [scene.id, scene] as const))('%s can be read', (_, scene) => {
  const joins = scene.script.some((step) => step.do?.some((line) => line.startsWith('join')));
  const stores = names(scene.cluster.stores + Number(joins));
  const tooLong = (saying: Saying, step: number): Saying[] => {
    const picture = scene.script[step]?.picture ?? scene.picture ?? null;
    const arrange = isFigure(picture)
      ? arrangeFigure
      : familyOf(picture) === 'keys'
        ? arrangeKeys
        : arrangePresent;
    return SCREENS.every((screen) => fitted(saying, arrange(screen, stores).words).fits)
      ? []
      : [saying];
  };
  const found = scene.script.flatMap(({ title, say, ask }, i) => {
    const head = title === undefined ? null : text(title);
    const replies = [
      say,
      ...(ask?.options.flatMap(({ why }) => (why === undefined ? [] : [why])) ?? []),
    ];
    const said = replies.flatMap((reply) => tooLong({ head, lines: [text(reply)] }, i));
    if (ask === undefined) return said;
    const options = ask.options.map((option) => ({ ...option, text: text(option.text) }));
    const question = {
      head: text(ask.question),
      lines: optionLines({ options: options as never }),
    };
    // A question opens beside the picture of the step before, and stays while its own step plays.
    return [...said, ...tooLong(question, i - 1), ...tooLong(question, i)];
  });
  expect(found).toEqual([]);
  expect(SMALLEST_TYPE).toBe(26);
});
