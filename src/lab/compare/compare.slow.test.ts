// Tests the comparison that commits one transfer with each of the three protocols, on the real engine.

// @ci
import { expect, test } from 'vitest';
import { settingsFrom } from '../../tikv/config.ts';
import { labOf } from '../../testing/harness/drivers/lab-of.ts';
import { comparisonText, roundTrips } from './compare-text.ts';
import { compareTransfer, type TransferToCompare } from './compare.ts';

async function compared(more: Partial<TransferToCompare> = {}) {
  const comparison = await compareTransfer(settingsFrom({}), { ...MOVE, ...more });
  if (typeof comparison === 'string') throw new Error(comparison);
  return comparison;
}

const MOVE = { amount: 30, from: 'ann', to: 'bob', kill: false } as const;

test('async and one-phase commit need fewer round trips than two-phase commit', async () => {
  const { ways, latency } = await compared();
  expect(latency).toBe(30_000);
  expect(ways.map((way) => [way.path, roundTrips(way)])).toEqual([
    ['2pc', 3],
    ['async', 2],
    ['1pc', 2],
  ]);
  // After the commit point, the response takes just one hop from the deciding store to the client.
  for (const way of ways) expect(way.trace.to).toBe(way.committedAt + latency);
});

test('with links of 30 ms, disks of 10 ms and valid leases, every step takes what the protocol needs', async () => {
  const { ways } = await compared();
  const rows = ways.map(({ trace }) =>
    trace.spans.map(
      ({ label, from, to }) => `${(from - trace.from) / 1000}–${(to - trace.from) / 1000} ${label}`,
    ),
  );
  expect(rows).toEqual([
    [
      '0–130 Lock ann and bob',
      '130–190 Get a commit timestamp',
      '190–320 Commit ann',
      '320–450 Commit bob: in the background',
    ],
    [
      '0–60 Get a timestamp',
      '60–190 Lock ann and bob',
      '190–320 Commit ann: in the background',
      '190–320 Commit bob: in the background',
    ],
    ['0–60 Get a timestamp', '60–190 Commit ann and bob in one phase'],
  ]);
});

test('after the client dies, a reader eventually sees the whole transfer', async () => {
  const comparison = await compared({ from: 'bob', to: 'ann', kill: true });
  const { ways } = comparison;
  for (const { reader, trace, committedAt } of ways) {
    expect([trace.end, trace.to]).toEqual(['abandoned', committedAt]);
    expect(reader?.pairs).toEqual([
      ['ann', '130'],
      ['bob', '70'],
    ]);
  }
  expect(ways.map(roundTrips)).toEqual([3, 2, 2]);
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
