// Undoes an action that may affect the sample keys' conversion from raw to transactional. Unlike the “What if” view,
// undo also removes the action's setup commands.

import type { Conductor } from '../../sim/conductor.ts';
import { actionAround } from '../../sim/mark.ts';
import { rebaseOn, type rebase, type RebaseResult, type RebaseOptions } from '../../sim/rebase.ts';
import type { Recording } from '../../sim/recording.ts';
import { droppedWords } from '../recording/divergence.ts';
import { runChanged, type Replacements } from './change.ts';
import { fitConversion, leftOutLines } from './conversion.ts';

/**
 * Replays the recording without the action at `index`, on a simulation that has not reached that action yet. Returns a
 * sentence for each other command that had to be dropped.
 */
export async function runWithout(
  conductor: Conductor,
  recording: Recording,
  index: number,
  progress: Pick<RebaseOptions, 'onProgress'>,
): Promise<string[]> {
  const { from, to } = actionAround(recording.commands, index);
  const removed = Array.from({ length: to - from }, (_, i) => [from + i, []] as const);
  const run = (
    fitted: Replacements,
    options: RebaseOptions,
    replay?: typeof rebase,
  ): Promise<RebaseResult> =>
    runChanged(recording, { type: 'remove', index }, new Map([...fitted, ...removed]), {
      ...options,
      run: replay,
    });
  const { replaced, leftOut } = await fitConversion(recording, {
    isReplaceable: (later) => later >= to,
    run,
    onProgress: () => progress.onProgress?.({ commands: from, at: conductor.now }),
  });
  const { dropped } = await run(replaced, {}, (changed) =>
    rebaseOn(conductor, changed, null, progress),
  );
  return [...leftOutLines(recording, leftOut), ...droppedWords(dropped)];
}
