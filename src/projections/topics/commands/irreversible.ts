// Explains why a command cannot be undone.

import { t } from '../../../language/translate.ts';
import { isPdNode } from '../../../tikv/ids.ts';
import { nameIn, type WithPds } from '../../state/format.ts';
import type { Irreversible } from '../../state/timeline.ts';

/** Explains why a command cannot be undone. `line` is the command in console syntax. */
export function irreversibleWords(why: Irreversible, line: string, world: WithPds): string {
  switch (why.type) {
    case 'disk-gone': {
      const node = nameIn(world, why.node);
      return isPdNode(why.node)
        ? t('The disk of {node} is gone, and nothing can bring it back.', { node })
        : t(
            'The disk of {node} is gone, and nothing can bring it back. A new store can take its place in each Region that still has a majority.',
            { node },
          );
    }
    case 'message-lost':
      return t('The message is lost. Its sender sends it again where the protocol says so.');
    case 'messages-lost':
      return t('The messages are lost. Their senders send them again where the protocol says so.');
    case 'on-its-way':
      return t('The message is already on its way and cannot be called back.');
    case 'moved-on':
      return t('`{line}` has no opposite command, so `undo` cannot get past it.', { line });
  }
}
