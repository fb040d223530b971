// Benchmarks a playground serving TiKV's Go client, and how the cost grows with the number of keys. Only the playground's
// CPU time is counted.

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { SEGMENT_BYTES_MAX } from '../../cli/playground/limits.ts';
import { mediansOfColdRounds, type Measurement } from './measurements.ts';
import { buildWorkloads, MeasuredPlayground } from './measured-playground.ts';

/** The number of 256 KiB writes that fill one segment of the playground's recording. */
const OVERWRITES = SEGMENT_BYTES_MAX / (256 * 1024) + 1;
const IDLE_MS = 3000;

/** Returns the CPU seconds needed to write the keys, start a new recording segment, scan the keys and quit. */
const costOf = (workload: string, keys: number): Promise<number> =>
  MeasuredPlayground.runFor(async (playground) => {
    const before = await playground.used();
    await playground.run(workload, keys);
    await playground.run('overwrite', OVERWRITES);
    await playground.run('scan', keys);
    const after = await playground.quit();
    assert(playground.rollovers > 0, 'The recording did not roll over.');
    return after - before;
  });

/**
 * Compares the cost of 2,000 and 20,000 keys. `fixed`, the cost with no keys, is subtracted because it would make the
 * ratio look too good.
 */
async function growthOf(workload: string, label: string, fixed: number): Promise<Measurement[]> {
  const few = await costOf(workload, 2000);
  const many = await costOf(workload, 20_000);
  return [
    { name: `2,000 keys ${label}`, value: few, unit: 'processor s' },
    { name: `20,000 keys ${label}`, value: many, unit: 'processor s' },
    { name: `ten times the keys ${label}`, value: many / few, unit: '×' },
    {
      name: `ten times the keys ${label}, less the run without keys`,
      value: (many - fixed) / (few - fixed),
      unit: '×',
    },
  ];
}

const rateOf = (workload: string, count: number, checkout?: string): Promise<number> =>
  MeasuredPlayground.runFor(async (playground) => {
    const before = await playground.used();
    await playground.run(workload, count);
    return count / ((await playground.used()) - before);
  }, checkout);

async function ratesOf(workload: string, count: number): Promise<Measurement[]> {
  const checkout = process.env['LOOM_BASELINE'];
  const unit = 'per processor s';
  const current = { name: `${workload}, 32 callers`, value: await rateOf(workload, count), unit };
  if (checkout === undefined) return [current];
  const baseline = await rateOf(workload, count, checkout);
  return [
    current,
    { name: `${workload} in the baseline`, value: baseline, unit },
    { name: `${workload}, compared with the baseline`, value: current.value / baseline, unit: '×' },
  ];
}

async function idleShare(playground: MeasuredPlayground): Promise<Measurement> {
  await sleep(1000);
  const before = await playground.used();
  await sleep(IDLE_MS);
  const usedMs = 1000 * ((await playground.used()) - before);
  return { name: 'an idle playground', value: (100 * usedMs) / IDLE_MS, unit: '% of a core' };
}

export function measurePlayground(rounds: number): Promise<Measurement[]> {
  buildWorkloads();
  return mediansOfColdRounds(rounds, async () => {
    const fixed = await costOf('puts', 0);
    return [
      { name: 'a rollover and quit without keys', value: fixed, unit: 'processor s' },
      ...(await growthOf('batch', 'in one batch', fixed)),
      ...(await growthOf('puts', 'singly', fixed)),
      ...(await ratesOf('puts', 16_000)),
      ...(await ratesOf('transfers', 4000)),
      await MeasuredPlayground.runFor(idleShare),
    ];
  });
}
