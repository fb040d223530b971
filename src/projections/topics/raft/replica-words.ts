// Short labels for a replica's status, as shown on cards and in rows.

import { t } from '../../../language/translate.ts';
import type { Standing } from './replica-status.ts';

const WORDS: Readonly<Record<Standing, () => string>> = {
  leader: () => t('leader'),
  follower: () => t('follower'),
  candidate: () => t('candidate'),
  'pre-candidate': () => t('pre-candidate'),
  learner: () => t('learner'),
  empty: () => t('empty'),
  snapshot: () => t('snapshot'),
  leaving: () => t('leaves'),
  'new-voter': () => t('new voter'),
  down: () => t('down'),
  paused: () => t('paused'),
};

export const standingWord = (standing: Standing): string => WORDS[standing]();

/** The same word for a narrow card or row. */
export const shortStandingWord = (standing: Standing): string =>
  standing === 'pre-candidate' ? t('pre-cand.') : standingWord(standing);
