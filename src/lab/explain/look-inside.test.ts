// Tests the view inside a store: its log entries and rows, and which of them are durable.

import { expect, test } from 'vitest';
import { insideOf, insideText, linkWords } from '../../projections/pictures/inside/inside.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';
import { lookInside } from './look-inside.ts';

const S1 = { store: 's1', region: 1 };

async function ledByS1(): Promise<ClusterLab> {
  const lab = await labOf(7);
  await runAll(lab, [
    "wait until {leader('r1')}",
    'wait 1s',
    'transfer-leader s1',
    "wait until {leader('r1') == 's1'}",
    'wait 2s',
  ]);
  return lab;
}

const inspect = async (lab: ClusterLab, replica = S1) =>
  insideOf(lab.world, await lookInside(lab, replica));

const rowsOf = async (lab: ClusterLab): Promise<string[]> =>
  (await inspect(lab)).families.flatMap(({ cf, rows }) =>
    rows.map((row) => [cf, row.name, row.says, row.durability, row.entry].join(' ').trim()),
  );

test('an entry arrives in memory and writes its row, a power cut takes the row, and the log restores it', async () => {
  const lab = await ledByS1();
  const newest = async () => (await inspect(lab)).log.at(-1);
  await runAll(lab, ['put ann 1', "wait until {peer('s1').lastIndex == 8}"]);
  expect(await newest()).toMatchObject({ index: 8, label: 'ann = 1', state: 'memory' });
  await runAll(lab, ["wait until {peer('s1').persisted == 8}"]);
  expect([(await newest())?.state, await rowsOf(lab)]).toEqual(['disk', []]);
  await runAll(lab, ["wait until {peer('s1').applied == 8}"]);
  const applied = { at: lab.conductor.now, records: lab.world.records };
  expect(await rowsOf(lab)).toEqual(['default ann 1 unsynced 8']);
  await runAll(lab, ['kill s1']);
  expect([(await newest())?.durability, await rowsOf(lab)]).toEqual(['synced', []]);
  expect(await inspect(lab)).toMatchObject({
    verdict: 'Entry 8 is in S1’s log, but not in its rows yet.',
    waiting: expect.stringMatching(/^It lost what it had applied after entry 7\./),
    families: [{ logged: [] }, { logged: [] }, { logged: [{ name: 'ann', says: '1', entry: 8 }] }],
  });
  await runAll(lab, [
    'restart s1',
    "wait until {count('raftstore/store-started') == 4}",
    "wait until {peer('s1').applied >= 8}",
  ]);
  expect(await rowsOf(lab)).toEqual(['default ann 1 unsynced 8']);
  await runAll(lab, ['wait 5s', 'put ann 2', 'wait until {op(2).ended}', 'wait 150ms']);
  const { index } = (await newest())!;
  expect(await rowsOf(lab)).toEqual([
    `default ann 2 unsynced ${index}`,
    `default ann 1 removed ${index}`,
  ]);

  const hash = lab.hash();
  const { families } = await lookInside(lab, S1, applied);
  expect(families.default.rows).toMatchObject([{ durability: 'unsynced', entry: 8 }]);
  expect(await lab.run('inside s1')).toMatchObject({
    text: insideText(await inspect(lab)),
    look: S1,
  });
  expect(lab.hash()).toBe(hash);
});

test('a store that is down says which part of its log it lost', async () => {
  const lab = await ledByS1();
  await runAll(lab, ['put ann 1', "wait until {peer('s1').lastIndex == 8}", 'kill s1']);
  expect((await inspect(lab)).waiting).toBe('It lost the unsynced end of its log, after entry 7.');
});

test('the row of a deleted raw key says why it is there', async () => {
  const lab = await ledByS1();
  await runAll(lab, ['put ann 1', 'wait 1s', 'delete ann', 'wait 2s']);
  expect((await inspect(lab)).families[2]?.rows).toMatchObject([
    { says: 'raw key, deleted', note: expect.stringContaining('leaves this marker') },
  ]);
});

test('a lock becomes a version, the newest sorts first, and the rows outlive their log', async () => {
  const lab = await ledByS1();
  const long = 'v'.repeat(300);
  await runAll(lab, [
    'begin',
    'put ann 1',
    'commit',
    'wait 3s',
    'begin',
    `put ann ${long}`,
    'put bob 2',
    'commit',
  ]);
  await runAll(lab, ["wait until {lock('bob') != null}"]);
  const [locks, , values] = (await inspect(lab)).families;
  expect(locks?.rows.map(({ says, lock }) => [says, lock?.isPrimary])).toEqual([
    ['long value, if ann commits', true],
    ['2, if ann commits', false],
  ]);
  expect(linkWords(9, values!.rows)).toBe('entry 9 wrote this row');
  await runAll(lab, ['wait 3s']);
  const [newer, older] = (await inspect(lab)).families[1]!.rows;
  expect([newer?.says, older?.says]).toEqual(['long value', '1']);
  expect(newer?.parts.map(([hex]) => hex).join('')).toBe(newer?.stored[0]);
  expect(newer?.stored[0]).toMatch(/^78616e6e00000000fb[0-9a-f]{16}$/);
  expect(newer!.parts[2]![0] < older!.parts[2]![0]).toBe(true);

  await runAll(lab, ['compact r1', 'wait 3s']);
  const compacted = await inspect(lab);
  expect(compacted.before?.label).toBe('compacted');
  expect(compacted.families[1]?.rows.find(({ says }) => says === '1')?.entry).toBeNull();
});

test('a store without a replica or without a disk says so', async () => {
  const lab = await ledByS1();
  await runAll(lab, ['kill s1', 'destroy s2']);
  expect(await inspect(lab)).toMatchObject({
    isDown: true,
    waiting: null,
    vote: 'term 7, voted for S1',
  });
  expect((await inspect(lab, { store: 's2', region: 1 })).emptyMessage).toBe('S2 lost its disk.');
  expect((await inspect(lab, { store: 's3', region: 9 })).emptyMessage).toBe(
    'S3 has no replica of Region 9.',
  );
});

test('a store knows no leader while it still reads its disk, whatever arrives meanwhile', async () => {
  const lab = await ledByS1();
  await runAll(lab, ['hold all from s1', 'wait 300ms', 'kill s2', 'restart s2', 'release all']);
  const leaders: unknown[] = [null];
  for (let i = 0; i < 150; i++) {
    await runAll(lab, ['wait 2ms']);
    const leader = lab.world.replicas['s2']?.[1]?.leader;
    if (leader !== leaders.at(-1)) leaders.push(leader);
  }
  expect(leaders).toEqual([null, 's1']);
});

test('a plain write on a transactional key is one entry and one version, without a transaction', async () => {
  const lab = await ledByS1();
  await runAll(lab, ['put ann 1 --txn', 'wait 1s']);
  const { log, families } = await inspect(lab);
  expect(log.at(-1)?.label).toBe('ann = 1');
  expect(families.flatMap(({ rows }) => rows.map(({ note }) => note))).toEqual([
    expect.stringMatching(/^A write outside any transaction/),
  ]);
});
