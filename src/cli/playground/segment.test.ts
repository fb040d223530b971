// Tests what the invariant checkers report for a segment of a playground's recording that starts with transactions in
// progress.

import { expect, test } from 'vitest';
import { canonicalJson, canonicalPieces } from '../../lab/recording/recording-format.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { Violation } from '../../sim/judges/judge.ts';
import { getReady, nextSegment, startSegment } from './segment.ts';
import { PLAYGROUND_SETTINGS } from './limits.ts';

test('a transaction from an earlier segment causes no false violation, and a later real one is still reported', async () => {
  const cluster = { stores: 3, clients: 2, settings: PLAYGROUND_SETTINGS };
  let segment = await startSegment({ edition: NEWEST_EDITION, seed: 1, cluster }, () => {});
  const run = async (...lines: string[]) => {
    for (const line of lines) expect(await segment.lab.run(line), line).toMatchObject({ ok: true });
  };
  await getReady(segment);
  await run('split m --txn', 'wait 1s');
  const found: Violation[] = [];
  for (const begin of ['begin', 'begin async']) {
    await run(begin, 'put a 1', 'put z 1', 'commit', 'wait 20ms');
    const monitor = new InvariantMonitor();
    segment = await nextSegment(segment, (records) => found.push(...monitor.observe(records)));
  }
  expect(found.map(({ text }) => text)).toEqual([]);
  // Wait for any lock left over from the previous segment to expire.
  await run('wait 4s', 'mutate txn/write-conflict on', 'begin', 'put a 2');
  await run('c2: begin', 'c2: put a 3', 'c2: commit', 'wait 100ms', 'commit', 'wait 100ms');
  expect(found.map(({ name }) => name)).toContain('no-lost-update');
});

test('saving a segment in pieces produces the same text as saving it at once', async () => {
  const cluster = { stores: 1, clients: 2, settings: PLAYGROUND_SETTINGS };
  const segment = await startSegment({ edition: NEWEST_EDITION, seed: 1, cluster }, () => {});
  await getReady(segment);
  for (let i = 0; i < 40; i++) await segment.lab.run(`put k${i} é`);
  await segment.lab.pass(1_000_000);
  const recording = (await nextSegment(segment, () => {})).lab.conductor.recording();
  expect([...canonicalPieces(recording)].join('')).toBe(canonicalJson(recording));
});

test('garbage collection ends within a segment of three seconds', async () => {
  const cluster = { stores: 1, clients: 2, settings: PLAYGROUND_SETTINGS };
  const segment = await startSegment({ edition: NEWEST_EDITION, seed: 1, cluster }, () => {});
  await getReady(segment);
  const { lab } = segment;
  const request = { type: 'gc', safePoint: lab.world.pd.timestamp } as const;
  await lab.conductor.give({ type: 'request', client: 'c1', request });
  await lab.pass(3_000_000);
  expect(lab.journal.ofType('client/op-ended')).toMatchObject([
    { event: { outcome: { status: 'ok' } } },
  ]);
});
