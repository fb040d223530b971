// Produces the short labels for the rows of the steps table, and the names of the transaction modes.

import type { BytesRange } from '../../../base/bytes.ts';
import { clipped, escapeControls } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import type { Mode, StepKind } from '../../../sim/mark.ts';
import { series, shown } from '../../state/format.ts';
import { isBalance } from '../../state/mvcc.ts';
import type { TxnStep } from '../../topics/attempts/attempt.ts';

const NAMED_MAX = 4;
const EXPRESSION_MAX = 40;

export function shortList(words: readonly string[]): string {
  const more = words.length - NAMED_MAX;
  const rest = more > 0 ? [t('and {more} more', { more })] : [];
  return series([...words.slice(0, NAMED_MAX), ...rest]);
}

type Labeled = Pick<TxnStep, 'does' | 'keys' | 'value' | 'expression'> & {
  readonly range?: BytesRange;
};

const SIGNS: Readonly<Record<string, string>> = { '+': '+', '-': '−', '*': '×', '/': '/' };

/** Formats `100*2-x` as `100 × 2 − x`. */
export const expressionWords = (expression: string): string =>
  clipped(
    escapeControls(expression).replace(
      /('(?:[^'\\]|\\.)*')|(?<=[\p{L}\p{N})]) ?([-+*/]) ?/gu,
      (_, quoted?: string, sign = '') => quoted ?? ` ${SIGNS[sign as string]} `,
    ),
    EXPRESSION_MAX,
  );

/** Formats a written value. A relative write such as `-30` is shown with its base, as `100 − 30`. */
function writtenWords({ value, expression }: Labeled): string {
  if (expression === undefined) return shown(value ?? '');
  if (!/^[+-]\d+$/.test(expression)) return expressionWords(expression);
  return isBalance(value ?? null)
    ? expressionWords(`${Number(value) - Number(expression)}${expression}`)
    : shown(value ?? '');
}

export function stepLabel(step: Labeled): string {
  const key = shortList(step.keys.map(shown));
  switch (step.does) {
    case 'read':
      return t('Read {name}', { name: key });
    case 'lock':
      return t('Lock and read {key}', { key });
    case 'write':
      return step.value === undefined
        ? t('Write {key}', { key })
        : t('Write {key} = {value}', { key, value: writtenWords(step) });
    case 'insert':
      return t('Insert {key} = {value}', { key, value: writtenWords(step) });
    case 'delete':
      return t('Delete {key}', { key });
    case 'scan': {
      const { from = '', to = '' } = step.range ?? {};
      return from === '' && to === ''
        ? t('Scan all keys')
        : t('Scan {range}', { range: `${from && shown(from)}…${to && shown(to)}` });
    }
    case 'commit':
    case 'rollback':
      return STEP_VERBS[step.does]();
  }
}

export const STEP_VERBS: Readonly<Record<StepKind, () => string>> = {
  read: () => t('Read'),
  write: () => t('Write'),
  lock: () => t('Lock and read'),
  delete: () => t('Delete'),
  insert: () => t('Insert'),
  scan: () => t('Scan'),
  commit: () => t('Commit'),
  rollback: () => t('Roll back'),
};

export const MODE_WORDS: Readonly<Record<Mode, () => readonly [name: string, meaning: string]>> = {
  none: () => [t('no transaction'), t('Each write commits at once. A rollback undoes nothing.')],
  'read-committed': () => [
    t('read committed'),
    t('Each read gets the newest value. A write locks first.'),
  ],
  optimistic: () => [t('optimistic'), t('Reads see a snapshot. Writes are checked at the commit.')],
  pessimistic: () => [
    t('pessimistic'),
    t('Reads see a snapshot. A write locks first. TiDB’s default.'),
  ],
  'lock-reads': () => [
    t('lock reads too'),
    t('Reads also take exclusive locks, like SELECT … FOR UPDATE.'),
  ],
};
