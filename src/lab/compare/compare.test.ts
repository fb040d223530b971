// One transfer, three ways to commit it, played by the real engine.

import { expect, test } from 'vitest';
import { settingsFrom } from '../../tikv/config.ts';
import { labOf } from '../../testing/harness/lab-of.ts';
import { comparisonText, roundTrips } from './compare-text.ts';
import { compareTransfer, type ComparedWay, type TransferToCompare } from './compare.ts';

async function compared(more: Partial<TransferToCompare> = {}) {
  const comparison = await compareTransfer(settingsFrom({}), { ...MOVE, ...more });
  if (typeof comparison === 'string') throw new Error(comparison);
  return comparison;
}

const MOVE = { amount: 30, from: 'ann', to: 'bob', kill: false } as const;
const ms = (micros: number | null) => (micros === null ? null : Math.round(micros / 1000));

test('fewer round trips until the client hears yes, in the order of the protocols', async () => {
  const { ways, latency } = await compared();
  expect(latency).toBe(30_000);
  expect(ways.map((way) => [way.path, roundTrips(way)])).toEqual([
    ['2pc', 3],
    ['async', 2],
    ['1pc', 2],
  ]);
  const [two, async, one] = ways as [ComparedWay, ComparedWay, ComparedWay];
  // The answer needs only the way back from the store that decides.
  for (const way of ways) expect(way.answeredAt).toBe(way.committedAt + latency);
  expect(two.answeredAt).toBeGreaterThan(async.answeredAt ?? Infinity);
  expect(async.answeredAt).toBe(one.answeredAt);
  expect(one.calls.map(({ what }) => what)).toEqual(['timestamp', 'prewrite']);
  expect(two.keys.map(({ stretches }) => stretches.map(({ state }) => state))).toEqual([
    ['copying', 'locked', 'copying', 'committed'],
    ['copying', 'locked', 'copying', 'committed'],
  ]);
  expect(ms(two.keys[1]?.stretches.at(-1)?.from ?? 0)).toBeGreaterThan(ms(two.answeredAt) ?? 0);
});

test('with links of 30 ms, disks of 10 ms and valid leases, every step takes what the protocol needs', async () => {
  const { ways } = await compared();
  const rows = ways.map(({ calls, answeredAt }) => [
    ...calls.map(
      ({ what, keys, sentAt, answeredAt: stored, heardAt }) =>
        `${what}${keys.map((key) => ` ${key}`).join('')}: ${[sentAt, stored, heardAt].map(ms).join(', ')}`,
    ),
    ms(answeredAt),
  ]);
  // Sent, stored and answered; the last number is when the client hears yes.
  expect(rows).toEqual([
    [
      'prewrite ann: 0, 100, 130',
      'prewrite bob: 0, 100, 130',
      'timestamp: 130, 160, 190',
      'commit ann: 190, 290, 320',
      'commit bob: 320, 420, 450',
      320,
    ],
    [
      'timestamp: 0, 30, 60',
      'prewrite ann: 60, 160, 190',
      'prewrite bob: 60, 160, 190',
      'commit ann: 190, 290, 320',
      'commit bob: 190, 290, 320',
      190,
    ],
    ['timestamp: 0, 30, 60', 'prewrite ann bob: 60, 160, 190', 190],
  ]);
});

test('whoever reads after the client’s death finds the whole transfer, sooner or later', async () => {
  const comparison = await compared({ from: 'bob', to: 'ann', kill: true });
  const { ways } = comparison;
  for (const { reader, answeredAt, killedAt, committedAt } of ways) {
    expect([answeredAt, killedAt]).toEqual([null, committedAt]);
    expect(reader?.pairs).toEqual([
      ['ann', '130'],
      ['bob', '70'],
    ]);
  }
  const text = comparisonText(comparison);
  expect(text).toMatch(/^c1 died in all three, and no money is lost:\n/);
  expect(text).toMatch(/Async commit: .* c2 needed 3\.\d.s to read ann = 130 and bob = 70/);
});

test('`compare` answers in the console and leaves the cluster alone', async () => {
  const lab = await labOf();
  const before = lab.hash();
  const answer = await lab.run('compare move 30 ann bob');
  expect(answer).toMatchObject({ ok: true, kind: 'text', look: { type: 'comparison' } });
  expect(answer.ok && answer.kind === 'text' ? answer.text.split('\n') : []).toEqual([
    '3, 2 and 2 round trips until the client hears yes:',
    'Two-phase commit: 3 round trips, 320\u00a0ms',
    'Async commit: 2 round trips, 190\u00a0ms',
    'One-phase commit: 2 round trips, 190\u00a0ms',
  ]);
  expect([lab.hash(), lab.conductor.commands.length]).toEqual([before, 0]);
  expect(await lab.run('compare move 30 ann ann')).toMatchObject({ ok: false, from: 20 });
  expect(await lab.run('compare put a 1')).toMatchObject({ ok: false, from: 8 });
});
