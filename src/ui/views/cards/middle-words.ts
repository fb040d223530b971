// How a head and its sentences fit into a box: in smaller type, in more lines, or without some of the sentences. No sentence
// is ever cut short.

import { paragraph, t } from '../../../language/translate.ts';
import { textWidth, wrapped } from '../../../language/text-width.ts';
import type { Size } from '../../components/use-size.ts';
import { unbroken } from '../../drawing/words.ts';

export interface Said {
  readonly title: string;
  readonly sentences: readonly string[];
  /** If there is room for only one sentence, it is the last one and not the first. */
  readonly keepsLast: boolean;
}

export interface WordLine {
  readonly text: string;
  readonly size: number;
  /** Its baseline, from the top of the box. */
  readonly y: number;
  readonly isHead: boolean;
}

const SMALLEST_HEAD = 15;
const SMALLEST_LINE = 13;

/** Lines of about equal length, in which a number stays with the word before it. */
function balanced(text: string, size: number, room: number): string[] {
  const glued = unbroken(text);
  const lines = wrapped(glued, size, room);
  let best = lines;
  for (let narrower = room - 8; lines.length > 1 && narrower > room / 2; narrower -= 8) {
    const tried = wrapped(glued, size, narrower);
    if (tried.length > lines.length) break;
    best = tried;
  }
  return best;
}

const mainSentence = ({ sentences, keepsLast }: Said): readonly string[] =>
  keepsLast ? sentences.slice(-1) : sentences.slice(0, 1);

/** The same words as one line below a lesson's picture. */
export const verdictOf = (said: Said): string =>
  paragraph([t('{headline}.', { headline: said.title }), ...mainSentence(said)]);

/** `largest` is the size of the head where there is room. */
export function fitWords(said: Said, { width, height }: Size, largest: number): WordLine[] {
  const { title, sentences } = said;
  const fitting = Math.floor(width / textWidth(title, 1, true));
  const headSize = Math.max(SMALLEST_HEAD, Math.min(largest, fitting, height < 60 ? 19 : largest));
  const heads = balanced(title, headSize * 1.04, width);
  const usual = largest >= 24 ? 16 : largest >= 21 ? 14 : SMALLEST_LINE;
  for (const kept of [sentences, mainSentence(said), []])
    for (let size = usual; size >= SMALLEST_LINE; size--) {
      const lines = kept.flatMap((sentence) => balanced(sentence, size, width));
      const headHeight = heads.length * headSize * 1.2;
      const pitch = Math.round(size * 1.42);
      const needed = headHeight + (lines.length === 0 ? 0 : 3 + lines.length * pitch);
      if (needed > height || lines.some((line) => textWidth(line, size) > width)) continue;
      const top = (height - needed) / 2;
      return [
        ...heads.map((text, i) => ({
          text,
          size: headSize,
          y: top + (i * 1.2 + 0.95) * headSize,
          isHead: true,
        })),
        ...lines.map((text, i) => ({
          text,
          size,
          y: top + headHeight + 3 + (i + 0.76) * pitch,
          isHead: false,
        })),
      ];
    }
  return [];
}
