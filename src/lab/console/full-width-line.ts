// Parses a line that was typed with a Chinese input method. A word is converted to ASCII only if it fails to parse as
// typed, so keys and values keep their bytes and a valid line keeps its meaning.

import { toHalfWidth } from '../../base/full-width.ts';
import { paragraph, t } from '../../language/translate.ts';
import type { LineRefused } from '../verbs/refusals.ts';

type Refused = Omit<LineRefused, 'at'>;

/** Limits the number of corrections, because each one reparses the whole line. */
const CORRECTIONS_MAX = 32;

/** Matches either user data that must stay as typed (quoted text or an option's value), or one character to convert. */
const DATA_OR_CHARACTER =
  /(["']).*?(?:\1|$)|[‘“].*?(?:[’”]|$)|(?<=^[-－]{2}[^=＝]{1,40}[=＝]).+|(.)/gs;

const corrected = (words: string): string =>
  words.replace(DATA_OR_CHARACTER, (all, _, char?: string) => (char ? toHalfWidth(char) : all));

/** Adds the original full-width character to a parse error, which quotes only its ASCII form. */
function withCause(read: Refused, typed: string, line: string): Refused {
  for (let at = read.from ?? 0; at < (read.to ?? 0); at++) {
    if (typed[at] === line[at]) continue;
    const cause = t('Loom read the full-width `{written}` as `{meant}`.', {
      written: typed.charAt(at),
      meant: line.charAt(at),
    });
    return { ...read, reason: paragraph([cause, read.reason]) };
  }
  return read;
}

export function readFullWidth<Read extends { readonly ok: true }>(
  typed: string,
  read: (line: string) => Read | Refused,
): Read | Refused {
  let line = typed;
  for (let corrections = 0; ; corrections++) {
    const result = read(line);
    if (result.ok) return result;
    const from = result.from ?? 0;
    const to = result.to ?? 0;
    const next = line.slice(0, from) + corrected(line.slice(from, to)) + line.slice(to);
    if (next === line || corrections === CORRECTIONS_MAX) return withCause(result, typed, line);
    line = next;
  }
}
