// Benchmarks how long a user waits for an experiment: short runs in Node, and the built-in experiments and the Odds
// screen in Chromium.

import { fork, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { must } from '../../base/assert.ts';
import { inBrowser } from './bench-page.ts';
import { measurePlots } from './bench-plots.ts';
import { medians, type Measurement } from './measurements.ts';
import type { BenchTurn, TurnCost } from './short-runs.ts';

/** The number of warm-up runs that V8 needs to optimize the engine. */
const FIRST_RUNS = 2000;
const RUNS_PER_ROUND = 600;
const RUNS_PER_TURN = 200;
const FEW_SEEDS = 400;

export async function measureExperiments(rounds: number): Promise<Measurement[]> {
  const inNode = await measureShortRuns(rounds);
  return inNode.concat(await inBrowser(measurePlots));
}

/** An implementation under comparison, with the process that runs it. */
interface Contender {
  readonly name: string;
  readonly library: string | null;
  readonly child: ChildProcess;
}

async function measureShortRuns(rounds: number): Promise<Measurement[]> {
  const folder = mkdtempSync(join(tmpdir(), 'loom-runs-'));
  const contenders: Contender[] = [];
  try {
    const program = await bundle('.', 'src/testing/bench/short-runs.ts', folder);
    const enter = async (name: string, checkout: string | null): Promise<Contender> => {
      const library = checkout && (await bundle(checkout, 'src/package/library.ts', folder)).href;
      const contender = { name, library, child: fork(program, { execArgv: ['--expose-gc'] }) };
      contenders.push(contender);
      return contender;
    };
    const checkout = process.env['LOOM_BASELINE'];
    const baseline = checkout ? await enter('the baseline’s library', checkout) : null;
    await enter('the library', '.');
    const runner = await enter('an experiment', null);
    const race = async (runs: number, stage: string): Promise<Measurement[]> =>
      rateFigures(await ratesInTurns(contenders, runs), baseline, stage);
    const cold = await race(FIRST_RUNS, `first ${FIRST_RUNS}`);
    const warm = await medians(rounds, () => race(RUNS_PER_ROUND, 'warm'));
    return cold.concat(warm, await tenTimesTheSeeds(runner));
  } finally {
    for (const { child } of contenders) child.kill();
    rmSync(folder, { recursive: true });
  }
}

/** Bundles an entry with that checkout's own build script. */
async function bundle(checkout: string, entry: string, parent: string): Promise<URL> {
  const script = pathToFileURL(resolve(checkout, 'src/scripts/bundle.mjs')).href;
  const { bundleForNode } = (await import(/* @vite-ignore */ script)) as {
    bundleForNode: (entries: string[], folder: string) => Promise<void>;
  };
  const folder = mkdtempSync(join(parent, 'bundle-'));
  await bundleForNode([entry], folder);
  return pathToFileURL(join(folder, `${basename(entry, '.ts')}.mjs`));
}

const runTurn = (
  { name, library, child }: Contender,
  turn: Omit<BenchTurn, 'library'>,
): Promise<TurnCost> =>
  new Promise((fulfill, reject) => {
    const onExit = (): void => reject(new Error(`The runs through ${name} failed.`));
    child.once('exit', onExit);
    child.once('message', (cost: TurnCost) => {
      child.off('exit', onExit);
      fulfill(cost);
    });
    child.send({ library, ...turn });
  });

/** Returns the runs per CPU second for each implementation being compared. */
async function ratesInTurns(
  contenders: readonly Contender[],
  runs: number,
): Promise<Map<Contender, number>> {
  const used = new Map<Contender, number>();
  for (let done = 0; done < runs; done += RUNS_PER_TURN)
    for (const each of contenders) {
      const { seconds } = await runTurn(each, { seeds: RUNS_PER_TURN });
      used.set(each, (used.get(each) ?? 0) + seconds);
    }
  return new Map([...used].map(([each, seconds]) => [each, runs / seconds]));
}

function rateFigures(
  rates: Map<Contender, number>,
  baseline: Contender | null,
  stage: string,
): Measurement[] {
  const old = baseline && rates.get(baseline);
  return [...rates].flatMap(([each, value]) => {
    const name = `short runs through ${each.name}, ${stage}`;
    const rate = { name, value, unit: 'per processor s' };
    return !old || each === baseline
      ? [rate]
      : [rate, { name, value: value / old, unit: '× the baseline' }];
  });
}

/**
 * Runs five small experiments before and five after a large one, so that both sizes see the same noise and garbage
 * collection.
 */
async function tenTimesTheSeeds(runner: Contender): Promise<Measurement[]> {
  const fiveSmall = async (): Promise<number> => {
    let seconds = 0;
    for (let i = 0; i < 5; i++) seconds += (await runTurn(runner, { seeds: FEW_SEEDS })).seconds;
    return seconds;
  };
  const before = await fiveSmall();
  const many = await runTurn(runner, { seeds: 10 * FEW_SEEDS });
  const few = (before + (await fiveSmall())) / 10;
  const { bytes } = await runTurn(runner, { seeds: 10 * FEW_SEEDS, isWeighed: true });
  const { kept, row } = must(bytes, 'the bytes of a weighed turn');
  return [
    { name: 'ten times the seeds, time', value: many.seconds / few, unit: '×' },
    { name: 'ten times the seeds, memory kept', value: kept, unit: 'bytes per run' },
    { name: 'ten times the seeds, a copy of the rows alone', value: row, unit: 'bytes per run' },
  ];
}
