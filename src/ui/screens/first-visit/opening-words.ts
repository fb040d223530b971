// What the first screen says about a healthy cluster. These need no world, so the build can write them into the HTML.

import { t } from '../../../language/translate.ts';
import type { IconName } from '../../components/icon.tsx';

export interface NextLabel {
  readonly icon: IconName;
  readonly words: string;
  readonly under: string;
}

export const killLeaderLabel = (): NextLabel => ({
  icon: 'kill',
  words: t('Kill the leader'),
  under: t('See whether anything is lost'),
});
