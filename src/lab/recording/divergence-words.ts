// What a notice says of a history that differs. It is apart from divergence.ts so that the page's first script does not
// load the console's command tables.

import { plural } from '../../projections/state/format.ts';
import type { Divergence } from './divergence.ts';

/** Why the history differs and what Loom did about it. The dropped commands are listed after this. */
export function divergenceWords({ stated, dropped }: Divergence): string {
  const finding =
    stated === null ? 'Its commands no longer fit its events' : 'Its hash does not match';
  const count = plural(dropped.length, 'command');
  const rest = dropped.length === 0 ? '.' : `, except ${count}:`;
  return `${finding}: it was edited, or made by an early version of Loom. Loom ran its commands at their recorded times${rest}`;
}
