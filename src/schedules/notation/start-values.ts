// Chooses start values that cannot hide an anomaly. The verdict compares values, so it misses a write that changes
// nothing, as `A := A * 2` does while A is 0. (schedules.md#notation)

import { bytesOf, isInRange, type Bytes } from '../../base/bytes.ts';
import { isTrue } from '../../base/expression-interpreter.ts';
import { isChange, programsOf, startValues, type ChangeStep, type Schedule } from './schedule.ts';
import {
  computeValue,
  COUNT,
  defaultWriteValues,
  evaluateOver,
  literalsIn,
  spellsNumber,
  unknownNames,
} from './step-values.ts';

type Start = Schedule['start'];

interface TriedWrite {
  readonly step: ChangeStep;
  readonly before: Bytes | null;
  /** Null if the write's condition is false, or if its expression has no value. */
  readonly value: Bytes | null;
}

/** Works out what each write would do if its transaction ran alone. That does not depend on the order of the steps. */
function tryWrites(schedule: Schedule): TriedWrite[] {
  const defaults = defaultWriteValues(schedule);
  const start = startValues(schedule);
  return programsOf(schedule).flatMap((program) => {
    const values = new Map(start);
    const read = new Map<Bytes, Bytes | null>();
    return program.flatMap((step): TriedWrite[] => {
      if (step.does === 'scan') {
        const found = [...values].filter(([key]) => isInRange(key, step));
        read.set(COUNT, `${found.filter(([, value]) => value !== null).length}`);
        for (const [key, value] of found) read.set(key, value);
      }
      if (!('key' in step)) return [];
      const before = values.get(step.key) ?? null;
      if (!isChange(step)) {
        read.set(step.key, before);
        return [];
      }
      const holds = step.condition === undefined ? null : evaluateOver(step.condition, read);
      if (holds !== null && !(holds.ok && isTrue(holds.value)))
        return [{ step, before, value: null }];
      const value =
        step.value === undefined
          ? (defaults.get(schedule.steps.indexOf(step)) ?? null)
          : computeValue(step.value, read);
      values.set(step.key, value);
      return step.does === 'delete' ? [] : [{ step, before, value }];
    });
  });
}

/** Returns the writes that give their key the value that it already has. */
export const idleWrites = (schedule: Schedule): ChangeStep[] =>
  tryWrites(schedule).flatMap(({ step, before, value }) =>
    value !== null && value === before ? step : [],
  );

/** Counts the writes that a reader could not tell from no write, or from another one. The former count double. */
function hiddenWrites(schedule: Schedule): number {
  const writes = tryWrites(schedule);
  const isRepeat = ({ step, value }: TriedWrite, index: number): boolean =>
    writes.slice(0, index).some((other) => other.step.key === step.key && other.value === value);
  const idle = writes.filter(({ before, value }) => value === null || value === before);
  return 2 * idle.length + writes.filter(isRepeat).length;
}

const namesIn = (expression = ''): Bytes[] =>
  unknownNames(expression, () => false).map(({ name }) => bytesOf(name));

/** The values that might make a condition on this key true: those that it names, and their neighbors. */
function conditionValues(writes: readonly ChangeStep[], key: Bytes): Bytes[] {
  return writes
    .flatMap(({ condition = '' }) =>
      namesIn(condition).includes(key) ? literalsIn(condition) : [],
    )
    .flatMap((value) =>
      spellsNumber(value) ? [0, 1, -1].map((by) => `${Number(value) + by}`) : value,
    );
}

/** Limits the search, which runs on every keystroke. */
const CANDIDATES_MAX = 9;

/** Returns start values for the keys that have none, or nothing if starting them all at 0 hides no more than others do. */
export function chooseStart(schedule: Schedule): Start {
  const writes = programsOf(schedule).flat().filter(isChange);
  const involved = new Set(
    writes.flatMap(({ key, value, condition }) =>
      value === undefined ? namesIn(condition) : [key, ...namesIn(value), ...namesIn(condition)],
    ),
  );
  const open = startValues(schedule).flatMap(([key, value]) =>
    value !== null && involved.has(key) && schedule.start.every(([each]) => each !== key)
      ? key
      : [],
  );
  if (open.length === 0) return [];
  const costOf = (start: Start): number =>
    hiddenWrites({ ...schedule, start: [...schedule.start, ...start] });
  const zeros: Start = open.map((key) => [key, '0']);
  const costOfZeros = costOf(zeros);
  if (costOfZeros === 0) return [];
  // A product such as `x*y` needs all of its keys changed at once, so begin there, and then improve one key at a time.
  let best: Start = open.map((key, index) => [key, `${100 * (index + 1)}`]);
  let cost = costOf(best);
  for (const [index, key] of open.entries()) {
    const candidates = new Set([`${1000 * (index + 1)}`, '0', ...conditionValues(writes, key)]);
    for (const value of [...candidates].slice(0, CANDIDATES_MAX)) {
      const tried = best.with(index, [key, value]);
      const triedCost = cost === 0 ? 0 : costOf(tried);
      if (triedCost < cost) [best, cost] = [tried, triedCost];
    }
  }
  return cost < costOfZeros ? best : [];
}
