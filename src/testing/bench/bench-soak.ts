// A soak test that checks whether the playground (Loom's server for real TiKV clients) stays healthy over a long run.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { must } from '../../base/assert.ts';
import { PlaygroundSegments } from '../../cli/playground-segments.ts';
import { GC_LIFE_TIME_MS, MIB, PLAYGROUND_SETTINGS } from '../../cli/playground/limits.ts';
import { Playground } from '../../cli/playground/playground.ts';
import { say } from '../../cli/program.ts';
import { GrpcTestClient, type StoreRoute } from '../playground/grpc-test-client.ts';
import { percentile, type Measurement } from './measurements.ts';

const ACCOUNTS = Array.from({ length: 60 }, (_, i) => `account${i}`);

/** Transfers one unit between two accounts with two-phase commit. Each key gets its own request, because Regions may split. */
async function transfer(client: GrpcTestClient, n: number): Promise<void> {
  const keys = [n, 7 * n + 1].map((i) => ACCOUNTS[i % ACCOUNTS.length]!);
  type Answer = {
    regionError: { message: string };
    errors?: readonly unknown[];
    error?: { abort: string };
  };
  // Sends a request to the leader of the key's Region, and retries after a Region error.
  const routed = async <T extends Answer>(
    key: string,
    send: (route: StoreRoute) => Promise<T>,
  ): Promise<T> => {
    for (let tries = 0; tries < 100; tries++) {
      const answer = await send(await client.route('txn', key));
      if (answer.errors?.length || answer.error?.abort) throw new Error(JSON.stringify(answer));
      if (answer.regionError.message === '') return answer;
      await sleep(50);
    }
    throw new Error(`No leader answers for ${key}.`);
  };
  const startVersion = await client.timestamp();
  for (const [i, key] of keys.entries()) {
    const read = await routed(key, (route) =>
      client.store(route, 'Get', { key, version: startVersion }),
    );
    const mutations = [{ key, value: `${Number(read.value) + 2 * i - 1}` }];
    const request = { mutations, primaryLock: keys[0]!, startVersion, lockTtl: 60_000 };
    await routed(key, (route) => client.store(route, 'Prewrite', request));
  }
  const commitVersion = await client.timestamp();
  for (const key of keys)
    await routed(key, (route) =>
      client.store(route, 'Commit', { keys: [key], startVersion, commitVersion }),
    );
}

/**
 * Runs bank transfers continuously. `LOOM_SOAK_MINUTES` (default 30) sets the duration, and `LOOM_SOAK_RATE` the
 * transfers per second. `LOOM_SOAK_PROGRAM` is a shell command to run instead, with PD's address in `$PD`.
 */
export async function soakPlayground(): Promise<Measurement[]> {
  const {
    LOOM_SOAK_MINUTES = '30',
    LOOM_SOAK_RATE = '1000',
    LOOM_SOAK_PROGRAM: program,
  } = process.env;
  const segments = new PlaygroundSegments(undefined);
  const count = { rounds: 0, failed: 0, refused: 0, segments: 1 };
  const started = await Playground.start({
    seed: 1,
    host: '127.0.0.1',
    port: 0,
    gcLifeTime: 1000 * GC_LIFE_TIME_MS,
    cluster: { stores: 3, clients: 2, settings: PLAYGROUND_SETTINGS },
    say: (text) => {
      if (!text.startsWith('A program disconnected')) count.refused += 1;
      say(text);
    },
    onRecords: (records) => segments.take(records),
    onSegmentEnd: (lab) => {
      count.segments += 1;
      return segments.end(lab);
    },
  });
  const playground = must(started, 'a playground');
  const client = new GrpcTestClient(playground.status());
  const round = async (): Promise<unknown> => {
    if (program === undefined)
      return Promise.all([transfer(client, count.rounds), sleep(1000 / Number(LOOM_SOAK_RATE))]);
    const env = { ...process.env, PD: playground.status().pd };
    const [code] = await once(spawn(program, { shell: true, env, stdio: 'inherit' }), 'exit');
    if (code !== 0) throw new Error(`The program ended with ${code}.`);
    return code;
  };
  const memory: number[] = [];
  const sampling = setInterval(() => {
    memory.push(process.memoryUsage.rss() / MIB);
    if (memory.length % 12 === 0) say(`${memory.at(-1)?.toFixed(0)} MiB, ${JSON.stringify(count)}`);
  }, 5000);
  for (
    const end = Date.now() + 60_000 * Number(LOOM_SOAK_MINUTES);
    Date.now() < end;
    count.rounds++
  )
    await round().catch((error: Error) => {
      count.failed += 1;
      say(error.message);
    });
  clearInterval(sampling);
  client.close();
  await playground.close();
  const invariantsHeld = (await segments.finish(playground.lab)) === 0;
  const quarter = (n: number): Measurement => {
    const samples = memory.slice(((n - 1) * memory.length) / 4, (n * memory.length) / 4);
    return {
      name: `resident memory in quarter ${n}, 95th percentile`,
      value: percentile(samples, 95),
      unit: 'MiB',
    };
  };
  return [
    {
      name: program === undefined ? 'transfers' : 'runs of the program',
      value: count.rounds,
      unit: '',
    },
    { name: 'of them failed', value: count.failed, unit: '' },
    { name: 'refusals that the playground reported', value: count.refused, unit: '' },
    {
      name: `segments, in which ${invariantsHeld ? 'every invariant held' : 'AN INVARIANT BROKE'}`,
      value: count.segments,
      unit: '',
    },
    ...[1, 2, 3, 4].map(quarter),
  ];
}
