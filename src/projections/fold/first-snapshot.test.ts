// Tests the fold of a new peer that receives Raft messages while it installs its first snapshot.

import { expect, test } from 'vitest';
import type { JournalRecord, LoomEvent } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { newWorld } from '../state/world.ts';
import { foldRecord } from './fold.ts';

const isStart = ({ id, event }: JournalRecord): boolean =>
  id.node === 's4' && event.type === 'raftstore/peer-started';

test('a peer keeps the Raft state that it received while installing its first snapshot', async () => {
  const lab = await labOf(1, { stores: 3 });
  await runAll(lab, ['wait 3s', 'join s4', 'wait 2s', 'operator add add-peer r1 s4', 'wait 5s']);
  const { records } = lab.events();
  const start = records.find(isStart)!;
  const world = newWorld();
  for (const record of records.slice(0, start.n)) foldRecord(world, record);
  const { term, leaderId, commit } = world.replicas['s4']![1]!;
  const index = Math.max(commit, world.replicas['s4']![1]!.installing!.index) + 1;
  const meanwhile: LoomEvent[] = [
    { type: 'raft/became-follower', region: 1, term: term + 1, leader: leaderId },
    {
      type: 'raft/appended',
      region: 1,
      from: index,
      entries: [{ index, term: term + 1, digest: 0 }],
    },
    { type: 'raft/committed', region: 1, index, term: term + 1, by: 'leader', verdicts: [] },
  ];
  for (const event of [...meanwhile, start.event])
    foldRecord(world, { ...start, n: world.records, event });
  expect(world.replicas['s4']![1]).toMatchObject({
    initialized: true,
    term: term + 1,
    leaderId,
    log: { lastIndex: index },
    commit: index,
    disk: { term },
  });
});
