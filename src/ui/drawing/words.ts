// The short forms that only drawings need. Names, clocks, numbers and sentences are written in `projections`.

import { perLanguage, t } from '../../language/translate.ts';
import { byType, type ByType } from '../../base/by-type.ts';
import { printable } from '../../base/printable.ts';
import { clippedToLetters } from '../../language/text-width.ts';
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

/** `, use read`, where the other key space holds what was read; else nothing. */
export const elsewhereWord = ({ request, unseen }: Pick<Operation, 'request' | 'unseen'>): string =>
  unseen.length === 0 ? '' : t(', use {verb}', { verb: isRaw(request) ? 'read' : 'get' });

const okWith = (found: readonly string[]): string => t('ok: {found}', { found: found.join(', ') });

/** What the client is told, as short as a card is: `ok`, `ok: 3`, `failed: …`, `undetermined: …`. */
export function outcomeWord(
  { request, unseen, setback }: Pick<Operation, 'request' | 'unseen' | 'setback'>,
  outcome: ClientOutcome,
): string {
  if (outcome.status !== 'ok') {
    const why = whyWords(outcome, setback);
    return outcome.status === 'failed'
      ? t('failed: {why}', { why })
      : t('undetermined: {why}', { why });
  }
  const { result } = outcome;
  const advice = elsewhereWord({ request, unseen });
  switch (result.type) {
    case 'get':
      return result.value === null
        ? t('ok: no such key{advice}', { advice })
        : okWith([shown(result.value)]);
    case 'scan':
      return result.pairs.length === 0
        ? t('ok: no keys{advice}', { advice })
        : okWith(result.pairs.map(([key, value]) => `${shown(key)}=${shown(value)}`));
    case 'keys':
      return result.keys.length === 0 ? t('ok: no keys') : okWith(result.keys.map(shown));
    case 'cas':
      if (result.succeeded) return t('ok: swapped');
      return result.previous === null
        ? t('not swapped: it was absent')
        : t('not swapped: it was {value}', { value: shown(result.previous) });
    default:
      return t('ok');
  }
}

/** How a read was answered: `S2, by lease`; null where no store has read for it. */
export const servedWord = ({ served }: Operation): string | null =>
  served === null
    ? null
    : t('{store}, {path, select, local {lease read} replica {replica read} other {read index}}', {
        store: nodeName(served.store),
        path: served.path,
      });

/** What must stay on one line: `a = 1`, `1 − d`, `term 9`, `1.5 s`. */
const BOUND =
  / [=+−] |\b(?:[Tt]erm|[Ee]ntry|Region|[Oo]peration) (?=\d)|(?<=任期|日志|第) (?=\d)|(?<=\d) (?=m?s\b)/g;

/** The same text, which cannot break inside a pair, or between a number and its word. This is typography only. */
export const unbroken = (text: string): string =>
  text.replace(BOUND, (bound) => bound.replaceAll(' ', NBSP));
