// Where a heading may end a line in a script without spaces. Browsers would break it after any character, even inside a word.

import { unbreakablePieces, WIDE } from '../../language/line-breaks.ts';

/** A longer phrase would leave much of a narrow line empty. */
const PHRASE_MAX = 5;

/** The browser's dictionary takes these words apart: “next” or “previous” with a measure word, and some of Raft's terms. */
const COMPOUNDS = /[上下]一(?:任期|[任个次条步轮])|[多少]数派|时间戳|客户端/gu;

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
  const compounds = [...text.matchAll(COMPOUNDS)];
  const phrases: string[] = [];
  let at = 0;
  for (const piece of unbreakablePieces(text)) {
    const last = phrases.at(-1);
    const isInWord = starts.has(at - 1);
    const isFull = (last?.split(' ').at(-1)?.length ?? 0) >= PHRASE_MAX && !isInWord;
    const isInCompound = compounds.some(
      ({ 0: word, index }) => at > index && at < index + word.length,
    );
    const mayBreak = !isInCompound && (starts.has(at) || isFull);
    if (last === undefined || mayBreak || /\p{P}$/u.test(last)) phrases.push(piece);
    else phrases[phrases.length - 1] += piece;
    at += piece.length;
  }
  return phrases;
}
