// Renders the steps table as text for the console, handouts and screen readers.

import { paragraph, t } from '../../../language/translate.ts';
import { nodeName, series, shown, valueWord } from '../../state/format.ts';
import { verdictWords } from '../../topics/attempts/verdict-words.ts';
import { nameWord } from '../../topics/transactions/txn-words.ts';
import type { KeyStack } from './key-stacks.ts';
import type { StepsRow } from './row.ts';
import type { StepsTable } from './steps-table.ts';

export function rowText({ type, txn, client, label, value, note, why }: StepsRow): string {
  const who = type === 'start' || type === 'incident' ? '' : `${nameWord(txn) || client}: `;
  const remarks = series([note ?? [], why ?? []].flat());
  return `${who}${label}${value === undefined ? '' : ` → ${value}`}${remarks && ` (${remarks})`}`;
}

export function stackText({ key, versions, locks }: KeyStack): string {
  const activeLocks = locks.flatMap(({ to, holder, timeLeft }) =>
    to === null ? [t('locked by {holder}', { holder }), timeLeft ?? []].flat() : [],
  );
  const values = versions.map(({ value, stamp }) => `${valueWord(value)} ${stamp}`.trim());
  return `${shown(key)}: ${series([...values, ...activeLocks])}`;
}

export const rowLines = ({ rows }: StepsTable): string[] =>
  rows.filter(({ type }) => type !== 'gap').map(rowText);

export function stepsText(table: StepsTable): string {
  const { stacks, verdict } = table;
  const lines = rowLines(table);
  return [
    ...(lines.length === 0 ? [t('No transaction has begun yet.')] : lines),
    ...stacks.map(stackText),
    ...(verdict === null ? [] : [paragraph(verdictWords(verdict).map((words) => words || null))]),
  ].join('\n');
}

/** Names a key's leader in its heading. */
export function leaderText({ leader, hasNewLeader }: KeyStack): string {
  if (leader === null) return t('no leader');
  const store = nodeName(leader);
  return hasNewLeader ? t('now on {store}', { store }) : t('on {store}', { store });
}
