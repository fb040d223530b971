// Tests bank transfers in storms (randomized fault runs), and that each injected transaction bug is detected.

import { expect, test } from 'vitest';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { Violation } from '../../sim/judges/judge.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import { runStorm, runToViolation } from './kinds.ts';
import { STORES_IN_TURN } from './profiles.ts';

const plan = { profile: 'bank', stores: 3, clients: 4, seconds: 10 } as const;

// For a longer test, `npm run storm -- --profile bank` runs one seed after another for minutes.
test('money moves under faults, and none appears or is lost', async () => {
  const { breaches, counts } = await runStorm({ ...plan, seed: 3 });
  expect(breaches).toEqual([]);
  expect(counts.ok).toBeGreaterThan(10);
}, 300_000);

test('held commits and read committed keep every safety check', async () => {
  const { breaches, recording } = await runStorm({
    ...plan,
    profile: 'held',
    seed: 4,
    seconds: 30,
  });
  expect(breaches).toEqual([]);
  const commands = JSON.stringify(recording.commands);
  for (const word of ['continue-commit', 'readCommitted']) expect(commands).toContain(word);
}, 300_000);

test.each([
  { rule: 'mut:M19', judge: 'inv:M8', profile: 'bank', seed: 1 },
  { rule: 'mut:M20', judge: 'inv:M9', profile: 'bank', seed: 1 },
  { rule: 'mut:M21', judge: 'inv:M4', profile: 'bank', seed: 1 },
  { rule: 'mut:M21', judge: 'inv:M4', profile: 'held', seed: 1 },
  { rule: 'mut:M22', judge: 'inv:M10', profile: 'bank', seed: 4 },
  { rule: 'mut:M23', judge: 'inv:M5', profile: 'bank', seed: 12 },
  { rule: 'mut:M24', judge: 'inv:M14', profile: 'garbage', seed: 13 },
  { rule: 'mut:M25', judge: 'inv:M3', profile: 'late', seed: 1 },
  { rule: 'mut:M26', judge: 'inv:M13', profile: 'late', seed: 3 },
  { rule: 'mut:M27', judge: 'inv:M10', profile: 'bank', seed: 7 },
  { rule: 'mut:M28', judge: 'inv:M14', profile: 'garbage', seed: 1 },
] as const)(
  '$rule is detected by $judge',
  async ({ rule, judge, profile, seed }) => {
    // Run the `garbage` profile longer, because versions become collectable only after 20 s.
    const seconds = profile === 'garbage' ? 60 : 30;
    for (let tried = seed; tried < seed + 10; tried++) {
      const stores = STORES_IN_TURN[tried % STORES_IN_TURN.length] ?? 3;
      const storm = { profile, seed: tried, stores, seconds, broken: [rule] };
      if ((await runToViolation(storm)).breaches[0]?.startsWith(judge) === true) return;
    }
    expect.fail(`no objection from seed ${seed} on`);
  },
  300_000,
);

test('transaction judges find the same violations when they are saved and loaded', async () => {
  const { recording } = await runStorm({ ...plan, seed: 6, broken: ['mut:M19', 'mut:M20'] });
  const found: [Violation[], Violation[]] = [[], []];
  const whole = new InvariantMonitor();
  let pieces = new InvariantMonitor();
  let records = 0;
  await replay(recording, {
    hosts: memoryHosts(),
    onRecords(some) {
      found[0].push(...whole.observe(some));
      found[1].push(...pieces.observe(some));
      records += some.length;
      if (records < 300) return;
      records = 0;
      const saved = structuredClone(pieces.save());
      pieces = new InvariantMonitor();
      pieces.load(saved);
    },
  });
  expect(found[1]).toEqual(found[0]);
}, 300_000);
