// A recording from outside is never refused for its age: it is rebased, which equals a replay if it fits. This file
// decides whether the result is the history that its maker saw.

import { t } from '../../language/translate.ts';
import { refusalWords } from '../../projections/topics/commands/refusal-words.ts';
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

/** `reasonFor` words each refusal. */
export const droppedWords = (dropped: readonly Dropped[], reasonFor = refusalWords): string[] =>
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
