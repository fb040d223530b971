// Keyboard navigation along a timeline row whose items share one tab stop.

import type { KeyboardEvent } from 'react';
import { ARROW_STEPS } from '../../components/arrow-focus.ts';

const STEPS: typeof ARROW_STEPS = { ...ARROW_STEPS, Home: -Infinity, End: Infinity };

/** Creates a key handler. The arrow keys, Home and End choose another item, and Enter opens the current one. */
export const rowKeyHandler =
  <Item>(row: readonly Item[], current: Item, choose: (item: Item) => void, open: () => void) =>
  (event: KeyboardEvent): void => {
    const step = STEPS[event.key];
    if (event.key === 'Enter') open();
    else if (step === undefined) return;
    else choose(row[Math.max(0, Math.min(row.length - 1, row.indexOf(current) + step))] ?? current);
    event.preventDefault();
    event.stopPropagation();
  };
