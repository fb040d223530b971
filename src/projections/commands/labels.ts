// A store's labels, as the lines of commands list them.

import { series } from '../state/format.ts';

/** `zone a, host h1`. */
export const labelsWords = (labels: readonly { key: string; value: string }[]): string =>
  series(labels.map(({ key, value }) => `${key} ${value}`));
