// Describes the target of a switch between histories (alternative timelines of a cluster), and replays a cluster to that
// target from the last point that it shares with the live history.

import { equalPlain } from '../../base/plain.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { actionAround } from '../../sim/mark.ts';
import { rebaseOn } from '../../sim/rebase.ts';
import { planOf, type Recording } from '../../sim/recording.ts';
import { ReplayRefused, replayOnTo, type Cut, type ReplayOptions } from '../../sim/replay.ts';
import type { Micros } from '../../tikv/ids.ts';
import { droppedWords } from '../recording/divergence.ts';

/** Where a replay should stop: at the recording's end, or at `cut` if given. `without` is the index of a command to skip. */
export interface Destination {
  readonly recording: Recording;
  readonly cut?: Cut;
  readonly without?: number;
  /** Set if the copy is only for a dry run and never becomes the live history. */
  readonly isTrial?: true;
}

/** Counts the leading commands that two recordings share. Returns null if they start from different clusters. */
export function sharedCommands(a: Recording, b: Recording): number | null {
  if (!equalPlain(planOf(a), planOf(b))) return null;
  const differs = a.commands.findIndex((timed, i) => !equalPlain(timed, b.commands[i]));
  return differs < 0 ? a.commands.length : differs;
}

/** Returns the time at which the destination's history diverges from `live`, or null if they share nothing. */
export function divergenceTime(
  live: Recording,
  { recording, cut, without }: Destination,
): Micros | null {
  const shared = sharedCommands(live, recording);
  if (shared === null) return null;
  const next = Math.min(shared, without ?? shared);
  const atOf = ({ commands, end }: Recording): Micros => (commands[next] ?? end)?.at ?? 0;
  return Math.min(atOf(live), atOf(recording), cut?.at ?? Infinity);
}

/**
 * Whether undoing this action means adapting later ones, because it or a later one converted the sample keys between
 * raw and transactional.
 */
const needsAdapting = ({ commands }: Recording, index: number): boolean =>
  actionAround(commands, index).to < commands.length &&
  commands.slice(index).some(({ mark }) => mark?.role === 'convert');

/**
 * Advances a conductor to the destination. Returns a sentence for each command that no longer applies.
 * @throws ReplayRefused if the recording does not replay as it was recorded.
 */
export async function runTo(
  conductor: Conductor,
  { recording, cut, without }: Destination,
  progress: Pick<ReplayOptions, 'onProgress'> = {},
): Promise<readonly string[]> {
  if (cut !== undefined) {
    await replayOnTo(conductor, recording, cut, progress);
    return [];
  }
  if (without !== undefined && needsAdapting(recording, without))
    return (await import('../what-if/undo.ts')).runWithout(conductor, recording, without, progress);
  const edit = without === undefined ? null : ({ type: 'remove', index: without } as const);
  const { fits, dropped } = await rebaseOn(conductor, recording, edit, progress);
  if (edit === null && (!fits || dropped.length > 0))
    throw new ReplayRefused({ kind: 'history-differs' });
  return droppedWords(dropped);
}
