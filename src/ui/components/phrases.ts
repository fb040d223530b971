// Where a heading may end a line in a script without spaces. Browsers would break it after any character, even inside a word.

import { unbreakablePieces, WIDE } from '../../language/line-breaks.ts';

/** A longer phrase would leave much of a narrow line empty. */
const PHRASE_MAX = 5;

let segmenter: Intl.Segmenter | undefined;

/** Where the words of two or more characters begin. A single character is most often an ending, so it begins nothing. */
function wordStarts(text: string): Set<number> {
  segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' });
  const words = [...segmenter.segment(text)].filter(({ segment }) => segment.length > 1);
  return new Set(words.map(({ index }) => index));
}

/** The stretches that each stay on one line, unless they have a space. Together they are the text. */
export function phrasesOf(text: string): string[] {
  if (!WIDE.test(text) || typeof Intl.Segmenter !== 'function') return [text];
  const starts = wordStarts(text);
  const phrases: string[] = [];
  let at = 0;
  for (const piece of unbreakablePieces(text)) {
    const last = phrases.at(-1);
    const isInWord = starts.has(at - 1);
    const isFull = (last?.split(' ').at(-1)?.length ?? 0) >= PHRASE_MAX && !isInWord;
    if (last === undefined || starts.has(at) || isFull || /\p{P}$/u.test(last)) phrases.push(piece);
    else phrases[phrases.length - 1] += piece;
    at += piece.length;
  }
  return phrases;
}
