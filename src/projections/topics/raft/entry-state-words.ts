// Short labels for the states that a log entry goes through on a replica.

import { t } from '../../../language/translate.ts';
import type { EntryState } from './entry-state.ts';

export const STATE_WORDS: Readonly<Record<EntryState, () => string>> = {
  missing: () => t('missing'),
  memory: () => t('in memory'),
  disk: () => t('on disk'),
  committed: () => t('committed'),
  applied: () => t('applied'),
  compacted: () => t('compacted'),
};
