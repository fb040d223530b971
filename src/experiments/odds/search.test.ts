// Tests the thresholds and result of the Odds search, on a fake run whose odds change only at its fourth moment.

import { expect, test } from 'vitest';
import { thisThread } from '../../base/thread-pool.ts';
import { textOfParts } from '../../projections/topics/wording/line.ts';
import { JOBS, type Jobs } from '../jobs.ts';
import { oddsAnswerOf, oddsVerdictOf } from './answer.ts';
import { oddsCsv, oppositeRun, samplesOf } from './odds.ts';
import { gridOf, runsProblem, usualRuns } from './plan.ts';
import { searchOdds } from './search.ts';
import type { Draw } from './work/draws.ts';
import type { RunScan } from './work/scan-run.ts';

const draws: Draw[] = [
  { kind: 'backoff', node: 'c1', time: 900 },
  { kind: 'disk', node: 's2', time: 5 },
];
const moments = [0, 1, 2, 3, 4].map((records) => ({ at: records * 50_000, records, draws }));
const outcome = { kind: 'failed-op', op: 1, client: 'c1', request: { type: 'commit' } };
const survey = {
  question: { first: moments[0], outcome, recording: { commands: [] } },
  shownAt: 190_000,
  end: { at: 200_000, records: 4 },
  moments,
  settings: {},
} as unknown as RunScan;

/** Runs the search on fake reruns. `before` and `after` are how many have the outcome; those get the shortest disk times. */
function search(runs: number, before: number, after: number, happened = true) {
  const threads = thisThread<Jobs>({
    ...JOBS,
    continuations: async (job) => {
      const hits = job.moment.records < 3 ? before : after;
      return job.runs.map((run) => ({ holds: run < hits, hasSkipped: run === before }));
    },
    redraw: async (job) => job.runs.map((run) => [900 + (run % 2), run]),
  });
  return searchOdds({ ...survey, happened }, { threads, runs });
}

test.each<[string, [runs: number, before: number, after: number], number[], string]>([
  ['12.5 points are a jump', [400, 200, 250], [0, 2, 3, 4], 'step'],
  ['less is not looked into', [400, 200, 249], [0, 4], 'gradual'],
  ['1.8 standard errors are not looked into', [50, 20, 29], [0, 4], 'gradual'],
  ['2.8 standard errors are only looked into', [50, 20, 34], [0, 2, 3, 4], 'gradual'],
  ['3.2 standard errors are a jump', [50, 20, 36], [0, 2, 3, 4], 'step'],
  ['2.2 are enough to make the outcome certain', [400, 395, 400], [0, 2, 3, 4], 'gradual'],
  ['a jump away from the outcome is not the answer', [50, 40, 10], [0, 2, 3, 4], 'gradual'],
  ['runs that all agree leave nothing to chance', [50, 50, 50], [0, 4], 'no-chance'],
])('%s', async (_, counts, sampled, kind) => {
  const odds = await search(...counts);
  expect([samplesOf(odds).map(({ index }) => index), oddsVerdictOf(odds).kind]).toEqual([
    sampled,
    kind,
  ]);
});

test('a jump reports its time, the draw that predicts it, and a complete run with the opposite outcome', async () => {
  const odds = await search(100, 25, 100);
  expect(odds.steps).toMatchObject([{ at: 150_000, draws: [{ kind: 'disk' }] }]);
  expect(oddsCsv(odds)).toContain('\n0.149999,100,0.25\n0.15,100,1\n');
  expect(oppositeRun(odds)).toMatchObject({ moment: { at: 100_000 }, run: 26 });
});

test.each([
  [true, 100, /40\sms before it happened/, /rose from 25% to 100%.*From 0\.150?\ss on/],
  [false, 0, /did not happen.*0\.15/, /fell from 25% to 0%.*all 100 runs/],
])('the answer matches whether the outcome happened (%s)', async (happened, after, title, text) => {
  const { headline, paragraphs } = oddsAnswerOf(await search(100, 25, after, happened));
  expect(headline).toMatch(title);
  expect(textOfParts(paragraphs.flat())).toMatch(text);
});

test('a long run gets wider intervals and fewer continuations', () => {
  const long = (at: number): RunScan => ({ ...survey, end: { at, records: 20_000 } });
  expect([12e6, 12e6 + 1].map((at) => gridOf(long(at))[1]?.at)).toEqual([250_000, 500_000]);
  expect([survey, long(12e6)].map(usualRuns)).toEqual([400, 50]);
  expect([0, 1, 1.5, 10_000, 10_001].filter((runs) => !runsProblem(runs))).toEqual([1, 10_000]);
  // One rerun from each of the 49 moments takes almost a million events in total.
  expect([500, 510].filter((runs) => !runsProblem(runs, long(12e6)))).toEqual([500]);
});
