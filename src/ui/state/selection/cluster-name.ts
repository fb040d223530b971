// Translates a cluster's name for display.

import { t } from '../../../language/translate.ts';

/** A name that Loom chose is stored in English. Any other name comes from a user or a file, and is not translated. */
export function clusterName(stored: string): string {
  const number = /^Cluster (\d+)$/.exec(stored)?.[1];
  return number === undefined ? stored : t('Cluster {number}', { number });
}
