// Estimates the width of text in the page's fonts, accurately enough to wrap, truncate or choose a wording before
// drawing.

import { clipped, cutsAround } from '../base/printable.ts';
import { unbreakablePieces, WIDE } from './line-breaks.ts';

/** Glyph widths from space to tilde, in hundredths of an em, at weight 500 with tabular figures. */
const ADVANCES = (
  '27 30 49 64 65 99 65 31 39 39 65 65 27 65 27 37 65 65 65 65 65 65 65 65 65 65 27 27 65 65 65 53 ' +
  '98 72 66 73 72 60 59 75 74 27 58 69 57 91 76 77 64 77 65 65 65 74 72 102 70 70 64 39 33 39 48 46 ' +
  '34 57 62 58 62 59 34 62 60 25 25 56 25 89 60 60 62 62 40 54 34 60 57 83 56 58 56 39 35 39 65'
)
  .split(' ')
  .map(Number);

/** The width of a character that is not in the table. */
const DEFAULT_ADVANCE = 70;
const WIDE_ADVANCE = 100;
const CODE_ADVANCE = 60;
/** Widths of punctuation common in diagrams. They apply to Chinese text too, because Inter is first in the font stack. */
const PUNCTUATION_ADVANCES: Readonly<Record<string, number>> = {
  '·': 29,
  '’': 26,
  '…': 88,
  '“': 45,
  '”': 45,
};

type FontKind = 'text' | 'code';

/** Returns a character's width in hundredths of an em, or null if it cannot be measured yet. */
export type Measurer = (char: string, font: FontKind) => number | null;

let measurer: Measurer | null = null;
const measured = { text: new Map<string, number>(), code: new Map<string, number>() };

/** Sets the function that measures characters missing from the table. Without one, they are estimated. */
export function measureWith(next: Measurer | null): void {
  measurer = next;
  measured.text.clear();
  measured.code.clear();
}

function advanceBeyondTable(char: string, font: FontKind): number {
  const advance = measured[font].get(char) ?? measurer?.(char, font) ?? null;
  if (advance !== null) {
    measured[font].set(char, advance);
    return advance;
  }
  if (WIDE.test(char)) return WIDE_ADVANCE;
  return font === 'text'
    ? (PUNCTUATION_ADVANCES[char] ?? DEFAULT_ADVANCE)
    : CODE_ADVANCE * char.length;
}

/** Returns the width of `text` in pixels at font size `size`. Bold is a few percent wider. */
export function textWidth(text: string, size: number, bold = false): number {
  let sum = 0;
  for (const char of text) {
    const code = char === '\u00a0' ? 32 : (char.codePointAt(0) ?? 0);
    sum += ADVANCES[code - 32] ?? advanceBeyondTable(char, 'text');
  }
  return (sum / 100) * size * (bold ? 1.04 : 1);
}

/** Wraps text into lines no wider than `maxWidth`, unless a single word is wider. */
export function wrapped(text: string, size: number, maxWidth: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' '))
    for (const [i, piece] of unbreakablePieces(word).entries()) {
      const longer = line === '' || i > 0 ? line + piece : `${line} ${piece}`;
      if (line !== '' && textWidth(longer, size) > maxWidth) {
        lines.push(line);
        line = piece;
      } else line = longer;
    }
  return line === '' ? lines : [...lines, line];
}

/** Estimates text width in the monospaced code font. Non-Latin characters use fallback fonts, so their widths differ. */
export function codeWidth(text: string, size: number): number {
  let letters = 0;
  for (const char of text)
    letters += char <= '\xff' ? 1 : advanceBeyondTable(char, 'code') / CODE_ADVANCE;
  return letters * size * (CODE_ADVANCE / 100);
}

/** Returns the text's length in Latin letters, counting each wide character as two. */
export function lengthInLetters(text: string): number {
  let letters = 0;
  for (const char of text) letters += WIDE.test(char) ? 2 : char.length;
  return letters;
}

/** Returns the `slice` length of the longest prefix or suffix that is no wider than this many Latin letters. */
export function fittingLength(text: string, letters: number, side: 'start' | 'end'): number {
  let kept = Math.max(0, Math.min(text.length, letters));
  const part = (): string => (side === 'start' ? text.slice(0, kept) : text.slice(-kept));
  while (kept > 1 && lengthInLetters(part()) > letters) kept--;
  return kept;
}

/** Truncates the text with an ellipsis if it is wider than `most` Latin letters. */
export function clippedToLetters(text: string, most: number): string {
  if (!WIDE.test(text)) return clipped(text, most);
  if (lengthInLetters(text) <= most) return text;
  return `${text.slice(0, cutsAround(text, fittingLength(text, most - 1, 'start')).before)}…`;
}

/** Truncates the text with an ellipsis if it is wider than `maxWidth`. */
export function clippedTo(text: string, size: number, maxWidth: number, bold = false): string {
  if (textWidth(text, size, bold) <= maxWidth) return text;
  let kept = text.length - 1;
  while (kept > 1 && textWidth(`${text.slice(0, kept)}…`, size, bold) > maxWidth) kept--;
  return `${text.slice(0, cutsAround(text, kept).before)}…`;
}

/** Returns the first wording that fits `maxWidth` in bold, or else the last one. */
export const fitting = (wordings: readonly string[], size: number, maxWidth: number): string =>
  wordings.find((words) => textWidth(words, size, true) <= maxWidth) ?? wordings.at(-1) ?? '';

/** Picks the first wording that fits in bold, and the largest font size for it. If none fits, truncates the last one. */
export function fitted(
  wordings: readonly string[],
  [least, most]: readonly [number, number],
  maxWidth: number,
): { text: string; size: number } {
  const text = fitting(wordings, least, maxWidth);
  if (text === '') return { text, size: least };
  const size = Math.max(least, Math.floor(Math.min(most, maxWidth / textWidth(text, 1, true))));
  return { text: clippedTo(text, least, maxWidth, true), size };
}
