// Tells the user how a history is replayed if it began with an earlier edition (version) of the engine.

import { t } from '../../../language/translate.ts';
import { lackedBy } from '../../../tikv/node/all-rules.ts';
import { series } from '../../state/format.ts';

/** Returns a note that lists the rules added to the engine since `edition`, or null if there are none. */
export function editionWords(edition: number): string | null {
  const lacked = lackedBy(edition);
  if (lacked.length === 0) return null;
  return t(
    'Loom replays it as it happened then, without the rules that were added since: {rules}. Type {command} and a name in the console to read one.',
    { rules: series(lacked), command: 'rules' },
  );
}
