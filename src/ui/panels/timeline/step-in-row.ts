// Arrow key navigation along a timeline row whose items share one tab stop.

import { ARROW_STEPS } from '../../components/arrow-focus.ts';

const STEPS: typeof ARROW_STEPS = { ...ARROW_STEPS, Home: -Infinity, End: Infinity };

/** Returns the item that a navigation key moves to, or undefined for any other key. */
export function stepInRow<Item>(row: readonly Item[], from: Item, key: string): Item | undefined {
  const step = STEPS[key];
  if (step === undefined) return undefined;
  return row[Math.max(0, Math.min(row.length - 1, row.indexOf(from) + step))];
}
