// Parses a grade column's heading to find the assignment that it refers to and the maximum grade.
// Untranslated file: these words are only parsed, never shown.

import { meaningOf, withoutNotes } from './files/headings.ts';
import { nameWords } from './files/people.ts';

/** Splits text into words. Each Han character is a word, since Chinese and Japanese use no spaces, and `Lab3` is two words. */
const wordsOf = (text: string): string[] => nameWords(text.replaceAll(/\p{sc=Han}|\d+/gu, ' $& '));

/** Matches a note at the end of a heading: bracketed text, or a number as in `Quiz |101`, `Quiz /10` and `Quiz out of 10`. */
const LAST_NOTE =
  /(?:\([^(]*\)|\[[^[]*\]|<[^<]*>|【[^【]*】|(?:[|/]|\bout of|\bmax\b\.?) ?\d[\d.,]*|%)$/i;

const MAXIMUMS = [
  // Matches a bracketed label in any language and its value. In a computed column the value is text, as in
  // `[Total Pts: up to 100]`.
  /^\[.*: ?([^\s\]]+)/,
  /(?:m[aá]x|maks|макс|out of|possible|\bsur\b|\bvon\b|\bsobre\b|满分|滿分|最高|^\W?\/|^\W0 ?[-–])\D{0,16}(\d+(?:[.,]\d+)*)/i,
  /(\d+(?:[.,]\d+)*) ?(?:p(?:ts?|oints?|unkte|unt[a-z]+|ontos)\b|marks?\b|max|балл|分(?!钟)|点|점)/i,
];

const maximumInNote = (note: string): string | undefined =>
  /^\W?%\W?$/.test(note) ? '100' : MAXIMUMS.map((each) => each.exec(note)?.[1]).find(Boolean);

/** Matches a heading suffix such as `(Real)`, which means that grades are shown as numbers, not letters or percentages. */
const AS_NUMBER = /^\W(?:reale?|numeric|punkte|brut|实数|実数|分数)\W$/i;
const COMMENT =
  /feedback|[ck]omm?ent|remark|\bnotes\b|bemerkung|retroalimenta|opmerking|отзыв|коммент|评语|評語|反馈|备注|コメント/i;
const TOTAL = /\b(?:(?:sub)?totaa?le?|numerator|denominator|gesamt|summe)\b|总分|合計/i;

/** Whether text means "grade" or "points". The shared word list omits `Mark` and `Marks`, which are also names. */
function isGradeWord(text: string): boolean {
  const meaning = meaningOf(text);
  return meaning === 'grade' || meaning === 'points' || /^marks?$/i.test(text);
}

const areGradeWords = (words: readonly string[]): boolean =>
  isGradeWord(words.join(' ')) || words.every((word) => word === 'for' || isGradeWord(word));

/** Returns the words of `text` outside `part`, or null if `text` does not contain `part`. */
function wordsAround(text: string, part: string): string[] | null {
  const words = wordsOf(text);
  const wanted = wordsOf(part);
  const at = words.findIndex((_, i) => wanted.every((word, k) => words[i + k] === word));
  if (wanted.length === 0) return text === part ? [] : null;
  return at < 0 ? null : words.toSpliced(at, wanted.length);
}

/** Whether a maximum column's heading refers to points rather than a grade. */
export const isInPoints = (heading: string): boolean =>
  /point|score|out of|punkte|p[uo]ntos|满分|配点/i.test(heading);

export const hasPhrase = (text: string, part: string): boolean => wordsAround(text, part) !== null;

/** Checks whether `heading` labels the maximum for the column `other`, as `Lab 3 - Max Points` does for `Lab 3`. */
export const isMaximumOf = (heading: string, other: string): boolean =>
  meaningOf(wordsAround(heading, other)?.join(' ') ?? '') === 'maximum';

/** The topic of a heading. The examples assume that the assignment's title is `Lab 3`. */
export type HeadingSubject =
  | 'title' // `Lab 3 Points (101)`
  | 'longerTitle' // `Lab 3 (retake)`
  | 'otherNumber' // `Lab 4`
  | 'grade' // `Score`
  | 'someGrade' // `Exam score`
  | 'comment' // `Lab 3 feedback`
  | 'total' // `Course total`
  | 'unknown';

export interface GradeHeading {
  readonly subject: HeadingSubject;
  /** The maximum as written in the heading, or empty if there is none. */
  readonly maximum: string;
  /** Whether the heading has an activity type, a title and a display format, as in `Quiz: Lab 3 (Real)`. */
  readonly isActivity: boolean;
}

export function readGradeHeading(heading: string, title: string): GradeHeading {
  let text = heading.normalize('NFKC');
  let maximum = '';
  let isActivity = false;
  // Keep every version of the heading as suffixes are stripped, because the title itself may end in brackets.
  const forms = [text];
  for (let found = LAST_NOTE.exec(text); found !== null; found = LAST_NOTE.exec(text)) {
    const [note] = found;
    const stated = maximumInNote(note);
    const isFormat = AS_NUMBER.test(note);
    if (!stated && !isFormat && !isGradeWord(note) && !/^\W ?\d+\W?$/.test(note)) break;
    // The second number of a date such as `Quiz 3/10` is not a maximum.
    const isDate = note.startsWith('/') && /\d/.test(text[found.index - 1] ?? '');
    if (isDate) break;
    maximum ||= stated ?? '';
    text = text.slice(0, found.index).trim();
    forms.push(text);
    isActivity ||= isFormat && text.includes(':');
  }
  if (isActivity) forms.push(text.replace(/^[^:]*:/, ''));
  return { subject: subjectOf(forms, title.normalize('NFKC')), maximum, isActivity };
}

const withoutDigits = (text: string): string => text.replaceAll(/\d/g, '');

function isTitled(text: string, title: string): boolean {
  const rest = wordsAround(text, title);
  return rest !== null && areGradeWords(rest);
}

function subjectOf(forms: readonly string[], title: string): HeadingSubject {
  if (forms.some((form) => isTitled(form, title))) return 'title';
  const text = forms.at(-1) ?? '';
  if (COMMENT.test(text) && !COMMENT.test(title)) return 'comment';
  if (TOTAL.test(text) && !text.includes(':')) return 'total';
  if (hasPhrase(text, title)) return 'longerTitle';
  if (isGradeWord(text)) return 'grade';
  if (/\d/.test(text) && isTitled(withoutDigits(text), withoutDigits(title))) return 'otherNumber';
  const parts = [...nameWords(withoutNotes(text)), text.slice(-2)];
  return parts.some(isGradeWord) ? 'someGrade' : 'unknown';
}
