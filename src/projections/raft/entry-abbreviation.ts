// A log entry in so few letters that it fits into a cell.

import { perLanguage, t } from '../../language/translate.ts';
import { byType, type ByType } from '../../base/by-type.ts';
import { printable } from '../../base/printable.ts';
import { clippedToLetters } from '../../language/text-width.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';

/** What an entry does, in at most `most` characters: `a=3`, `no-op`. */
export const entryWord = (content: EntryContent, most = 6): string =>
  clippedToLetters(byType(CONTENTS, content), most);

const CONTENTS: ByType<EntryContent, string> = {
  empty: () => t('no-op'),
  put: ({ key, value }) => `${printable(key)}=${printable(value)}`,
  // Untranslated: it abbreviates a console line.
  delete: ({ key }) => `del ${printable(key)}`,
  // Untranslated: it abbreviates a console line.
  cas: ({ key }) => `cas ${printable(key)}`,
  batch: () => t('batch (context: a log entry)'),
  'delete-range': () => t('clear (context: a log entry)'),
  txn: ({ does }) => txnWords()[does],
  admin: ({ command }) => adminWords()[command] ?? command,
};

/** Commands that change the Region itself. */
const adminWords = perLanguage((): Readonly<Record<string, string>> => ({
  'change-peer': t('conf (context: a log entry)'),
  'compact-log': t('trim (context: a log entry)'),
  'compute-hash': t('hash (context: a log entry)'),
  'verify-hash': t('verify (context: a log entry)'),
  'batch-split': t('split (context: a log entry)'),
  'prepare-merge': t('freeze (context: a log entry)'),
  'commit-merge': t('merge (context: a log entry)'),
  'rollback-merge': t('thaw (context: a log entry)'),
}));

/** A prewrite writes the lock, a commit the write record: TiKV's names of the column families. */
const txnWords = perLanguage(
  (): Record<Extract<EntryContent, { type: 'txn' }>['does'], string> => ({
    prewrite: t('lock (context: a log entry)'),
    lock: t('lock (context: a log entry)'),
    commit: t('write (context: a log entry)'),
    rollback: t('undo (context: a log entry)'),
    push: t('push (context: a log entry)'),
    unlock: t('unlock (context: a log entry)'),
    collect: 'gc',
  }),
);
