// How a text falls into words, and which words count as the same. Every search of the page reads its query here.
//
// Untranslated file: these are the endings and the small words of English, in which the lessons and the manual are written.

/** An apostrophe inside a word belongs to it. */
export const WORD = /[\p{L}\p{N}]+(?:['’]\p{L}+)*/gu;

const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** People type whole questions, and these words say nothing about the subject. */
const SMALL_WORDS: ReadonlySet<string> = new Set(
  `a about an and are at be by can do does find for how i if in is it lesson lessons me my of on or
  that the to what when where which who why with`.split(/\s+/),
);

/** A word in lowercase, without accents or apostrophes. */
const plainWord = (word: string): string =>
  word
    .toLowerCase()
    .normalize('NFD')
    .replace(/['’]s$|['’\p{M}]/gu, '');

export const wordsOf = (text: string): string[] => (text.match(WORD) ?? []).map(plainWord);

/** The word without the ending of a plural or a tense. It need not be a real word, because it is used as a prefix. */
export function stemOf(word: string): string {
  if (/^\d$/.test(word)) return NUMBERS[Number(word)] ?? word;
  if (word.length < 4) return word;
  if (/..ie[sd]$/.test(word)) return `${word.slice(0, -3)}y`;
  if (/(?:ch|sh|ss|x)es$/.test(word)) return word.slice(0, -2);
  if (/[^siu]s$/.test(word)) return word.slice(0, -1);
  const stem = /^(.*[aeiouy].*[^e])(?:ing|ed)$/.exec(word)?.[1] ?? '';
  return stem.length < 3 ? word : stem.replace(/([bgmnpt])\1$/, '$1');
}

const KNOWN_MAX = 50_000;

/** Most words come again and again. It is emptied when it is full. */
const known = new Map<string, string[]>();

/** The forms under which a word of a text is found. `NotLeader` is also found by its parts. */
export function formsOf(word: string): string[] {
  const kept = known.get(word);
  if (kept !== undefined) return kept;
  if (known.size === KNOWN_MAX) known.clear();
  const parts = /\p{Ll}\p{Lu}\p{Ll}/u.test(word) ? word.split(/(?<=\p{Ll})(?=\p{Lu})/u) : [];
  const plain = [word, ...parts].map(plainWord);
  const forms = [...new Set([...plain, ...plain.map(stemOf)])];
  known.set(word, forms);
  return forms;
}

export const formsIn = (text: string): string[] => (text.match(WORD) ?? []).flatMap(formsOf);

/** The words of a query that a result must have. Small words count only if there are no others. */
export function soughtWords(query: string): string[] {
  const all = wordsOf(query);
  const telling = all.filter((word) => !SMALL_WORDS.has(word));
  return [...new Set(telling.length > 0 ? telling : all)];
}

/** A number or a single letter must match whole, or `s1` would find S10 and `a` would find everything. */
export const isPrefix = (word: string): boolean => word.length > 1 && !/\d$/.test(word);

/** Whether a word of a text, in one of its forms, answers a word of a query. */
export function answers(forms: readonly string[], sought: string): boolean {
  const stem = stemOf(sought);
  return forms.some((form) => (isPrefix(sought) ? form.startsWith(stem) : form === stem));
}
