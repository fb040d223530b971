// What a notice says of a history that differs. It is apart from divergence.ts so that the page's first script does not
// load the console's command tables.

import { paragraph, t } from '../../language/translate.ts';
import type { Divergence } from './divergence.ts';

/** Why the history differs and what Loom did about it. The dropped commands are listed after this. */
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
