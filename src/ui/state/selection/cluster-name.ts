// Translates a cluster's name for display.

import { t } from '../../../language/translate.ts';

/** Loom's default names are stored in English and translated here. Names from a user or a file are left as is. */
export function clusterName(stored: string): string {
  const number = /^Cluster (\d+)$/.exec(stored)?.[1];
  return number === undefined ? stored : t('Cluster {number}', { number });
}
