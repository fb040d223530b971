// Finds where a heading may wrap in a script without spaces. Browsers would otherwise break even inside a word.

import { unbreakablePieces, WIDE } from '../../language/line-breaks.ts';

/** The maximum number of characters in an unbreakable phrase. A longer one would leave much of a narrow line empty. */
const PHRASE_MAX = 5;

/** Words that `Intl.Segmenter` wrongly splits: “next” or “previous” with a measure word, and some Raft terms. */
const COMPOUNDS = /[上下]一(?:任期|[任个次条步轮])|[多少]数派|时间戳|客户端/gu;

let segmenter: Intl.Segmenter | undefined;

/** The start indexes of words with two or more characters. A single character is usually a suffix, so it does not count. */
function wordStarts(text: string): Set<number> {
  segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' });
  const words = [...segmenter.segment(text)].filter(({ segment }) => segment.length > 1);
  return new Set(words.map(({ index }) => index));
}

/** Splits the text into phrases. A phrase wraps only at a space, if it has one. */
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
