// A recording from outside is never refused for its age: it is rebased, which equals a replay if it fits. This file
// decides whether the result is the history that its maker saw, and says so if it is not.

import { clock, plural } from '../projections/words/format.ts';
import type { Dropped, Fitted } from '../sim/rebase.ts';
import { printCommand } from './print-command.ts';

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

/** Why the history differs and what Loom did about it. The dropped commands are listed after this. */
export function divergenceWords({ stated, dropped }: Divergence): string {
  const finding =
    stated === null ? 'Its commands no longer fit its events' : 'Its hash does not match';
  const count = plural(dropped.length, 'command');
  const rest = dropped.length === 0 ? '.' : `, except ${count}:`;
  return `${finding}: it was edited, or made by an early version of Loom. Loom ran its commands at their recorded times${rest}`;
}
