// Runs a script's console lines on a simulated cluster, in virtual time.

import type { Micros } from '../../tikv/ids.ts';
import type { ClusterLab } from '../lab.ts';
import { beginSettle } from '../core/settle.ts';
import { quotesNote } from '../syntax/curly-quotes.ts';
import type { RunAnswer } from '../verbs/answers.ts';
import { InOrder } from './in-order.ts';
import { inLine, type Script, type ScriptLine } from '../recording/script.ts';

export interface RanLine extends ScriptLine {
  /** When the line began. */
  readonly at: Micros;
  readonly answer: RunAnswer;
  /** Warnings that the line may not do what it appears to do. */
  readonly warnings: readonly string[];
}

/** Runs the lines in turn, yielding each result when the next line may start. Stops after a rejected line. */
export async function* runLines(
  lab: ClusterLab,
  { lines, isInOrder }: Script,
  onBegin?: (line: ScriptLine) => void,
): AsyncGenerator<RanLine> {
  // Advances virtual time until `isDone` holds. Resolves to false if it times out first.
  const waitFor = (isDone: () => boolean): Promise<boolean> =>
    lab.waits.finish(() => beginSettle(lab, { isDone }, (end) => end === 'done'));
  // An `in-order` script also waits for each line to take effect, such as for a write to commit, before the next one.
  const order = isInOrder ? new InOrder(waitFor) : null;
  await order?.ready(lab);
  for (const line of lines) {
    onBegin?.(line);
    const at = lab.conductor.now;
    const awaitEffect = order?.follow(lab, line.text);
    const answer = await lab.run(line.text);
    const notes = answer.ok
      ? [quotesNote(line.text), 'warning' in answer && answer.warning, await awaitEffect?.()]
      : [];
    const warnings = notes.flatMap((note) => (note ? inLine(line.number, note) : []));
    yield { ...line, at, answer, warnings };
    if (!answer.ok) return;
  }
}
