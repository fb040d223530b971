// Finds the change to one of Tune's controls that the narrator follows.

import { SECOND, type Micros } from '../../../tikv/ids.ts';
import type { Tuning } from '../../../tikv/tuning.ts';
import type { World } from '../../state/world.ts';
import type { Claim, Narration } from './narration.ts';

/** Long enough to read an outcome at real-time speed. */
export const OUTCOME_TIME: Micros = 4 * SECOND;

export interface TuneChange extends Tuning {
  readonly at: Micros;
  /** Whether the user has sent a request since. */
  readonly isFollowed: boolean;
}

export interface TuneStory {
  readonly narration: Narration;
  /** When this became the outcome, or Infinity while the change is still taking effect. */
  readonly settledAt: Micros;
}

/** Returns the user's last change, unless anything but one action with requests has come after it. */
export function lastChange({ deeds: { list } }: World): TuneChange | null {
  const i = list.findLastIndex(({ command }) => command.type !== 'request');
  const issued = list[i];
  if (issued?.command.type !== 'tune') return null;
  const later = new Set(list.slice(i + 1).map(({ action }) => action));
  const { control, value } = issued.command;
  return later.size > 1 ? null : { control, value, at: issued.at, isFollowed: later.size > 0 };
}

export const tunedClaim = ({ control, value }: Tuning): Claim => ({
  type: 'tuned',
  control,
  value,
});
