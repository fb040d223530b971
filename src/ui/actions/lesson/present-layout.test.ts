// Checks that a presentation is readable from the back row: all lesson text must fit on a slide 720 units high, at a font
// size of at least 26.

import { expect, test } from 'vitest';
import { renderSceneText } from '../../../scenes/scene-words.ts';
import { SCENES } from '../../../lessons/catalogue.ts';
import { inLanguage, type LocalizedText } from '../../../language/authored.ts';
import {
  isFigure,
  resolveView,
  replacesCluster,
} from '../../../projections/pictures/views/names.ts';
import {
  arrangeFigure,
  arrangeKeys,
  arrangeTable,
  CLUSTER_WORDS,
  fitFonts,
  MIN_FONT_SIZE,
  type SlideText,
} from './present-layout.ts';
import { optionLines } from './slide-text.ts';

const SCREENS = [
  { width: 1280, height: 600 },
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
];

/** Replace each placeholder with a value of typical length. */
const text = (words: LocalizedText): string =>
  renderSceneText(inLanguage(words).replaceAll(/\{\{.*?\}\}/g, '12'), {});

test.each(SCENES.map((scene) => [scene.id, scene] as const))(
  'the text of %s fits on a slide',
  (_, scene) => {
    const tooLong = (slideText: SlideText, step: number): SlideText[] => {
      const picture = scene.script[step]?.picture ?? scene.picture ?? null;
      const arrangeBeside = isFigure(picture) ? arrangeFigure : arrangeKeys;
      const arrange = resolveView(picture).view === 'steps' ? arrangeTable : arrangeBeside;
      const fits = SCREENS.every((screen) =>
        replacesCluster(resolveView(picture).view)
          ? fitFonts(slideText, arrange(screen).words).fits
          : fitFonts(slideText, CLUSTER_WORDS).fits,
      );
      return fits ? [] : [slideText];
    };
    const found = scene.script.flatMap(({ title, say, ask }, i) => {
      const head = title === undefined ? null : text(title);
      const replies = [
        say,
        ...(ask?.options.flatMap(({ why }) => (why === undefined ? [] : [why])) ?? []),
      ];
      const longReplies = replies.flatMap((reply) => tooLong({ head, lines: [text(reply!)] }, i));
      if (ask === undefined) return longReplies;
      const options = ask.options.map((option) => ({ ...option, text: text(option.text) }));
      const question = {
        head: text(ask.question),
        lines: optionLines({ options: options as never }),
      };
      // A question opens beside the previous step's picture and stays beside its own, so it must fit next to both.
      return [...longReplies, ...tooLong(question, i - 1), ...tooLong(question, i)];
    });
    expect(found).toEqual([]);
    expect(MIN_FONT_SIZE).toBe(26);
  },
);
