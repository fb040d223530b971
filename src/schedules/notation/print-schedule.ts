// Prints a schedule in Loom's canonical notation, which parses back to the same schedule.

import { textOf, type Bytes } from '../../base/bytes.ts';
import { printable } from '../../base/printable.ts';
import { keySpellings } from './key-spellings.ts';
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

export function spellStep(step: ScheduleStep, spellKey: (key: Bytes) => string): string {
  const head = `${LETTERS[step.does]}${step.txn}`;
  if (step.does === 'scan')
    return `${head}(${step.from && printKey(step.from)}..${step.to && printKey(step.to)})`;
  if (!('key' in step)) return head;
  const { value, condition } = isChange(step) ? step : {};
  // Untranslated: this is the notation.
  const rest = `${value ? `=${value}` : ''}${condition ? ` if ${condition}` : ''}`;
  return `${head}(${spellKey(step.key)}${rest})`;
}

export const printStep = (step: ScheduleStep): string => spellStep(step, printKey);

/** Prints a step without its value and its condition, to keep an explanation short. */
export const printBareStep = (step: ScheduleStep): string =>
  printStep(isChange(step) ? { txn: step.txn, does: step.does, key: step.key } : step);

export const spellSchedule = ({ start, steps }: Schedule, spellKey = printKey): string =>
  [
    ...start.map(([key, value]) => `${spellKey(key)}=${literalOf(value)}`),
    ...steps.map((step) => spellStep(step, spellKey)),
  ].join(' ');

/** Separate keys that would be read back as one, such as `X` and `x`, get quotes. */
export function printSchedule(schedule: Schedule): string {
  // Quote all keys, because quoting only some can change which of the others look like versions.
  return spellSchedule(schedule, keySpellings(schedule).length > 0 ? quoted : printKey);
}
