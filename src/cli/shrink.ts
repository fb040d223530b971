// `loom shrink`: reduces a run to a minimal one that still violates the same invariant or meets a given condition.

import type { ClusterLab } from '../lab/lab.ts';
import { writeRecording } from '../lab/recording/recording-format.ts';
import { clock, plural } from '../projections/state/format.ts';
import type { Recording } from '../sim/recording.ts';
import { conditions, firstHarm, tryRecording } from '../storm/shrink/harm.ts';
import { shrink, SHRINK_LIMIT } from '../storm/shrink/shrink.ts';
import { recordingEnd } from '../storm/shrink/edits.ts';
import { reproductionText } from '../storm/shrink/reproduction-words.ts';
import { ExitError, readOptions } from './exit-error.ts';
import { SCRIPT_OPTIONS } from './script-options.ts';
import { say, wholeNumber } from './program.ts';
import { TerminalProgress } from './progress.ts';
import { evaluateExpectation, playQuietly } from './run.ts';
import { ensureWritable, writeOut } from './write-file.ts';

export const SHRINK_USAGE = `loom shrink FILE|LINK [--expect EXPR] [--save FILE] [--runs N]
            [--api raw|txn] [--manual-time] [--in-order]

  FILE|LINK    a recording, a script or a link, as for loom run
  --api, --manual-time and --in-order work as in loom run.
  --expect E   what must stay true at the end, such as "region('r1').term >= 8". May be given more than once.
               Without it, the first safety check that the run fails must still fail.
  --save FILE  writes the short recording to FILE
  --runs N     tries at most N changes (${SHRINK_LIMIT.runs}, or fewer if the runs are long)`;

const OPTIONS = {
  expect: { type: 'string', multiple: true },
  save: { type: 'string' },
  runs: { type: 'string' },
  ...SCRIPT_OPTIONS,
} as const;

function checkTrue(lab: ClusterLab, text: string): void {
  const { holds, details } = evaluateExpectation(lab, text);
  if (holds) return;
  throw new ExitError(
    1,
    `${text} is false at the end of this run, so there is nothing to keep.${details} Give a condition that is true there.`,
  );
}

const sizeWords = (recording: Recording): string =>
  `${plural(recording.commands.length, 'command')} in ${clock(recordingEnd(recording))} s`;

export async function shrinkFile(args: string[]): Promise<void> {
  const options = readOptions(args, OPTIONS, SHRINK_USAGE, 'The file is missing.');
  const { name, expect = [], save, runs } = options;
  const limit = runs === undefined ? {} : { runs: wholeNumber('runs', runs), records: Infinity };
  const lab = await playQuietly(name, options);
  ensureWritable(save);
  for (const text of expect) checkTrue(lab, text);
  const original = lab.conductor.recording();
  const target = expect.length === 0 ? null : conditions(expect);
  const reproduction =
    target === null
      ? await firstHarm(original)
      : (await tryRecording(original, target)).reproduction;
  if (reproduction === null)
    throw new ExitError(
      1,
      `No safety check fails in this run, so there is nothing to keep. Say what must stay true, as in --expect "region('r1').term >= 8".`,
    );
  const progress = new TerminalProgress();
  const shrunk = await shrink(reproduction, {
    ...(target && { target }),
    limit,
    onProgress: (best, done) =>
      progress.show(() => `Shrinking: ${sizeWords(best.recording)} after ${done.runs} runs`),
  });
  progress.clear();
  if (save !== undefined) writeOut(save, `${writeRecording(shrunk.recording, shrunk.hash)}\n`);
  say(`${reproductionText(shrunk)}\n`);
  say(
    `Shrunk from ${sizeWords(original)} to ${sizeWords(shrunk.recording)}, with ${plural(shrunk.runs, 'run')}.`,
  );
  if (!shrunk.isFinished) say('The limit was reached. Shrink the result again, or raise --runs.');
  say(`hash ${shrunk.hash}`);
}
