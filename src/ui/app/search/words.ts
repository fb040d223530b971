// Tokenizes and stems text for every search on the page.
// Untranslated file: it lists English word endings and stop words (the lessons and the manual are written in English),
// and Chinese stop words.

import { toHalfWidth } from '../../../base/full-width.ts';

/** The scripts that have no spaces between words. */
const UNSPACED = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]`;
const LETTER = String.raw`(?:(?!${UNSPACED})\p{L})`;

/** Matches one word, including inner apostrophes. A run of Chinese or Japanese is one match, indexed by character pairs. */
export const WORD = new RegExp(
  String.raw`${UNSPACED}+|(?:${LETTER}|\p{N})+(?:['’]${LETTER}+)*`,
  'gu',
);

const STARTS_UNSPACED = new RegExp(`^${UNSPACED}`, 'u');

export const isUnspaced = (word: string): boolean => STARTS_UNSPACED.test(word);

/** All pairs of adjacent characters. Most Chinese words are two characters long. */
function pairsOf(run: string): string[] {
  const chars = Array.from(run);
  return chars.slice(1).map((char, i) => `${chars[i]}${char}`);
}

/** Returns the fewest character pairs that cover a Chinese phrase, so that its words need not be adjacent in the matched text. */
function coveringPairs(run: string): string[] {
  const pairs = pairsOf(run);
  return pairs.length === 0 ? [run] : pairs.filter((_, i) => i % 2 === 0 || i === pairs.length - 1);
}

const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Words to ignore in a query, because people often type whole questions. */
const STOP_WORDS: ReadonlySet<string> = new Set(
  `a about an and are at be by can do does find for how i if in is it lesson lessons many me much my of
  on or that the to what when where which who why with`.split(/\s+/),
);

const CHINESE_STOP_WORDS =
  /为什么|什么|怎么样|怎么办|怎么|怎样|如何|哪些|哪个|关于|一个|[的了吗呢是和与会我]/g;

/** Normalizes a word to lowercase and half width, without accents or apostrophes. */
const normalized = (word: string): string =>
  toHalfWidth(word)
    .toLowerCase()
    .normalize('NFD')
    .replace(/['’]s$|['’\p{M}]/gu, '');

/** Splits text into normalized words. In Chinese and Japanese, each character counts as a word. */
export const wordsOf = (text: string): string[] =>
  (text.match(WORD) ?? []).flatMap((word) =>
    isUnspaced(word) ? Array.from(word) : normalized(word),
  );

/** Strips a plural or tense ending. The stem need not be a real word, because it is used as a prefix. */
export function stemOf(word: string): string {
  if (/^\d$/.test(word)) return NUMBERS[Number(word)] ?? word;
  if (word.length < 4) return word;
  if (/..ie[sd]$/.test(word)) return `${word.slice(0, -3)}y`;
  if (/(?:ch|sh|ss|x)es$/.test(word)) return word.slice(0, -2);
  if (/[^siu]s$/.test(word)) return word.slice(0, -1);
  const stem = /^(.*[aeiouy].*[^e])(?:ing|ed)$/.exec(word)?.[1] ?? '';
  return stem.length < 3 ? word : stem.replace(/([bgmnpt])\1$/, '$1');
}

const CACHE_MAX = 50_000;

/** Most words recur, so their forms are cached. The cache is cleared when it is full. */
const formsCache = new Map<string, string[]>();

/** The forms under which a word is indexed. `NotLeader` is also found by its parts. */
export function formsOf(word: string): string[] {
  if (isUnspaced(word)) return [...pairsOf(word), ...Array.from(word)];
  const cached = formsCache.get(word);
  if (cached !== undefined) return cached;
  if (formsCache.size === CACHE_MAX) formsCache.clear();
  const parts = /\p{Ll}\p{Lu}\p{Ll}/u.test(word) ? word.split(/(?<=\p{Ll})(?=\p{Lu})/u) : [];
  const plain = [word, ...parts].map(normalized);
  const forms = [...new Set([...plain, ...plain.map(stemOf)])];
  formsCache.set(word, forms);
  return forms;
}

export const formsIn = (text: string): string[] => (text.match(WORD) ?? []).flatMap(formsOf);

/** Removes the stop words from a query, unless they are its only words. */
function significantWords(query: string, split: (run: string) => string[]): string[] {
  const wordsIn = (text: string): string[] =>
    (text.match(WORD) ?? []).flatMap((word) => (isUnspaced(word) ? split(word) : normalized(word)));
  const significant = wordsIn(query.replace(CHINESE_STOP_WORDS, ' ')).filter(
    (word) => !STOP_WORDS.has(word),
  );
  return [...new Set(significant.length > 0 ? significant : wordsIn(query))];
}

/** The words of a query that a result must have. */
export const queryWords = (query: string): string[] => significantWords(query, coveringPairs);

/** All candidate words of the query. In unspaced scripts, that is every pair of characters. */
export const possibleWords = (query: string): string[] => significantWords(query, pairsOf);

/** Checks whether the text is prose rather than a mistyped command: it contains Chinese, or begins with a word such as “why”. */
export function isProse(text: string): boolean {
  const words = wordsOf(text);
  return STOP_WORDS.has(words[0] ?? '') || words.some(isUnspaced);
}

/** Whether a word may match as a prefix. Numbers and single letters may not, or `s1` would match S10. */
export const isPrefix = (word: string): boolean => word.length > 1 && !/\d$/.test(word);

/** Whether any of these word forms matches a query word. */
export function matchesWord(forms: readonly string[], query: string): boolean {
  const stem = stemOf(query);
  return forms.some((form) => (isPrefix(query) ? form.startsWith(stem) : form === stem));
}

/** The first word of a label. Chinese does not mark word boundaries, and its verbs have one or two characters. */
export function firstWordOf(label: string): string {
  const [first = ''] = label.split(' ');
  return isUnspaced(first) ? first.slice(0, 2) : first;
}

/** The ranges of a text that match a query word, in order and without overlaps. */
export function matchesIn(
  text: string,
  query: readonly string[],
): { word: string; at: number; end: number }[] {
  return [...text.matchAll(WORD)].flatMap(({ 0: found, index }) => {
    if (!isUnspaced(found)) {
      const word = query.find((each) => matchesWord(formsOf(found), each));
      return word === undefined ? [] : [{ word, at: index, end: index + found.length }];
    }
    let end = index;
    return Array.from({ length: found.length }, (_, i) => i).flatMap((i) => {
      const word = query.find((each) => found.startsWith(each, i));
      if (word === undefined) return [];
      const at = Math.max(end, index + i);
      end = Math.max(end, index + i + word.length);
      return [{ word, at, end }];
    });
  });
}
