// Builds the notice for a recording that replays differently. It is separate from divergence.ts so that the page's
// initial bundle does not include the console's command tables.

import { paragraph, t } from '../../language/translate.ts';
import type { Divergence } from './divergence.ts';

/** Explains why the replay differs and what Loom did about it. The caller appends the list of dropped commands. */
export function divergenceWords({ stated, dropped }: Divergence): string {
  const count = dropped.length;
  return paragraph([
    stated === null
      ? t(
          'Its commands no longer fit its events: it was edited, or made by an early version of Loom.',
        )
      : t('Its hash does not match: it was edited, or made by an early version of Loom.'),
    count === 0
      ? t('Loom ran its commands at their recorded times.')
      : t(
          'Loom ran its commands at their recorded times, except {count, plural, one {# command} other {# commands}}:',
          { count },
        ),
  ]);
}
