// Short labels for a replica's status, as shown on cards and in rows.

import { t } from '../../../language/translate.ts';
import type { DetailedStatus } from './replica-status.ts';

const WORDS: Readonly<Record<DetailedStatus, () => string>> = {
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

export const roleLabel = (status: DetailedStatus): string => WORDS[status]();
