// Finds the verb of a partly typed console line, and the part of its usage text that remains to be typed.

import { toHalfWidth } from '../../base/full-width.ts';
import { usageFor } from '../syntax/line-usage.ts';
import { verbOf, type NamedVerb } from './all.ts';
import { withoutTools } from './console.ts';

export interface LineVerb {
  readonly verb: NamedVerb;
  /** The words after the verb, with full-width characters converted to ASCII. A quoted string or expression is one word. */
  readonly words: readonly string[];
}

const WORD = /"[^"]*"?|'[^']*'?|\{[^}]*\}?|\S+/g;

/** Returns a line's verb and the words after it, or null if the line does not begin with a verb. */
export function verbIn(line: string): LineVerb | null {
  const bare = withoutTools(toHalfWidth(line)).replace(/^\s*c\d+:/i, '');
  const [first = '', ...words] = bare.match(WORD) ?? [];
  const verb = verbOf(first.toLowerCase());
  return verb === null ? null : { verb, words };
}

/** Returns the part of the usage still to be typed, such as `[at STEP]` after `kill s1`, or an empty string if unclear. */
export function usageLeft({ verb, words }: LineVerb): string {
  const typed = words.map((word) => word.toLowerCase());
  const usage = usageFor(verb.usage, typed);
  const partsOf = (form: string): string[] => form.split(' ').slice(1);
  if (words.length === 0) return partsOf(usage).join(' ').replace(/^\| /, '');
  const all = usage.split(' | ').map(partsOf);
  const isZone = (word = ''): boolean => word.startsWith('zone=');
  const alike = all.filter(([first]) => isZone(first) === isZone(typed[0]));
  const forms = alike.length > 0 ? alike : all;
  // If the command has several forms, pick one by the first keyword typed.
  const matching = forms.length === 1 ? forms : forms.filter(([first]) => first === typed[0]);
  const [parts = []] = matching;
  // Give up after an optional or repeated part, because it could match any number of the typed words.
  const isClear = matching.length === 1 && !/[[…]/.test(parts.slice(0, words.length).join());
  return isClear ? parts.slice(words.length).join(' ') : '';
}
