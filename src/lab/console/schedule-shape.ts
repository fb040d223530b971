// Detects input that looks like a textbook transaction schedule rather than a console line or a question. Parsing is left
// to `schedules`, so malformed schedules match too.

import { verbOf } from './all.ts';

const VERB = String.raw`(?<![\p{L}_])(?:[rwlids]|[xsrw]l|read|write)(?:_item)?`;
/** Matches a numbered step such as `r1(`, `R_1[` or `w_{2}(`, but not `S1 (`, which refers to a store. */
const NUMBERED = String.raw`(?!s\d+ )${VERB} ?_?\{?T?\d+\}? ?[(\[]`;
/** Matches an unnumbered step that follows `T1:` or a `T1` column heading. */
const UNNUMBERED = String.raw`\bT_?\d.*?${VERB} ?[(\[]`;

/**
 * Matches two steps anywhere, or one at the start or after a label or initial value. A single step elsewhere does not
 * count, because a question may mention one.
 */
const SHAPE = new RegExp(
  String.raw`^(?:\S+ ?[:=].*?|[bca]\d+\W+|\W*)(?:${NUMBERED}|${UNNUMBERED})|(?:${NUMBERED}|${UNNUMBERED}).*${VERB}[ _{}\d]*[(\[]`,
  'isu',
);

/** Only this many characters are checked, because the pattern would be slow on long text. */
const SEARCH_LENGTH = 400;

/** Checks whether text looks like a transaction schedule. Comments and lines that begin with a console verb never do. */
export function looksLikeSchedule(text: string): boolean {
  const start = text
    .normalize('NFKC')
    .replace(/#[^\n↵]*/g, '')
    .trim()
    .slice(0, SEARCH_LENGTH);
  const [, word = ''] = /^(?:c\d+ ?: *)?(\S*)/i.exec(start) ?? [];
  return verbOf(word.toLowerCase()) === null && SHAPE.test(start);
}
