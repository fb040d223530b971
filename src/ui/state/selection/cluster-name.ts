// The name of a cluster, as the page shows it.

import { t } from '../../../language/translate.ts';

/** A name that Loom chose is stored in English. Any other one comes from a person or a file, and stays as it is. */
export function clusterName(stored: string): string {
  const number = /^Cluster (\d+)$/.exec(stored)?.[1];
  return number === undefined ? stored : t('Cluster {number}', { number });
}
