// Tests what Loom says about individual runs of the built-in experiments when a learner opens them.

import { expect, test } from 'vitest';
import { THIS_THREAD as threads } from '../../experiments/jobs.ts';
import { oddsAnswerOf, methodWords } from '../../experiments/odds/answer.ts';
import { oddsSvg } from '../../experiments/odds/chart/odds-chart.ts';
import { searchOdds } from '../../experiments/odds/search.ts';
import { scanRun } from '../../experiments/odds/work/scan-run.ts';
import { traceOf } from '../../experiments/odds/work/trace.ts';
import { endingOf } from '../../experiments/run-ending.ts';
import { readRecording } from '../../lab/recording/recording-format.ts';
import { builtInExperiment } from './all.ts';

async function recordingOf(id: string, point: number, seed: number) {
  const experiment = builtInExperiment(id)!;
  const { recording } = await threads.work('recording', { experiment, run: { point, seed } });
  const read = readRecording(recording);
  if (!read.ok) throw new Error(read.reason);
  return read.recording;
}

test.each([
  [
    'split-chance',
    { point: 2, seed: 167 },
    /^The vote split: .*S4.* none won\.$/,
    /^split-vote:r1:/,
  ],
  ['split-chance', { point: 0, seed: 1 }, /^S\d won the election\.$/, /^elected:r1:/],
  ['replicas', { point: 3, seed: 23 }, /^Outcome unknown: c1 tried to write ann/, /^failed-op:1$/],
  ['commit-paths', { point: 0, seed: 1 }, /^c1 .*commit/, /^none$/],
])('the run of %s with %j reports how it ended', async (id, { point, seed }, sentence, outcome) => {
  const recording = await recordingOf(id, point, seed);
  const { records, world } = (await traceOf(recording, Infinity))!;
  const ending = endingOf(records, world, recording.commands.at(-1)!.at)!;
  expect(ending.sentence).toMatch(sentence);
  expect(ending.outcome ?? 'none').toMatch(outcome);
});

test('the odds explain a timeout that never fired, as well as their points and labels', async () => {
  const recording = await recordingOf('split-chance', 2, 167);
  const surveyed = await scanRun({ recording, outcome: 'split-vote' });
  if (!surveyed.ok) throw new Error(surveyed.reason);
  const odds = await searchOdds(surveyed.survey, { threads, runs: 60 });
  const parts = oddsAnswerOf(odds).paragraphs.flat();
  expect(parts.map(({ text }) => text).join('')).toMatch(
    /the vote can split\. S5’s timeout was too long to get ahead of S4/,
  );
  expect(methodWords(odds)).toContain('The other points repeat');
  expect(oddsSvg(odds).match(/timer/g)).toHaveLength(1);
}, 300_000);
