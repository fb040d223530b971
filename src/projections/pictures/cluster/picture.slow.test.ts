// Tests that the cluster picture matches the stores' real state during randomized fault runs. LOOM_STORMS sets the number
// of runs, and LOOM_SEED the first seed.
//
// At random moments, and again while scrubbing backward, an oracle compares every log cell, commit line, term, timer,
// lock, key and meter with the stores' memory and disks.

import { afterAll, expect, test } from 'vitest';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';
import { Conductor } from '../../../sim/conductor.ts';
import { planOf } from '../../../sim/recording.ts';
import { NO_SPLITS } from '../../../storm/run/quiet-pd.ts';
import { KEYS_KEPT } from '../../state/mvcc.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { txnLabOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { runLostMajority } from '../../../storm/lost-majority/lost-majority.ts';
import { runToViolation, type StormPlan } from '../../../storm/profiles/kinds.ts';
import type { StormResult } from '../../../storm/run/storm-run.ts';
import { runSwarmOnce } from '../../../storm/mixed/mixed-storm.ts';
import { comparePicture } from '../../../testing/harness/oracles/picture-oracle.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import { newRng, pick } from '../../../base/rng.ts';

const KINDS = [
  'swarm',
  'power',
  'bank',
  'splits',
  'members',
  'recovery',
  'swarm',
  'garbage',
  'swarm',
  'liars',
  'tuning',
] as const;

function runKind(
  kind: StormPlan['profile'] | 'swarm' | 'recovery',
  seed: number,
): Promise<StormResult> {
  if (kind === 'swarm') return runSwarmOnce(seed, []);
  if (kind === 'recovery') return runLostMajority({ seed, isRunOnce: true });
  return runToViolation({
    seed,
    profile: kind,
    seconds: kind === 'splits' || kind === 'tuning' ? 10 : 30,
    stores: 4,
  });
}

const count = process.env['LOOM_STORMS'];
const first = Number(process.env['LOOM_SEED'] ?? 1);
const storms = Array.from(
  { length: Number(count ?? sampled(2, 6)) },
  (_, i) => [KINDS[(first + i) % KINDS.length]!, first + i] as const,
);
// With these two seeds, a peer campaigns during its first snapshot, and a snapshot ends before the log that it replaces.
if (count === undefined) storms.push(['members', 94], ['members', 5044]);
// With this seed, the only store that has applied a write restarts.
if (count === undefined) storms.push(['liars', 71399]);
// With this seed, the store that has applied the most is destroyed.
if (count === undefined) storms.push(['recovery', 8305]);
// With this seed, a recovery loses the deletion of a key that never had a value.
if (count === undefined) storms.push(['recovery', 4405]);
// Here the election timeout changes while timers and leases run.
if (count === undefined) storms.push(['tuning', 2]);
const totals: Record<string, number> = {};

/**
 * A storm ends at its first violation, which a lying disk can cause within seconds. With fewer records than this, a
 * sample could miss most states, so every moment is compared.
 */
const SHORT_STORM = 2000;

test.each(storms)(
  'every card, log, rim, meter and tile is accurate in the %s storm of seed %d',
  { timeout: 120_000 },
  async (kind, seed) => {
    const storm = await runKind(kind, seed);
    const isShort = storm.counts.records < SHORT_STORM;
    const { faults, counts } = await comparePicture(storm.recording, isShort ? 1e6 : undefined);
    // A storm may apply no entry, because it ends early or never elects a leader. A successful request proves that it did.
    const hasServed = storm.counts.ok > 0;
    if (!hasServed) counts['storms that served no request'] = 1;
    for (const [what, n] of Object.entries(counts)) totals[what] = (totals[what] ?? 0) + n;
    expect(faults.slice(0, 3)).toEqual([]);
    const covered = ['cards', 'groups', 'moments while scrubbing backward'];
    if (hasServed) covered.push('applied cells');
    for (const what of covered) expect(counts[what] ?? 0, what).toBeGreaterThan(0);
  },
);

const pairsOf = (length: number, value: string): [string, string][] =>
  Array.from({ length }, (_, i) => [`k${i}`, value]);

test('tiles stay accurate for batches, swaps, deleted ranges and long values, through power cuts and on stored disks', async () => {
  const hosts = memoryHosts();
  const lab = await startInMemory({ hosts });
  await runAll(lab, ['put ann 1', 'wait 3s', 'split k3', 'wait 1s']);
  const requests: ClientRequest[] = [
    { type: 'batch-put', pairs: pairsOf(150, '1') },
    { type: 'cas', key: 'k1', previous: '1', value: '2' },
    { type: 'cas', key: 'k1', previous: '1', value: '3' },
    { type: 'delete-range', from: 'k10', to: 'k5' },
    { type: 'delete-range', from: '', to: 't3', space: 'txn' },
  ];
  for (const [i, request] of requests.entries()) {
    await runAll(lab, ['begin', `put t${i} ${'long'.repeat(80)}`, 'commit', 'wait 400ms']);
    await lab.conductor.give({ type: 'request', client: 'c1', request });
    await runAll(lab, ['wait 400ms', 'kill s2', 'wait 100ms', 'restart s2', 'wait 1s']);
  }
  await runAll(lab, ['isolate s3', 'put ann 2', 'wait 3s']);
  const recording = lab.conductor.recording();
  const base = hosts.images();
  const next = await Conductor.start({
    ...planOf(recording),
    base,
    hosts: memoryHosts({ images: base }),
  });
  await next.advance(4_000_000);
  for (const each of [recording, next.recording()]) {
    const { faults, counts } = await comparePicture(each, 200_000);
    expect(faults.slice(0, 3)).toEqual([]);
    expect(counts['applied']).toBeGreaterThan(1000);
    expect(counts['not-kept']).toBeUndefined();
  }
});

test.each([1, 2, 3].slice(0, sampled(1, 3)))(
  'tiles stay accurate for plain writes and one-phase commits under faults (seed %i)',
  async (seed) => {
    const lab = await txnLabOf(seed);
    const rng = newRng(seed, 'plain writes');
    await runAll(lab, ['wait 3s']);
    for (let turn = 0; turn < 40; turn++) {
      const key = pick(rng, ['ann', 'bob', 'zoe']);
      const store = pick(rng, ['s1', 's2', 's3']);
      const value = pick(rng, [`${turn}`, `${turn}`, `${turn}`.repeat(300)]);
      // Some of these lines are refused, such as the restart of a store that is running.
      const write = pick(rng, [`put ${key} ${value}`, `delete ${key}`]);
      const begin = pick(rng, ['begin 1pc', 'begin pessimistic 1pc']);
      const byHand = [begin, write, pick(rng, [write, `insert k${turn} 1`]), 'commit'];
      for (const line of pick(rng, [[write], [`c2: put ${key} ${turn}`], byHand]))
        await lab.run(line);
      await lab.pass(pick(rng, [100_000, 170_000, 190_000]));
      const faults = [`kill ${store}`, 'isolate leader', 'split joe', 'c2: move 1 ann zoe'];
      await lab.run(pick(rng, [...faults, 'heal', 'heal', ...Array(4).fill(`restart ${store}`)]));
      await lab.pass(pick(rng, [50_000, 1_500_000]));
    }
    const { faults, counts } = await comparePicture(lab.conductor.recording(), 200_000);
    expect(faults.slice(0, 3)).toEqual([]);
    expect(counts['disk']).toBeGreaterThan(0);
  },
);

test('beyond the key limit, a tile is marked as not kept instead of being wrong', async () => {
  const lab = await startInMemory({ cluster: { settings: NO_SPLITS } });
  const puts = pairsOf(KEYS_KEPT + 20, '1').map(([key, value]) => `put ${key} ${value}`);
  await runAll(lab, ['wait 3s', 'begin', ...puts, 'commit', 'wait 3s', 'move 1 k0 k1', 'wait 2s']);
  const { faults, counts } = await comparePicture(lab.conductor.recording(), 200_000);
  expect(faults.slice(0, 3)).toEqual([]);
  expect(counts['not-kept']).toBeGreaterThan(0);
});

afterAll(() => {
  if (count !== undefined) process.stdout.write(`${JSON.stringify(totals)}\n`);
});
