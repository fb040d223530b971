// What a transaction did for a while, as a label that fits in a bar.

import { t } from '../../language/translate.ts';
import type { TxnSpan } from './txn-spans.ts';
import type { World } from '../state/world.ts';
import { keysWord, txnName } from './txn-words.ts';

export function txnSpanWords(world: World, span: TxnSpan): string {
  const keys = keysWord(span.keys);
  const count = span.keys.length;
  switch (span.does) {
    case 'begins':
      return count === 0 ? t('begins') : t('reads {keys}', { keys });
    case 'locks':
      return t('locks {keys}', { keys });
    case 'holds':
      return t('holds {keys}', { keys });
    case 'waits':
      return t('waits for {holder}', { holder: txnName(world, span.lockTs ?? 0) });
    case 'commits':
      return t('commits {keys}', { keys });
    case 'follows':
      return t('{keys} {count, plural, one {follows} other {follow}}', { keys, count });
    case 'left':
      return t('left {keys} locked', { keys });
    case 'undoes':
      return t('undoes {keys}', { keys });
  }
}
