// The textbook test of whether a schedule is conflict-serializable as written, which needs no run. Two steps conflict if
// they belong to different transactions, touch the same key, and at least one writes it. Transactions that roll back are
// ignored.

import { isInRange, type Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { printStep } from './print-schedule.ts';
import { isChange, nameOfTxn, txnsOf, type Schedule, type ScheduleStep } from './schedule.ts';

/** A pair of conflicting steps, which means that the first step's transaction must precede the second's. */
type Conflict = readonly [ScheduleStep, ScheduleStep];

export type ConflictTest =
  | { readonly isSerializable: true; readonly order: readonly number[] }
  | { readonly isSerializable: false; readonly cycle: readonly Conflict[] };

const touches = (step: ScheduleStep, key: Bytes): boolean =>
  step.does === 'scan' ? isInRange(key, step) : 'key' in step && step.key === key;

const changesWhatIsTouched = (writer: ScheduleStep, other: ScheduleStep): boolean =>
  isChange(writer) && touches(other, writer.key);

export function testConflicts(schedule: Schedule): ConflictTest {
  const aborted = schedule.steps.flatMap(({ does, txn }) => (does === 'rollback' ? txn : []));
  const steps = schedule.steps.filter(({ txn }) => !aborted.includes(txn));
  const edges: Conflict[] = [];
  for (const [index, later] of steps.entries())
    for (const earlier of steps.slice(0, index))
      if (
        earlier.txn !== later.txn &&
        (changesWhatIsTouched(earlier, later) || changesWhatIsTouched(later, earlier)) &&
        !edges.some(([from, to]) => from.txn === earlier.txn && to.txn === later.txn)
      )
        edges.push([earlier, later]);
  const order: number[] = [];
  for (let left = txnsOf({ steps }); left.length > 0;) {
    const waiting = left;
    const free = left.find(
      (txn) => !edges.some(([from, to]) => to.txn === txn && waiting.includes(from.txn)),
    );
    if (free === undefined) return { isSerializable: false, cycle: shortestCycle(edges) };
    order.push(free);
    left = left.filter((txn) => txn !== free);
  }
  return { isSerializable: true, order };
}

/** Returns the shortest cycle in the conflict graph. It loops forever if there is none, so callers must check first. */
function shortestCycle(edges: readonly Conflict[]): Conflict[] {
  let paths = edges.toSorted(([a], [b]) => a.txn - b.txn).map((edge) => [edge]);
  for (;;) {
    const closed = paths.find((path) => path[0]?.[0].txn === path.at(-1)?.[1].txn);
    if (closed !== undefined) return closed;
    paths = paths.flatMap((path) =>
      edges.filter(([from]) => from.txn === path.at(-1)?.[1].txn).map((edge) => [...path, edge]),
    );
  }
}

/** Prints a step without its value, to keep the explanation short. */
const printWithoutValue = (step: ScheduleStep): string =>
  printStep(isChange(step) ? { txn: step.txn, does: step.does, key: step.key } : step);

export function conflictWords(test: ConflictTest): string {
  if (test.isSerializable)
    return test.order.length === 0
      ? t('As written, it is conflict-serializable, because nothing commits.')
      : t('As written, it is conflict-serializable, in the order {order}.', {
          order: series(test.order.map(nameOfTxn)),
        });
  const { cycle } = test;
  return t('As written, it is not conflict-serializable: {cycle} is a cycle ({conflicts}).', {
    cycle: [...cycle, ...cycle.slice(0, 1)].map(([from]) => nameOfTxn(from.txn)).join(' → '),
    conflicts: series(
      cycle.map(([from, to]) =>
        t('{first} before {second}', {
          first: printWithoutValue(from),
          second: printWithoutValue(to),
        }),
      ),
    ),
  });
}
