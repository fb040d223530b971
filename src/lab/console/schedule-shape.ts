// Detects input that looks like a textbook transaction schedule rather than a console line or a question. Parsing is left
// to `schedules`, so malformed schedules match too.

import { verbOf } from './all.ts';

const VERB = String.raw`(?<![\p{L}_])(?:[rwlids]|[xsrw]l|read|write)(?:_item)?`;
/** `r1(`, `R_1[` or `w_{2}(`. With a space before the bracket, `S1` is a store. */
const NUMBERED = String.raw`(?!s\d+ )${VERB} ?_?\{?T?\d+\}? ?[(\[]`;
/** A step needs no number after `T1:`, or in a column under `T1`. */
const OWNED = String.raw`\bT_?\d.*?${VERB} ?[(\[]`;

/** A question may mention one step, so a single one counts only at the start, or after a name or a start value. */
const SHAPE = new RegExp(
  String.raw`^(?:\S+ ?[:=].*?|[bca]\d+\W+|\W*)(?:${NUMBERED}|${OWNED})|(?:${NUMBERED}|${OWNED}).*${VERB}[ _{}\d]*[(\[]`,
  'isu',
);

/** Only this many characters are checked, because the pattern would be slow on long text. */
const SEARCHED = 400;

/** Returns false for a comment and for any line that begins with a console verb. */
export function looksLikeSchedule(text: string): boolean {
  const start = text
    .normalize('NFKC')
    .replace(/#[^\n↵]*/g, '')
    .trim()
    .slice(0, SEARCHED);
  const [, word = ''] = /^(?:c\d+ ?: *)?(\S*)/i.exec(start) ?? [];
  return verbOf(word.toLowerCase()) === null && SHAPE.test(start);
}
