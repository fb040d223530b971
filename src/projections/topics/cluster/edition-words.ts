// What it means that a history began with an earlier edition of the engine.

import { t } from '../../../language/translate.ts';
import { lackedBy } from '../../../tikv/node/all-rules.ts';
import { series } from '../../state/format.ts';

/** Returns null if no rules have been added since this edition. */
export function editionWords(edition: number): string | null {
  const lacked = lackedBy(edition);
  if (lacked.length === 0) return null;
  return t(
    'Loom replays it as it happened then, without the rules that were added since: {rules}. Type {command} and a name in the console to read one.',
    { rules: series(lacked), command: 'rules' },
  );
}
