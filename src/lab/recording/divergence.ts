// A recording from outside is never refused for its age: it is rebased, which equals a replay if it fits. This file
// decides whether the result is the history that its maker saw.

import { clock } from '../../projections/state/format.ts';
import type { Dropped, Fitted } from '../../sim/rebase.ts';
import { printCommand } from '../commands/print-command.ts';

/** How a history differs from the one that was recorded. */
export interface Divergence {
  /** The hash that the file or link states; null if it states none. */
  readonly stated: string | null;
  readonly hash: string;
  /** One sentence for each command that could not be given. */
  readonly dropped: readonly string[];
}

/** Null if nothing shows that the history differs. A stated hash settles the question. */
export function divergenceOf(
  { hash, dropped, fits }: Fitted,
  stated: string | null,
): Divergence | null {
  const isSame = dropped.length === 0 && (stated === null ? fits : stated === hash);
  return isSame ? null : { stated, hash, dropped: droppedWords(dropped) };
}

export const droppedWords = (dropped: readonly Dropped[]): string[] =>
  dropped.map(({ index, at, command, reason }) => {
    const which = index === null ? 'The new command' : `Command ${index + 1}`;
    return `${which} at ${clock(at)} s (${printCommand(command)}): ${reason}`;
  });
