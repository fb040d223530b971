// Checks whether an imported recording replayed to the history that its author saw. Old recordings are never refused:
// they are rebased (commands run at their recorded times), which equals a replay if they still fit.

import { t } from '../../language/translate.ts';
import { refusalWords } from '../../projections/topics/commands/refusal-words.ts';
import { clock } from '../../projections/state/format.ts';
import type { DroppedCommand, RebaseCheck } from '../../sim/rebase.ts';
import { printCommand } from '../commands/print-command.ts';

/** How a history differs from the one that was recorded. */
export interface Divergence {
  /** The hash stated in the file or link, or null if there is none. */
  readonly stated: string | null;
  readonly hash: string;
  /** One sentence for each command that could not be issued. */
  readonly dropped: readonly string[];
}

/** Null if nothing shows that the history differs. A stated hash settles the question. */
export function divergenceOf(
  { hash, dropped, fits }: RebaseCheck,
  stated: string | null,
): Divergence | null {
  const isSame = dropped.length === 0 && (stated === null ? fits : stated === hash);
  return isSame ? null : { stated, hash, dropped: droppedWords(dropped) };
}

/** `reasonFor` formats each refusal. */
export const droppedWords = (
  dropped: readonly DroppedCommand[],
  reasonFor = refusalWords,
): string[] =>
  dropped.map(({ index, at, command, refusal }) => {
    const time = clock(at);
    const line = printCommand(command);
    const reason = reasonFor(refusal);
    return index === null
      ? t('The new command at {time} s ({line}): {reason}', { time, line, reason })
      : t('Command {number} at {time} s ({line}): {reason}', {
          number: index + 1,
          time,
          line,
          reason,
        });
  });
