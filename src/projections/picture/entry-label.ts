// The one label that a log entry has in the picture, in a cell and on its way to a follower.

import type { Bytes } from '../../base/bytes.ts';
import { clippedToLetters } from '../../language/text-width.ts';
import { t } from '../../language/translate.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import { entryWord } from '../raft/entry-abbreviation.ts';
import { shown } from '../state/format.ts';

const LONGEST_KEY = 9;
const LONGEST_LABEL = 16;

/** Clips a key or a value, so that a long one leaves room for the words around it. */
export const brief = (bytes: Bytes): string => clippedToLetters(shown(bytes), LONGEST_KEY);

/** Names one key, and counts several. */
export const briefKeys = (keys: readonly Bytes[]): string =>
  keys.length === 1
    ? brief(keys[0] ?? '')
    : t('{count, plural, one {# key} other {# keys}}', { count: keys.length });

/** `ann=5`, `lock ann`, `split`, `no-op`. */
export function entryLabel(content: EntryContent): string {
  if (content.type === 'put') return `${brief(content.key)}=${brief(content.value)}`;
  if (content.type !== 'txn') return entryWord(content, LONGEST_LABEL);
  const operation = content.does === 'commit' ? t('commit') : entryWord(content, LONGEST_LABEL);
  return t('{operation} {key}', { operation, key: briefKeys(content.keys) });
}
