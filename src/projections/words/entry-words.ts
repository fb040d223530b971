// A log entry in words: what it does, and its state on one store.

import { byType, type ByType } from '../../base/by-type.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import { entryState, type EntryState } from '../facts/entry.ts';
import { entryAt } from '../state/log-window.ts';
import type { Replica } from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { plural, shown } from '../state/format.ts';
import { deletedWords } from './request-words.ts';
import { txnEntryWords } from './txn-words.ts';

const CONTENTS: ByType<EntryContent, string, [world: World]> = {
  empty: () =>
    'empty: a new leader can commit older entries only together with one of its own term',
  put: ({ key, value }) => `put ${shown(key)} = ${shown(value)}`,
  delete: ({ key }) => `delete ${shown(key)}`,
  cas: ({ key }) => `compare and swap ${shown(key)}`,
  batch: ({ writes }) => `a batch of ${plural(writes.length, 'write')}`,
  'delete-range': (range) => `delete ${deletedWords(range)}`,
  txn: (content, world) => txnEntryWords(world, content),
  admin: ({ command }) => command,
};

/** `put ann = 43` */
export const contentWords = (world: World, content: EntryContent): string =>
  byType(CONTENTS, content, world);

export const STATE_WORDS: Readonly<Record<EntryState, string>> = {
  missing: 'missing',
  memory: 'in memory',
  disk: 'on disk',
  committed: 'committed',
  applied: 'applied',
  compacted: 'compacted',
};

/** `applied`, `committed`, `on disk`, `in memory`, or why it is missing. */
export function entryStateWords(world: World, replica: Replica, index: number): string {
  const state = entryState(world, replica, index);
  return state === 'missing' && entryAt(replica.log, index) !== null
    ? 'lost from memory'
    : STATE_WORDS[state];
}
