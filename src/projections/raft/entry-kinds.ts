// The word for the kind of a log entry that is not a plain write.

import { t } from '../../language/translate.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';

type TxnStep = Extract<EntryContent, { type: 'txn' }>['does'];

const TXN_STEPS: Readonly<Record<TxnStep, () => string>> = {
  prewrite: () => t('prewrite'),
  commit: () => t('commit'),
  rollback: () => t('rollback'),
  push: () => t('push (context: a log entry)'),
  lock: () => t('lock (context: a log entry)'),
  unlock: () => t('unlock (context: a log entry)'),
  collect: () => t('collect (context: a log entry)'),
};

const ADMIN_COMMANDS: Readonly<Record<string, () => string>> = {
  'batch-split': () => t('batch-split'),
  'change-peer': () => t('change-peer'),
  'compact-log': () => t('compact-log'),
  'prepare-merge': () => t('prepare-merge'),
  'commit-merge': () => t('commit-merge'),
  'rollback-merge': () => t('rollback-merge'),
};

export const txnStepWord = (does: TxnStep): string => TXN_STEPS[does]();

/** A rare command goes by TiKV's name. */
export const adminCommandWord = (command: string): string => ADMIN_COMMANDS[command]?.() ?? command;
