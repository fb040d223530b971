// Tests the query commands for Raft groups, logs, rules and operation history, and for versions and locks across Regions.
import { expect, test } from 'vitest';
import { leaderOf, replicasOf } from '../../projections/topics/cluster/selectors.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';

async function outputOf(lab: ClusterLab, line: string): Promise<string> {
  const answer = await lab.run(line);
  if (!answer.ok || answer.kind !== 'text') throw new Error(JSON.stringify(answer));
  return answer.text;
}

async function withAnn(): Promise<ClusterLab> {
  const lab = await labOf(7, { clients: 2 });
  await runAll(lab, ["wait until {leader('r1')}", 'put ann 43', 'wait until {quiet()}']);
  return lab;
}

test('`raft region` shows the group’s state on each store and the leader’s view of its followers', async () => {
  const lab = await withAnn();
  const leader = leaderOf(lab.world, 1);
  const text = await outputOf(lab, 'tikv-ctl raft region -r 1');
  expect(text).toContain('Region 1, keys −∞ to +∞, epoch 1/1');
  expect(text.split('\n').filter((line) => line.includes(', peer '))).toHaveLength(3);
  expect(text).toContain(`${leader?.store.toUpperCase()}, peer ${leader?.peer}: leader, term 6`);
  expect(text.split('\n').filter((line) => line.includes(', matched '))).toHaveLength(2);
  expect(await outputOf(lab, 'raft region r1')).toBe(text);
  await runAll(lab, ['kill s2']);
  expect(await outputOf(lab, 'raft region')).toMatch(/S2, peer 102: down; .*term 6 .* 7$/m);
});

test('`raft log` shows each entry’s request and its status on each store', async () => {
  const lab = await withAnn();
  const at = replicasOf(lab.world, 1)[0]?.log.lastIndex ?? 0;
  expect(await outputOf(lab, `raft log r1 ${at}`)).toBe(
    `${at}, term 6: put ann = 43; S1 applied, S2 applied and S3 applied`,
  );
  expect((await outputOf(lab, 'raft log r1')).split('\n').at(-1)).toContain(
    `${at}, term 6: put ann`,
  );
  expect(await outputOf(lab, 'raft log r1 99')).toMatch(/^No store has entry 99 of Region 1\./);
});

test('`rules` lists each rule with its description and flags the disabled ones', async () => {
  const lab = await withAnn();
  expect(await outputOf(lab, 'rules')).toMatch(/^raft\/vote-once: .+\.$/m);
  await runAll(lab, ['mutate M03 on']);
  expect((await outputOf(lab, 'rules')).split('\n')[0]).toMatch(/M03.*mutate M03 off$/);
  expect(await lab.run('rules raft/vote-lag')).toMatchObject({ ok: false, from: 6 });
});

test('`history` lists requests and responses for one key or all keys', async () => {
  const lab = await withAnn();
  await runAll(lab, ['c2: get ann', 'put bob 1', 'wait until {quiet()}']);
  const all = await outputOf(lab, 'history');
  expect(all.split('\n').map((line) => line.split(' ')[0])).toEqual(['1.', '2.', '3.']);
  expect(await outputOf(lab, 'history ann')).toMatch(
    /^1\. [\d.]+ to [\d.]+ c1 .*ann = 43\.\n2\. [\d.]+ to [\d.]+ c2 .*ann = 43\.$/,
  );
  expect(await outputOf(lab, 'history zoe')).toMatch(/^No client .* zoe\.$/);
});

test('versions and locks come from the Region that holds the key', async () => {
  const settings = { 'replication.max-replicas': 3, 'schedule.leader-schedule-limit': 0 };
  const lab = await labOf(5, { stores: 5, clients: 2, settings });
  await runAll(lab, ["wait until {leader('r1')}", 'wait 2s', 'split m --txn', 'wait 20s']);
  const [right, left] = Object.values(lab.world.regions).map(({ region }) => region);
  if (right === undefined || left === undefined) throw new Error('it has not split');
  const stores = (region: typeof right) => region.peers.map(({ storeId }) => `s${storeId}`);
  // Move the right-hand Region's leader to a store that has no replica of the left-hand Region.
  const away = ['s1', 's2', 's3', 's4', 's5'].find((store) => !stores(left).includes(store));
  if (away === undefined) throw new Error('the left one is everywhere');
  if (!stores(right).includes(away)) {
    const from = stores(right).find((store) => store !== leaderOf(lab.world, right.id)?.store);
    await runAll(lab, [`operator add transfer-peer ${right.id} ${from} ${away}`, 'wait 20s']);
  }
  await runAll(lab, [`transfer-leader r${right.id} ${away}`, 'wait 5s']);
  expect(leaderOf(lab.world, right.id)?.store).toBe(away);
  const elsewhere = leaderOf(lab.world, left.id)?.store;
  await runAll(lab, ['begin as t1', 'put ann 43', 'put zoe 57', 'commit', 'wait 3s']);
  expect(await outputOf(lab, 'mvcc zoe')).toMatch(new RegExp(`, on ${away}\\n.*= 57`, 'is'));
  expect(await outputOf(lab, 'mvcc ann')).toMatch(new RegExp(`, on ${elsewhere}\\n.*= 43`, 'is'));
});

test('`rules` finds rules and their mutations by keyword', async () => {
  const lab = await labOf();
  for (const words of ['write conflict', '"Write conflict"', 'conflict'])
    expect(await lab.run(`rules ${words}`)).toMatchObject({
      text: expect.stringMatching(/^txn\/write-conflict: .*^M19: /ms),
    });
  expect(await lab.run('rules write banana')).toMatchObject({
    ok: false,
    kind: 'bad-line',
    from: 6,
    to: 18,
  });
});

test('`read at` without keys lists what every key held at that timestamp', async () => {
  const lines = [1, 2].flatMap((n) => ['begin', `put ann ${n}`, `put bob ${n}`, 'commit']);
  const lab = await labOf();
  await runAll(lab, ['wait 2s', ...lines, 'wait 2s']);
  expect(await lab.run('read at 4')).toMatchObject({
    text: 'A read at 4 finds 2 keys:\nann = 1\nbob = 1',
    look: { type: 'snapshot' },
  });
  expect(await lab.run('read at 999')).toMatchObject({ ok: false, from: 8 });
});
