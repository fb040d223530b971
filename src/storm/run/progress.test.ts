// Tests the progress checks at the end of a storm (a randomized fault run), and the repairs that precede them.

import { expect, test } from 'vitest';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { unfinished } from './progress.ts';
import { Storm } from './storm-run.ts';

test('the progress checks name what is stuck', async () => {
  const settings = { 'replication.max-replicas': 3, 'schedule.replica-schedule-limit': 0 };
  const storm = await Storm.start(1, { stores: 4, clients: 1, settings });
  const { conductor, world } = storm;
  const judges = () => unfinished(world).map((text) => text.split(': ')[0]);
  await conductor.advance(3_000_000);
  expect(judges()).toEqual([]);

  await conductor.give({ type: 'pd', request: { type: 'delete-store', store: 3 } });
  expect(unfinished(world)).toEqual([
    'progress:replicas: Region 1 (Voter on S1, Voter on S2, Voter on S3) still counts on S3, which is gone or deleted',
    'progress:stores: S3 was deleted and is still Offline',
  ]);

  for (const node of ['s1', 's2', 's3']) await conductor.give({ type: 'kill', node });
  await conductor.give({ type: 'pd', request: { type: 'add-peer', region: 1, store: 4 } });
  await conductor.give({ type: 'request', client: 'c1', request: { type: 'get', key: 'a' } });
  const all = ['operations', 'leaders', 'operators', 'stores'];
  expect(judges()).toEqual(all.map((name) => `progress:${name}`));

  storm.recordsMax = conductor.records + 10;
  expect(await storm.settle('it is stuck', () => false)).toBe(
    'it is stuck when the storm was cut off',
  );
});

test('the final repair restarts a store only while it waits for a snapshot that the storm requested', async () => {
  const killsAfter = async (isHeld: boolean): Promise<number> => {
    const storm = await Storm.start(1, { stores: 3, clients: 1, settings: {} });
    const { conductor, world } = storm;
    await conductor.advance(2_500_000);
    const node = leaderOf(world, 1)?.store === 's1' ? 's2' : 's1';
    if (isHeld)
      await conductor.give({ type: 'hold-kind', kind: 'snapshot-chunk', from: null, to: null });
    await conductor.give({ type: 'admin', node, region: 1, request: { type: 'request-snapshot' } });
    await conductor.advance(4_000_000);
    await storm.mend();
    return storm.counts.kills;
  };
  expect([await killsAfter(true), await killsAfter(false)]).toEqual([1, 0]);
});
