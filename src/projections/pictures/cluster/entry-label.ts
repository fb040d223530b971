// Produces a log entry's short label, which is the same in every picture and on messages to followers.

import { byType, type ByType } from '../../../base/by-type.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { clippedToLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import { shown } from '../../state/format.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { LogEntry, LoggedContent, Writes } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { isSetupEntry } from '../../topics/raft/setup-entry.ts';
import { shownContent } from '../../topics/raft/shown-content.ts';

const MAX_KEY = 9;

const clipped = (bytes: Bytes, maxLength: number): string =>
  clippedToLetters(shown(bytes), maxLength);

/** Clips a key or a value, so that a long one leaves space for the words around it. */
export const clipBytes = (bytes: Bytes): string => clipped(bytes, MAX_KEY);

/** Returns the name of a single key, or the count of several. */
export const keysLabel = (keys: readonly Bytes[]): string =>
  keys.length === 1
    ? clipBytes(keys[0] ?? '')
    : t('{count, plural, one {# key} other {# keys}}', { count: keys.length });

const ADMIN_COMMANDS: Readonly<Record<string, () => string>> = {
  'change-peer': () => t('change members'),
  'compact-log': () => t('compact the log'),
  'compute-hash': () => t('hash (context: a log entry)'),
  'verify-hash': () => t('verify (context: a log entry)'),
  'batch-split': () => t('split (context: a log entry)'),
  'prepare-merge': () => t('freeze (context: a log entry)'),
  'commit-merge': () => t('merge (context: a log entry)'),
  'rollback-merge': () => t('thaw (context: a log entry)'),
};

const TXN_STEPS = {
  prewrite: () => t('lock (context: a log entry)'),
  lock: () => t('lock (context: a log entry)'),
  commit: () => t('commit'),
  rollback: () => t('undo (context: a log entry)'),
  push: () => t('push (context: a log entry)'),
  unlock: () => t('unlock (context: a log entry)'),
};

const LABELS: ByType<EntryContent, string, [maxLength: number]> = {
  empty: () => t('no-op'),
  put: ({ key, value }, maxLength) => `${clipped(key, maxLength)} = ${clipped(value, maxLength)}`,
  delete: ({ key }, maxLength) => t('delete {keys}', { keys: clipped(key, maxLength) }),
  cas: ({ key }, maxLength) => t('swap {key}', { key: clipped(key, maxLength) }),
  batch: ({ writes }) =>
    writes.every(([, value]) => value === null)
      ? t('delete {keys}', { keys: keysLabel(writes.map(([key]) => key)) })
      : t('{count, plural, one {# write} other {# writes}}', { count: writes.length }),
  'delete-range': () => t('delete a range'),
  txn: ({ does, keys }) =>
    does === 'collect'
      ? t('collect garbage')
      : t('{operation} {key}', { operation: TXN_STEPS[does](), key: keysLabel(keys) }),
  // Commands without a friendly label fall back to their TiKV name.
  admin: ({ command }) => ADMIN_COMMANDS[command]?.() ?? command,
};

/** Describes writes as the put, delete or batch that makes them. */
export function asPlainWrite(writes: Writes): EntryContent {
  const [key, value] = writes[0]!;
  if (writes.length > 1) return { type: 'batch', writes };
  return value === null ? { type: 'delete', key } : { type: 'put', key, value };
}

/** A one-phase commit is labeled with what it writes, so that “commit” on a card does not mean two things. */
export const labeledContent = (content: LoggedContent): EntryContent =>
  content.onePhase ? asPlainWrite(content.onePhase) : shownContent(content);

/** A label such as `ann = 5`, `lock ann`, `split` or `no-op`. A write's key and value are clipped to `maxLength`. */
export const entryLabel = (content: LoggedContent, maxLength: number = MAX_KEY): string =>
  byType(LABELS, labeledContent(content), maxLength);

const deleting = (what: string): string[] => [t('delete (context: a log entry)'), what];

const ADMIN_LINES: Readonly<Record<string, () => string[]>> = {
  'change-peer': () => [t('change (context: members)'), t('members (context: a log entry)')],
  'compact-log': () => [t('compact (context: a log entry)'), t('the log (context: compact)')],
};

const LINES: ByType<EntryContent, string[] | undefined> = {
  empty: () => undefined,
  put: ({ key, value }) => [clipBytes(key), `= ${clipBytes(value)}`],
  delete: ({ key }) => deleting(clipBytes(key)),
  cas: ({ key }) => [t('swap (context: a log entry)'), clipBytes(key)],
  batch: ({ writes }) =>
    writes.every(([, value]) => value === null)
      ? deleting(keysLabel(writes.map(([key]) => key)))
      : undefined,
  'delete-range': () => deleting(t('a range (context: delete)')),
  txn: ({ does, keys }) =>
    does === 'collect'
      ? [t('collect (context: garbage)'), t('garbage (context: collect)')]
      : [TXN_STEPS[does](), keysLabel(keys)],
  admin: ({ command }) => ADMIN_LINES[command]?.(),
};

/** An entry's label for a tall cell. Its first line, which is its verb or its key, can stand for the whole. */
export const entryLines = (content: LoggedContent): string[] =>
  byType(LINES, labeledContent(content)) ?? [entryLabel(content)];

const SHORT_LABELS: Readonly<Record<string, () => string>> = {
  'change-peer': () => t('members (context: a log entry)'),
  'compact-log': () => t('compact (context: a log entry)'),
};

/** One word for an entry whose label is too long for a cell of one line, if there is such a word. */
export const shortEntryLabel = (content: EntryContent): string | undefined =>
  content.type === 'admin' ? SHORT_LABELS[content.command]?.() : undefined;

export const setupLabel = (): string => t('setup');

export const hiddenLabel = (): string => t('earlier (context: a log entry)');

export interface EntryDisplay {
  readonly label: string;
  /** Set for entries that Loom wrote to prepare the cluster. Their cells are gray. */
  readonly isSetup?: true;
}

/** An entry's label. Loom's own preparatory entries read “setup”, so that they are not mistaken for the user's. */
export const entryDisplay = (
  world: World,
  region: RegionId,
  entry: Omit<LogEntry, 'digest'>,
  maxLength?: number,
): EntryDisplay =>
  isSetupEntry(world, region, entry)
    ? { label: setupLabel(), isSetup: true }
    : { label: entryLabel(entry.content, maxLength) };
