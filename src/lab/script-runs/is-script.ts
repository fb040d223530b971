// Tells a script from the YAML and JSON files that people write, without reading either in full.

import { verbIn } from '../console/line-verb.ts';
import { storyLineOf } from './story-line.ts';

/** A script's line can look like YAML (`c2: get ann`), so only fields that no script has count. */
const DATA_FIELD = /^\s*["']?(?:format|id|script|cluster|steps|tasks|challenge)["']?\s*:/m;
const SCRIPT_WORD =
  /^\s*(?:title|say|expect|clients|pds|seed|edition|in-order|manual-time)(?:\s|$)/i;

/** Whether the text is meant as a script. It may still have mistakes. */
export function isScriptText(text: string): boolean {
  if (/^\s*[{[<]/.test(text) || DATA_FIELD.test(text)) return false;
  return text.split(/\r\n?|\n/).some((line) => SCRIPT_WORD.test(line) || verbIn(line) !== null);
}

/** Whether the text is a script with a `say` line. The page opens such a file as a lesson, and any other as a cluster. */
export const tellsStory = (text: string): boolean =>
  isScriptText(text) && text.split(/\r\n?|\n/).some((line) => storyLineOf(line)?.word === 'say');
