// Benchmarks the playground (Loom's server for real TiKV clients) during a huge transaction, after its process is
// suspended, and when it is full.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { MIB } from '../../cli/playground/limits.ts';
import { percentile, type Measurement } from './measurements.ts';
import { buildWorkloads, MeasuredPlayground, WORKLOADS } from './measured-playground.ts';

const KEYS = 100_000;
const SUSPENDED_MS = 25_000;
/** The most lag that still counts as on time. It allows for PD's 50 ms timestamp updates and the response's travel time. */
const ON_TIME_MS = 100;

/** All fields are in milliseconds. */
interface Timestamp {
  readonly arrivedAt: number;
  readonly waited: number;
  readonly lag: number;
}

/** Collects the timestamps that a separate client program receives while `work` runs. */
async function timestampsDuring(
  { address }: MeasuredPlayground,
  work: () => Promise<unknown>,
): Promise<Timestamp[]> {
  const program = spawn(WORKLOADS, [address, 'timestamps', '0'], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const ended = once(program, 'close');
  const lines = createInterface({ input: program.stdout });
  const timestamps: Timestamp[] = [];
  await Promise.race([once(lines, 'line'), ended]);
  lines.on('line', (line) => {
    const [waited = NaN, lag = NaN] = line.split(' ').map(Number);
    timestamps.push({ arrivedAt: performance.now(), waited, lag });
  });
  await work().finally(() => program.stdin.end());
  assert.deepEqual(await ended, [0, null], 'The second program failed.');
  return timestamps;
}

async function hugeTransaction(playground: MeasuredPlayground): Promise<Measurement[]> {
  const began = performance.now();
  const timestamps = await timestampsDuring(playground, () => playground.run('commit', KEYS));
  const took = performance.now() - began;
  await playground.run('iterate', KEYS);
  await playground.quit();
  const waits = timestamps.map(({ waited }) => waited);
  return [
    { name: 'a transaction of 100,000 keys', value: took / 1000, unit: 's' },
    { name: 'rollovers', value: playground.rollovers, unit: '' },
    { name: 'a timestamp meanwhile, median', value: percentile(waits, 50), unit: 'ms' },
    { name: 'a timestamp meanwhile, 99th percentile', value: percentile(waits, 99), unit: 'ms' },
    { name: 'a timestamp meanwhile, slowest', value: Math.max(...waits), unit: 'ms' },
  ];
}

async function suspension(playground: MeasuredPlayground): Promise<Measurement[]> {
  await playground.run('batch', 20_000);
  playground.child.kill('SIGSTOP');
  await sleep(SUSPENDED_MS);
  playground.child.kill('SIGCONT');
  const resumedAt = performance.now();
  const timestamps = await timestampsDuring(playground, () => sleep(5000));
  await playground.quit();
  const first = timestamps.find(({ lag }) => lag <= ON_TIME_MS);
  assert(first !== undefined, 'PD did not catch up.');
  const name = 'PD is back at the wall clock, after 25 s of suspension';
  return [{ name, value: first.arrivedAt - resumedAt, unit: 'ms' }];
}

async function filling(playground: MeasuredPlayground): Promise<Measurement[]> {
  const began = performance.now();
  const bytes = Number(await playground.run('fill'));
  const took = performance.now() - began;
  await playground.quit();
  return [
    {
      name: 'written until the playground was full, and read back',
      value: bytes / MIB,
      unit: 'MiB',
    },
    { name: 'filling and reading', value: took / 1000, unit: 's' },
  ];
}

export async function measureOverload(): Promise<Measurement[]> {
  buildWorkloads();
  return [
    ...(await MeasuredPlayground.runFor(hugeTransaction)),
    ...(await MeasuredPlayground.runFor(suspension)),
    ...(await MeasuredPlayground.runFor(filling)),
  ];
}
