// Tests reopening a cluster without replaying its history, and the cluster's notices.

import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import {
  testRunningCluster,
  replaySkippingCluster,
} from '../../testing/harness/fakes/test-running-cluster.ts';
import { freshPlan, type ClusterEntry, type StoredCluster } from '../storage/cluster-list.ts';
import { startNew } from './live-cluster.ts';
import { SessionDb } from '../storage/session-db.ts';
import { databasesUnder } from '../storage/stored-rows.ts';

const entry: ClusterEntry = {
  id: 'room',
  name: 'Room',
  created: 0,
  seed: 1,
  stores: 3,
  clients: 1,
  settings: {},
  generation: 1,
  last: 1,
  aside: null,
};

const disksUnder = async (prefix: string): Promise<string[]> =>
  (await databasesUnder(prefix)).filter((name) => !name.endsWith('/log'));

test('skipping the history leaves the old generation as it is until the new one is complete', async () => {
  const stored: StoredCluster = { entry, session: await SessionDb.open(entry.id) };
  const first = testRunningCluster({ build: 'yesterday' });
  await first.room.run((around) => startNew(stored, freshPlan(entry), around));
  await first.room.running?.live.conductor.advance(3_000_000);
  await first.room.end();

  const next = { ...entry, generation: 2, last: 2 };
  const { room, news } = replaySkippingCluster();
  let flipped = false;
  await room.reopen(entry, stored, {
    prepare: async () => ({ ...stored, entry: next }),
    flip: async () => {
      flipped = true;
      // At this point, the new generation is fully stored, the old one is still intact, and the cluster has not started.
      expect((await stored.session.read(2))?.head.build).toBe('same');
      expect((await stored.session.read(1))?.head.build).toBe('yesterday');
      expect(await disksUnder('loom/room/1/')).toHaveLength(5);
      expect(await disksUnder('loom/room/2/')).toHaveLength(5);
      expect(room.running).toBeNull();
    },
  });
  expect(flipped).toBe(true);
  expect(room.state).toMatchObject({
    phase: { name: 'running' },
    notices: [{ kind: 'history-begins-anew', why: 'skipped' }],
  });
  const [firstRecords] = news.filter((each) => each.news === 'records');
  expect(firstRecords?.batch[0]?.event.type).toBe('world/started');
  await room.end();
});

test('duplicate notices are shown once, and a notice can be dismissed', () => {
  const { room } = testRunningCluster({ build: 'today' });
  room.notice({ kind: 'node-died', node: 's1', reason: 'a' });
  room.notice({ kind: 'node-died', node: 's1', reason: 'b' });
  room.notice({ kind: 'node-died', node: 's2', reason: 'c' });
  expect(room.state.notices.map((notice) => 'reason' in notice && notice.reason)).toEqual([
    'a',
    'c',
  ]);
  room.dismiss(room.state.notices[0]?.id ?? 0);
  expect(room.state.notices).toHaveLength(1);
});

test('a notice about a node leaves when it restarts, and one about a cluster when another opens', async () => {
  const { room } = testRunningCluster({ build: 'today' });
  const open = () => room.run((around) => startNew(null, freshPlan(entry), around));
  const kinds = (): string[] => room.state.notices.map(({ kind }) => kind);
  await open();
  const { lab } = room.running!;
  await lab.give({ type: 'kill', node: 's1' });
  await lab.give({ type: 'kill', node: 's2' });
  room.notice({ kind: 'storage-full', node: 's1', reason: '' });
  room.notice({ kind: 'node-died', node: 's2', reason: '' });
  room.notice({ kind: 'disks-restored', nodes: ['s3'] });
  room.notice({ kind: 'storage-lost', cluster: 'stored' });

  await lab.give({ type: 'restart', node: 's1' });
  expect(kinds()).toEqual(['node-died', 'disks-restored', 'storage-lost']);

  await room.end();
  await open();
  expect(kinds()).toEqual(['storage-lost']);
  await room.end();
});
