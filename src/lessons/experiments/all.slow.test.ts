// Runs the built-in experiments, and checks their results against their stated conclusions and formulas.
import { describe, expect, test } from 'vitest';
import { newRng, pick } from '../../base/rng.ts';
import { checkExperiment } from '../../experiments/check-experiment.ts';
import type { MeasuredRun } from '../../experiments/experiment.ts';
import { THIS_THREAD as threads } from '../../experiments/jobs.ts';
import { summarize } from '../../experiments/results.ts';
import { runExperiment } from '../../experiments/run-experiment.ts';
import { labOfRecording } from '../../testing/harness/drivers/lab-of.ts';
import { builtInExperiment, EXPERIMENT_IDS } from './all.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

/** To save time, test fewer experiments rather than fewer seeds, because an experiment's conclusion needs all of its runs. */
const TESTED_IDS: readonly string[] = sampled(
  ['replicas', 'distance', 'commit-paths'],
  EXPERIMENT_IDS,
);

const played = new Map<string, Promise<unknown>>();

async function resultsOf(id: string) {
  const experiment = builtInExperiment(id)!;
  if (!played.has(id)) played.set(id, runExperiment(experiment, { threads }));
  const runs = (await played.get(id)) as MeasuredRun[];
  const estimates = summarize(experiment, runs).map(({ estimate }) => estimate!.value);
  return { experiment, runs, estimates, theory: experiment.theories[0]!.values as number[] };
}

function expectNear(value: number | null | undefined, middle: number, tolerance: number) {
  expect(value).toBeGreaterThanOrEqual(middle - tolerance);
  expect(value).toBeLessThanOrEqual(middle + tolerance);
}

/** Each experiment's metric, rewritten without script variables so that it can be evaluated on an exported recording. */
const FROM_THE_RECORDING: Record<string, string> = {
  'election-range': "now - last('node/killed').t",
  'split-chance': "region('r1').term > first('raft/became-leader').term + 1",
  replicas: 'op(1).ok == true',
  distance: 'op(2).at - op(2).started',
  'commit-paths': 'op(8).at - op(8).started',
  'scale-out': 'traffic(4).done',
  'hot-keys':
    "[ev('raftstore/proposed', e => e.t > now - 10000)].map(all => max(stores().map(s => all.filter(e => e.node == s.id).length)) / all.length).at(0)",
};

describe('the built-in experiments', { timeout: 300_000 }, () => {
  test.each(TESTED_IDS)('the results of %s support all of its claims', async (id) => {
    const { experiment, runs } = await resultsOf(id);
    expect(checkExperiment(experiment, runs).filter(({ ok }) => !ok)).toEqual([]);
  });

  if (TESTED_IDS.includes('election-range'))
    test('elections with equal logs have the expected medians', async () => {
      const { estimates } = await resultsOf('election-range');
      const [at5, , at25, at50, at150] = estimates.filter((_, point) => point % 2 === 0);
      expectNear(at5, 1150, 200);
      expectNear(at25, 210, 60);
      expectNear(at50, 152.5, 12.5);
      expectNear(at150, 166.5, 8.5);
    });

  const CHANCES: [id: string, chances: number[]][] = [
    ['split-chance', [0.014, 0.0523, 0.1808, 0.3483]],
    ['replicas', [0.8, 0.64, 0.896, 0.8192, 0.9421, 0.9011, 0.9667]],
  ];

  test.each(CHANCES.filter(([id]) => TESTED_IDS.includes(id)))(
    '%s is within three standard errors of its formula',
    async (id, chances) => {
      const { experiment, estimates, theory } = await resultsOf(id);
      for (const [point, chance] of chances.entries()) {
        expect(theory[point]).toBeCloseTo(chance, 4);
        expectNear(
          estimates[point],
          chance,
          3 * Math.sqrt((chance * (1 - chance)) / experiment.seeds),
        );
      }
    },
  );

  test('a write succeeds if and only if a majority is up', async () => {
    const { runs } = await resultsOf('replicas');
    expect(runs.filter(({ values: [written, majority] }) => written !== majority)).toEqual([]);
  });

  test.each([
    ['distance', 5],
    ['commit-paths', 8],
  ])('every run of %s is within %i ms of its formula', async (id, tolerance) => {
    const { runs, theory } = await resultsOf(id);
    for (const { point, values } of runs) expectNear(values[0], theory[point]!, tolerance);
  });

  test('only one-phase commit saves a log entry', async () => {
    const { runs } = await resultsOf('commit-paths');
    for (const { point, values } of runs) expect(values[1]).toBe([2, 2, 1][point % 3]);
  });

  if (TESTED_IDS.includes('hot-keys'))
    test('growing keys stay with one Region’s leader, and scattered ones spread', async () => {
      const { experiment, runs, estimates } = await resultsOf('hot-keys');
      // A second store takes writes only if PD happens to move the last Region's leader while the run is measured.
      for (const run of runs.filter(({ point, values }) => point % 2 === 0 && values[0] !== 1)) {
        const { recording } = await threads.work('recording', { experiment, run });
        const lab = await labOfRecording(recording);
        const elsewhere =
          "ev('raftstore/proposed', e => e.t > now - 10000 && e.region != 1).length";
        expect(lab.evaluate(elsewhere)).toMatchObject({ value: 0 });
      }
      for (const column of [0, 1, 2]) expect(estimates[2 * column]).toBeGreaterThan(0.9);
      for (const [column, share] of [0.41, 0.25, 0.2].entries())
        expectNear(estimates[2 * column + 1], share, 0.05);
    });

  if (TESTED_IDS.includes('scale-out'))
    test('every run of scale-out is within 5% of its formula', async () => {
      const { runs, theory } = await resultsOf('scale-out');
      for (const { point, values } of runs) expectNear(values[0]! / theory[point]!, 1, 0.05);
    });

  test('randomly chosen runs replay to the same hash and the plotted value', async () => {
    const rng = newRng(1, 'dots');
    for (let dot = 0; dot < sampled(20, 100); dot++) {
      const { experiment, runs } = await resultsOf(pick(rng, TESTED_IDS));
      const { point, seed, values } = pick(rng, runs);
      const { recording } = await threads.work('recording', { experiment, run: { point, seed } });
      const lab = await labOfRecording(recording);
      expect(lab.hash()).toBe(JSON.parse(recording).hash);
      const found = lab.evaluate(FROM_THE_RECORDING[experiment.id]!);
      expect(found.ok ? Number(found.value) : found.reason).toBeCloseTo(values[0]!, 5);
    }
  });
});
