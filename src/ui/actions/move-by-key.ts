// Handles the keys that move the playhead. This works even before the timeline's drawing code has loaded.

import { SECOND, type Micros } from '../../tikv/ids.ts';
import type { WorldSource } from '../state/cluster/world-source.ts';

const TENTH: Micros = 100_000;

/** Moves the playhead for a key press. Returns false if the key is not handled. */
export function moveByKey(
  { lookBack }: Pick<WorldSource, 'lookBack'>,
  key: string,
  isLargeStep: boolean,
): boolean {
  const by = MOVES[key];
  if (key === 'Home') lookBack.to(lookBack.begins());
  else if (key === 'End') lookBack.backToNow();
  else if (by === undefined) return false;
  // The playhead cannot move forward from the present.
  else if (by < 0 || lookBack.looking !== null) lookBack.moveBy(isLargeStep ? by * 10 : by);
  return true;
}

const MOVES: Readonly<Record<string, Micros>> = {
  ArrowLeft: -TENTH,
  ArrowDown: -TENTH,
  ArrowRight: TENTH,
  ArrowUp: TENTH,
  PageUp: 5 * SECOND,
  PageDown: -5 * SECOND,
};
