// Describes a log entry: its content, and its state on one store.

import { byType, type ByType } from '../../../base/by-type.ts';
import { t } from '../../../language/translate.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import { entryState } from './entry-state.ts';
import { entryAt } from '../../state/log-window.ts';
import type { Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { shown } from '../../state/format.ts';
import { keyRangeWords } from '../clients/request-words.ts';
import { STATE_WORDS } from './entry-state-words.ts';
import { txnEntryWords } from '../transactions/progress-words.ts';
import { shownContent } from './shown-content.ts';

const CONTENTS: ByType<EntryContent, string, [world: World]> = {
  empty: () =>
    t('empty: a new leader can commit older entries only together with one of its own term'),
  put: ({ key, value }) => t('put {key} = {value}', { key: shown(key), value: shown(value) }),
  delete: ({ key }) => t('delete {keys}', { keys: shown(key) }),
  cas: ({ key }) => t('compare and swap {key}', { key: shown(key) }),
  batch: ({ writes }) =>
    t('a batch of {count, plural, one {# write} other {# writes}}', { count: writes.length }),
  'delete-range': (range) => t('delete {keys}', { keys: keyRangeWords(range) }),
  txn: (content, world) => txnEntryWords(world, content),
  // Show admin commands under their TiKV names.
  admin: ({ command }) => command,
};

/** Describes an entry's content, such as `put ann = 43`. */
export const contentWords = (world: World, content: EntryContent): string =>
  byType(CONTENTS, shownContent(content), world);

/** Returns `applied`, `committed`, `on disk`, `in memory`, or the reason why the entry is missing. */
export function entryStateWords(world: World, replica: Replica, index: number): string {
  const state = entryState(world, replica, index);
  return state === 'missing' && entryAt(replica.log, index) !== null
    ? t('lost from memory')
    : STATE_WORDS[state]();
}
