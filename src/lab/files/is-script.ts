// Tells a script from the other files that people write, without reading either in full.

import { verbIn } from '../console/line-verb.ts';
import { looksLikeSchedule } from '../console/schedule-shape.ts';
import { storyLineOf } from '../syntax/story-line.ts';

/** A script's line can look like YAML (`c2: get ann`), so only fields that no script has count. */
const DATA_FIELD = /^[ \t]*["']?(?:format|id|script|cluster|steps|tasks|challenge)["']?[ \t]*:/m;
const SCRIPT_WORD = /^(?:stores|clients|pds|seed|set|edition|api|in-order|manual-time)(?:\s|$)/i;
export const JAVASCRIPT =
  /^(?:import\b.*["'{]|export (?:default|async|function|const|\{)|(?:const|let) .*\brequire\()/m;

const isScriptLine = (line: string): boolean =>
  SCRIPT_WORD.test(line) || storyLineOf(line) !== null || verbIn(line) !== null;

/** Whether the text is meant as a script. It may still have mistakes. */
export function isScriptText(text: string): boolean {
  if (/^\s*[{[<]/.test(text) || DATA_FIELD.test(text) || JAVASCRIPT.test(text)) return false;
  const lines = text
    .split(/\r\n?|\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  const [first] = lines;
  if (first === undefined) return false;
  // Prose may begin with "Show that…" and YAML with `title:`, so these leave the decision to the other lines.
  if (isScriptLine(first) && !/^(?:\p{Lu}|title[:：])/u.test(first)) return true;
  return 2 * lines.filter(isScriptLine).length >= lines.length && !looksLikeSchedule(text);
}

/** Whether a script has a `say` line. The page opens such a script as a lesson, and any other as a cluster. */
export const hasSayLine = (script: string): boolean =>
  script.split(/\r\n?|\n/).some((line) => storyLineOf(line)?.word === 'say');
