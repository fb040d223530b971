// Checks whether replaying an imported recording reproduced the run that its author saw. Old recordings are never
// rejected. Their commands are rerun at the recorded times, which gives an exact replay if nothing has changed.

import { t } from '../../language/translate.ts';
import { refusalWords } from '../../projections/topics/commands/refusal-words.ts';
import { clock } from '../../projections/state/format.ts';
import type { DroppedCommand, RebaseCheck } from '../../sim/rebase.ts';
import { printCommand } from '../commands/print-command.ts';

export interface Divergence {
  /** The hash stated in the file or link, or null if there is none. */
  readonly stated: string | null;
  readonly hash: string;
  /** One sentence for each command that could not be issued. */
  readonly dropped: readonly string[];
}

/** Returns how a replay diverged, or null if it matched. Compares hashes if the file has one, or else trusts `fits`. */
export function divergenceOf(
  { hash, dropped, fits }: RebaseCheck,
  stated: string | null,
): Divergence | null {
  const isSame = dropped.length === 0 && (stated === null ? fits : stated === hash);
  return isSame ? null : { stated, hash, dropped: droppedWords(dropped) };
}

/** Returns a sentence for each command that the replay had to drop, using `reasonFor` to explain why. */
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
