// The short forms that only drawings need. Names, clocks, numbers and sentences are written in `projections`.

import { byType, type ByType } from '../../base/by-type.ts';
import { textOf } from '../../base/bytes.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { nodeName, shown } from '../../projections/state/format.ts';
import { whyWords } from '../../projections/clients/failure-words.ts';
import { isRaw, type ClientOutcome } from '../../tikv/client/request.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import type { Micros } from '../../tikv/ids.ts';

const NBSP = '\u00a0';

/** A length of time that runs while one looks: always the same digits. `19 ms`, `1.30 s`, `12.4 s`. */
export function stopwatch(micros: Micros): string {
  const millis = Math.round(Math.max(0, micros) / 1000);
  if (millis < 1000) return `${millis}${NBSP}ms`;
  const seconds = millis / 1000;
  return `${seconds < 10 ? seconds.toFixed(2) : seconds.toFixed(1)}${NBSP}s`;
}

/** What an entry does, in at most `most` characters: `a=3`, `no-op`. */
export const entryWord = (content: EntryContent, most = 6): string =>
  clipped(byType(CONTENTS, content), most);

const CONTENTS: ByType<EntryContent, string> = {
  empty: () => 'no-op',
  put: ({ key, value }) => `${textOf(key)}=${textOf(value)}`,
  delete: ({ key }) => `del ${textOf(key)}`,
  cas: ({ key }) => `cas ${textOf(key)}`,
  batch: () => 'batch',
  'delete-range': () => 'clear',
  txn: ({ does }) => TXN_WORDS[does],
  admin: ({ command }) => ADMIN_WORDS[command] ?? command,
};

/** Commands that change the Region itself. */
const ADMIN_WORDS: Readonly<Record<string, string>> = {
  'change-peer': 'conf',
  'compact-log': 'trim',
  'compute-hash': 'hash',
  'verify-hash': 'verify',
  'batch-split': 'split',
  'prepare-merge': 'freeze',
  'commit-merge': 'merge',
  'rollback-merge': 'thaw',
};

/** A prewrite writes the lock, a commit the write record: TiKV's names of the column families. */
const TXN_WORDS: Record<Extract<EntryContent, { type: 'txn' }>['does'], string> = {
  prewrite: 'lock',
  lock: 'lock',
  commit: 'write',
  rollback: 'undo',
  push: 'push',
  unlock: 'unlock',
  collect: 'gc',
};

/** `, use read`, where the other key space holds what was read; else nothing. */
export const elsewhereWord = ({ request, unseen }: Pick<Operation, 'request' | 'unseen'>): string =>
  unseen.length === 0 ? '' : `, use ${isRaw(request) ? 'read' : 'get'}`;

/** What the client is told, as short as a card is: `ok`, `ok: 3`, `failed: …`, `undetermined: …`. */
export function outcomeWord(
  { request, unseen, setback }: Pick<Operation, 'request' | 'unseen' | 'setback'>,
  outcome: ClientOutcome,
): string {
  if (outcome.status !== 'ok') return `${outcome.status}: ${whyWords(outcome, setback)}`;
  const { result } = outcome;
  const other = elsewhereWord({ request, unseen });
  switch (result.type) {
    case 'get':
      return result.value === null ? `ok: no such key${other}` : `ok: ${shown(result.value)}`;
    case 'scan':
      return result.pairs.length === 0
        ? `ok: no keys${other}`
        : `ok: ${result.pairs.map(([key, value]) => `${shown(key)}=${shown(value)}`).join(', ')}`;
    case 'keys':
      return result.keys.length === 0 ? 'ok: no keys' : `ok: ${result.keys.map(shown).join(', ')}`;
    case 'cas':
      return result.succeeded
        ? 'ok: swapped'
        : `not swapped: it was ${result.previous === null ? 'absent' : shown(result.previous)}`;
    default:
      return 'ok';
  }
}

const PATHS = {
  local: 'lease read',
  'read-index': 'read index',
  replica: 'replica read',
} as const;

/** How a read was answered: `S2, by lease`; null where no store has read for it. */
export const servedWord = ({ served }: Operation): string | null =>
  served === null ? null : `${nodeName(served.store)}, ${PATHS[served.path]}`;

/** The text, cut to `most` characters with an ellipsis. */
export const clipped = (text: string, most: number): string =>
  text.length <= most ? text : `${text.slice(0, most - 1)}…`;

/** What must stay on one line: `a = 1`, `term 9`, `1.5 s`. */
const BOUND = / = |\b(?:[Tt]erm|[Ee]ntry|Region|[Oo]peration) (?=\d)|(?<=\d) (?=m?s\b)/g;

/** The same text, which cannot break inside a pair, or between a number and its word. This is typography only. */
export const unbroken = (text: string): string =>
  text.replace(BOUND, (bound) => bound.replaceAll(' ', NBSP));
