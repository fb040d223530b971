// Enumerates the orders (interleavings) of a schedule's transactions. An order lists whose step comes next, as in
// `010011`, where 0 is the lowest-numbered transaction.

import { must } from '../../base/assert.ts';
import { below, newRng } from '../../base/rng.ts';
import { programsOf, txnsOf, type Schedule } from './schedule.ts';

/** If there are more interleavings than this, only a sample of this size is run. */
export const ORDERS_MAX = 2000;
/** With up to this many interleavings, all isolation modes run automatically. With more, only the selected one does. */
export const ALL_MODES_MAX = 200;

export interface OrderList {
  /** The total number of interleavings. It is approximate above 2^53. */
  readonly total: number;
  /** The orders that will run, sorted. */
  readonly orders: readonly string[];
  readonly isSample: boolean;
}

export function interleavingOf(schedule: Schedule): string {
  const txns = txnsOf(schedule);
  return schedule.steps.map(({ txn }) => txns.indexOf(txn)).join('');
}

/** Checks whether `order` is a valid interleaving, with one digit for each step of the schedule. */
export const isOrderOf = (schedule: Schedule, order: unknown): order is string =>
  typeof order === 'string' &&
  order.split('').toSorted().join('') === interleavingOf(serialForm(schedule));

/** Maps each position in an order to the index of its step in the schedule. */
export function indexesOf(schedule: Schedule, order: string): number[] {
  const programs = txnsOf(schedule).map((txn) =>
    schedule.steps.flatMap((step, index) => (step.txn === txn ? index : [])),
  );
  return order.split('').map((digit) => must(programs[Number(digit)]?.shift(), 'a step'));
}

export const inOrder = (schedule: Schedule, order: string): Schedule => ({
  ...schedule,
  steps: indexesOf(schedule, order).flatMap((index) => schedule.steps[index] ?? []),
});

/** Returns the schedule with its transactions run serially, the canonical form that all its interleavings share. */
export const serialForm = (schedule: Schedule): Schedule => ({
  ...schedule,
  steps: programsOf(schedule).flat(),
});

export function listOrders(schedule: Schedule): OrderList {
  const lengths = programsOf(schedule).map(({ length }) => length);
  let total = 1;
  let placed = 0;
  for (const length of lengths)
    for (let step = 1; step <= length; step++) total = (total * ++placed) / step;
  const isSample = total > ORDERS_MAX;
  const orders = isSample ? sampleOf(interleavingOf(serialForm(schedule))) : allOrders(lengths);
  return { total, orders, isSample };
}

function allOrders(left: readonly number[]): string[] {
  if (left.every((count) => count === 0)) return [''];
  return left.flatMap((count, digit) =>
    count === 0 ? [] : allOrders(left.with(digit, count - 1)).map((rest) => `${digit}${rest}`),
  );
}

/** Samples `ORDERS_MAX` orders uniformly at random. The seed is fixed, so the sample is always the same. */
function sampleOf(serial: string): string[] {
  const rng = newRng(1, 'orders');
  const sample = new Set<string>();
  while (sample.size < ORDERS_MAX) {
    const left = serial.split('');
    sample.add(Array.from(serial, () => left.splice(below(rng, left.length), 1)[0]).join(''));
  }
  return [...sample].toSorted();
}
