// The label and hint of the tour's first button. They need no cluster state, so the build can write them into the HTML.

import { t } from '../../../language/translate.ts';

export const killLeaderWords = (): { readonly label: string; readonly hint: string } => ({
  label: t('Kill the leader'),
  hint: t('See whether anything is lost'),
});
