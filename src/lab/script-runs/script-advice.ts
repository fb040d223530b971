// Suggests edition 1 for a script that names no edition, if only that edition can read the line at which it stopped.

import { t } from '../../language/translate.ts';
import { FIRST_EDITION } from '../../tikv/editions.ts';
import { readLine } from '../console/console.ts';
import type { Script, ScriptLine } from './script.ts';
import type { ConsoleNames } from '../syntax/console-names.ts';

export function syntaxRemedies(
  { edition }: Script,
  { text }: ScriptLine,
  names: ConsoleNames,
): string[] {
  const read = readLine(text, names, FIRST_EDITION);
  if (edition !== null || !read.ok || !read.warning) return [];
  return [t('If this script was written for edition 1, make its first line: edition 1')];
}
