// Generates temporary overloads from a seed, and measures the cluster's throughput afterward.

import { newRng, pick } from '../../../base/rng.ts';
import { dialectOf, meaningsOfEdition } from '../../../lab/dialects/meanings.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';
import { TRAFFIC_CLUSTER } from '../../../projections/topics/traffic/traffic-cluster.ts';
import type { SettingChanges } from '../../../tikv/config.ts';
import { runAll } from './lab-of.ts';

export interface Overload {
  readonly seed: number;
  readonly settings: SettingChanges;
  /** The console lines that start the overload. */
  readonly start: readonly string[];
  /** The console lines that end the overload, leaving a load that the cluster can handle. */
  readonly end: readonly string[];
}

const LOAD_OPTIONS: readonly string[] = [
  '--reads 100',
  '--reads 0',
  '--reads 50',
  '--reads 0 --keys one',
  '--reads 50 --keys one',
  '--reads 100 --path any',
  '--reads 70 --path any',
];

const TRANSACTIONS = 'c2: load names 2/s --txn';

export function overloadOf(seed: number): Overload {
  const rng = newRng(seed, 'overload');
  const cost = pick(rng, [20, 50, 62, 100, 200]);
  const kind = pick(rng, LOAD_OPTIONS);
  const settings = {
    'cpu.request-time': cost,
    'cpu.queue-limit': pick(rng, [2, 8, 40, 40, 200]),
    'client.rpc-timeout': pick(rng, cost > 100 ? [1000, 2000] : [500, 1000, 2000, 4000]),
  };
  const others = cost <= 62 ? pick(rng, [[], [TRANSACTIONS]]) : [];
  // A light load is at most 8 requests per second, and at most half of one CPU at `cost` ms per request.
  const light = `load traffic ${Math.min(8, Math.floor(500 / cost))}/s ${kind}`;
  const heavy = `load traffic ${pick(rng, [60, 200])}/s ${kind}`;
  const scenarios: readonly (readonly [start: string[], end: string[]])[] = [
    [[heavy], [light]],
    [[heavy], ['load stop', `c3: ${light}`]],
    [['config set cpu.request-time 1000', light], [`config set cpu.request-time ${cost}`]],
    [
      [light, 'disk s2 slow 900ms', 'disk s3 slow 900ms'],
      ['disk s2 ok', 'disk s3 ok'],
    ],
    [
      [light, 'lag s1 300ms', 'lag c1 600ms'],
      ['lag s1 30ms', 'lag c1 30ms'],
    ],
  ];
  const [start, end] = scenarios[seed % scenarios.length]!;
  return { seed, settings, start: [...others, ...start], end };
}

/**
 * Runs the overload for `seconds`, and returns how many operations succeed in each of the next 20 seconds. Pass 0 seconds
 * to get the cluster's normal throughput.
 */
export async function successesAfter(
  { seed, settings, start, end }: Overload,
  seconds: number,
  edition?: number,
): Promise<number[]> {
  const times: number[] = [];
  const lab = await startInMemory({
    seed,
    ...(edition !== undefined && { edition }),
    // The raw load and the transactions use the same names.
    dialect: dialectOf(meaningsOfEdition(edition), { api: 'raw' }),
    cluster: { clients: 3, settings: { ...TRAFFIC_CLUSTER.settings, ...settings } },
    lab: { loom: 'test', build: 'test', paced: true },
    onRecords: (records) => {
      for (const { at, event } of records)
        if (event.type === 'client/op-ended' && event.outcome.status === 'ok') times.push(at);
    },
  });
  await runAll(lab, ['wait 400ms', 'set-timer r1 s1 1000ms s2 1900ms s3 1900ms', 'wait 3s']);
  await runAll(lab, start);
  await lab.pass(seconds * 1_000_000);
  await runAll(lab, end);
  const endedAt = lab.conductor.now;
  await runAll(lab, ['wait 20s']);
  return Array.from(
    { length: 20 },
    (_, second) => times.filter((at) => Math.floor((at - endedAt) / 1_000_000) === second).length,
  );
}
