// A child process that performs short benchmark runs on request: three stores, two elections and a write. Each
// implementation being compared gets its own process, so that none pays for another's GC or JIT compilation.

import { assert } from '../../base/assert.ts';
import { EXPERIMENT_FILE } from '../../experiments/experiment-file.ts';
import { readData } from '../../scenes/file-format.ts';
import { THIS_THREAD } from '../../experiments/jobs.ts';
import { runExperiment } from '../../experiments/run-experiment.ts';
import type * as Library from '../../package/library.ts';
import { timed } from './measurements.ts';

export interface BenchTurn {
  /** The URL of a library bundle to benchmark, or null to use the experiment runner. */
  readonly library: string | null;
  readonly seeds: number;
  /** Whether to measure memory. That forces garbage collection, so leave it off for runs whose times are compared. */
  readonly isWeighed?: boolean;
}

export interface TurnCost {
  readonly seconds: number;
  /** `kept` is the heap growth per run, and `row` is the size of one copied result. Null unless memory was measured. */
  readonly bytes: { readonly kept: number; readonly row: number } | null;
}

const HAS_LEADER = "leader('r1') != null";
const SCRIPT = [
  { do: [], until: HAS_LEADER },
  { do: ['put ann 1'], until: 'op(1).ended' },
  { do: ["kill {leader('r1')}"], until: HAS_LEADER },
];

async function throughLibrary(url: string, seeds: number): Promise<unknown[]> {
  const { startInMemory } = (await import(/* @vite-ignore */ url)) as typeof Library;
  const times: number[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    const lab = await startInMemory({ seed });
    for (const step of SCRIPT) {
      for (const line of step.do) assert((await lab.run(line)).ok, line);
      assert((await lab.until(step.until)).met, step.until);
    }
    times.push(lab.now());
  }
  return times;
}

async function throughRunner(seeds: number): Promise<unknown[]> {
  const read = readData(EXPERIMENT_FILE, {
    format: 'loom-experiment/1',
    id: 'short-runs',
    title: 'Short runs',
    question: 'When is the second leader elected?',
    cluster: { stores: '{{$stores}}' },
    vary: { $stores: [3] },
    seeds,
    script: SCRIPT,
    measure: { time: 'now' },
  });
  if (!read.ok) throw new Error(read.reason);
  const runs = await runExperiment(read.experiment, { threads: THIS_THREAD });
  assert(
    runs.every(({ ok }) => ok),
    'every run succeeds',
  );
  return runs;
}

function liveBytes(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
}

async function play({ library, seeds, isWeighed = false }: BenchTurn): Promise<TurnCost> {
  const before = isWeighed ? liveBytes() : 0;
  let results: unknown[] = [];
  const { thread } = await timed(async () => {
    results = await (library === null ? throughRunner(seeds) : throughLibrary(library, seeds));
  });
  const seconds = thread / 1000;
  if (!isWeighed) return { seconds, bytes: null };
  const after = liveBytes();
  // Measure 20 copies, because one would be lost in the noise of the JIT compiler's own allocations.
  const copies = Array.from({ length: 20 }, () => structuredClone(results));
  const row = (liveBytes() - after) / (copies.length * results.length);
  return { seconds, bytes: { kept: (after - before) / results.length, row } };
}

process.on('message', (turn: BenchTurn) => void play(turn).then((cost) => process.send?.(cost)));
