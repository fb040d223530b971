// Prints a schedule in Loom's canonical notation, which parses back to the same schedule.

import { textOf, type Bytes } from '../../base/bytes.ts';
import { printable } from '../../base/printable.ts';
import { isChange, type Schedule, type ScheduleStep } from './schedule.ts';
import { COUNT, literalOf, quoted } from './step-values.ts';

const LETTERS: Readonly<Record<ScheduleStep['does'], string>> = {
  begin: 'b',
  read: 'r',
  lock: 'l',
  write: 'w',
  insert: 'i',
  delete: 'd',
  scan: 's',
  commit: 'c',
  rollback: 'a',
};

/** Quotes a key unless it is a plain word. Subscripts and full-width letters need quotes to survive parsing. */
export function printKey(key: Bytes): string {
  const text = textOf(key);
  const isBare =
    /^[\p{L}\p{N}_]+$/u.test(text) && text === text.normalize('NFKC') && text === printable(key);
  return isBare ? text : quoted(key);
}

/** Returns the expression for a key's last read value, in which a missing key can count as 0. Null if it has none. */
export function nameFor(key: Bytes, mayBeMissing: boolean): string | null {
  const name = printKey(key);
  if (!/^[\p{L}_]/u.test(name) || name === 'if' || name === COUNT) return null;
  return mayBeMissing ? `(${name}??0)` : name;
}

export function printStep(step: ScheduleStep): string {
  const head = `${LETTERS[step.does]}${step.txn}`;
  if (step.does === 'scan')
    return `${head}(${step.from && printKey(step.from)}..${step.to && printKey(step.to)})`;
  if (!('key' in step)) return head;
  const { value, condition } = isChange(step) ? step : {};
  // Untranslated: this is the notation.
  const rest = `${value ? `=${value}` : ''}${condition ? ` if ${condition}` : ''}`;
  return `${head}(${printKey(step.key)}${rest})`;
}

export const printSchedule = ({ start, steps }: Schedule): string =>
  [
    ...start.map(([key, value]) => `${printKey(key)}=${literalOf(value)}`),
    ...steps.map(printStep),
  ].join(' ');
