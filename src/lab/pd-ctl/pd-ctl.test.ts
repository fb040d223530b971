// Tests that lines starting with `pd-ctl` produce the same output as the real pd-ctl.
import { describe, expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';

async function ready(...lines: readonly string[]): Promise<ClusterLab> {
  const lab = await labOf(7, {
    clients: 1,
    stores: 4,
    settings: { 'replication.max-replicas': 3 },
  });
  await runAll(lab, ["wait until {leader('r1')}", 'put ann 43', 'wait 2s', ...lines]);
  return lab;
}

async function printed(lab: ClusterLab, line: string): Promise<unknown> {
  const answer = await lab.run(`pd-ctl ${line}`);
  if (answer.ok && answer.kind === 'text') return JSON.parse(answer.text);
  return expect.fail(`${line}: ${JSON.stringify(answer)}`);
}

describe('what PD knows', () => {
  test('a range from a raw key to a transactional one names both kinds', async () => {
    const lab = await ready('split m --txn', 'wait 2s', 'split t', 'wait 2s');
    expect(await lab.run('regions')).toMatchObject({
      text: expect.stringMatching(/\[−∞, t\)[^]*\[raw t, txn m\)[^]*\[m, \+∞\)/),
    });
  });

  test('stores and Regions', async () => {
    const lab = await ready();
    expect(await printed(lab, 'store 1')).toMatchObject({
      store: { id: 1, state_name: 'Up' },
      status: { region_count: 1 },
    });
    expect(await printed(lab, 'store check down')).toEqual({ count: 0, stores: [] });
    const region = {
      id: 1,
      start_key: '',
      epoch: { conf_ver: 1, version: 1 },
      peers: [1, 2, 3].map((store) => ({ store_id: store, role_name: 'Voter' })),
      approximate_keys: 1,
    };
    expect(await printed(lab, '-u http://127.0.0.1:2379 region 1')).toMatchObject(region);
    expect(await printed(lab, 'region key ann')).toMatchObject(region);
    for (const line of ['region', 'region topsize 1', 'region keys a z', 'region store 1'])
      expect(await printed(lab, line), line).toMatchObject({ count: 1, regions: [{ id: 1 }] });
    expect(await printed(lab, 'hot write')).toMatchObject({
      as_leader: { 1: { regions_count: 0 } },
    });
    expect(await printed(lab, 'hot store')).toMatchObject({ 'bytes-read-rate': { 1: 0 } });
  });

  test('settings, placement rules and limits', async () => {
    const lab = await ready('store limit 1 5', 'config placement-rules set eu voter=2 zone=z1');
    await runAll(lab, ['wait 100ms']);
    expect(await printed(lab, 'config show')).toMatchObject({
      replication: { 'max-replicas': 3, 'location-labels': 'zone,rack,host' },
      schedule: { 'leader-schedule-limit': 2, 'max-store-down-time': '15s' },
    });
    expect(await printed(lab, 'config placement-rules show')).toMatchObject([
      { group_id: 'eu', role: 'voter', count: 2, label_constraints: [{ key: 'zone', op: 'in' }] },
      { group_id: 'pd', id: 'default', role: 'voter', count: 3 },
    ]);
    expect(await printed(lab, 'store limit')).toEqual({ 1: { 'add-peer': 5, 'remove-peer': 5 } });
  });

  test('Region labels that deny scheduling', async () => {
    const lab = await ready('config region-label set archive schedule=deny --from a --to m');
    await runAll(lab, ['wait 2s']);
    expect(await printed(lab, 'config region-label show')).toMatchObject([
      { id: 'archive', labels: [{ key: 'schedule', value: 'deny' }], rule_type: 'key-range' },
    ]);
    expect(await printed(lab, 'region')).toMatchObject({ count: 3 });
  });

  test('schedulers, and the stores that one runs for', async () => {
    const lab = await ready(
      'scheduler add evict-leader-scheduler 1',
      'scheduler config evict-leader-scheduler add-store 2',
      'scheduler pause balance-region-scheduler 10',
      'wait 100ms',
    );
    expect(await printed(lab, 'scheduler show')).toContain('balance-leader-scheduler');
    expect(await printed(lab, 'scheduler show --status paused')).toEqual([
      'balance-region-scheduler',
    ]);
    const ranges = { 'store-id-ranges': { 1: expect.anything(), 2: expect.anything() } };
    expect(await printed(lab, 'scheduler config evict-leader-scheduler')).toEqual(ranges);
  });
});

test('transfer-region moves a Region to the given stores and roles, and its operator is printed in PD’s format', async () => {
  const lab = await ready('operator add transfer-region 1 4 leader 2 follower 3 follower');
  await runAll(lab, ['wait 100ms']);
  const words =
    /admin-move-region \{mv peer: store \[1\] to \[4\]\} .*0:\{add learner peer \d+ on store 4\}/;
  expect(await printed(lab, 'operator show admin')).toEqual([expect.stringMatching(words)]);
  expect(await printed(lab, 'operator show waiting')).toEqual([]);
  expect(await printed(lab, 'operator check 1')).toMatch(/^status: RUNNING, operator: admin-move/);
  await runAll(lab, ["wait until {leader('r1') == 's4'}", 'wait 1s']);
  expect(await printed(lab, 'region 1')).toMatchObject({ leader: { store_id: 4 } });
  expect(await printed(lab, 'operator history')).toContainEqual(expect.stringMatching(words));
});

test('`member` and `health` follow a change of PD’s leader and the death of a member', async () => {
  const lab = await labOf(7, { stores: 1, settings: { 'pd.members': 3 } });
  await runAll(lab, ['wait until {pdLeader()}']);
  const first = lab.world.pd.group.leader;
  const heir = first === 'pd3' ? 'pd2' : 'pd3';
  await runAll(lab, [`member leader transfer ${heir}`, 'wait 2s', 'kill pd1']);

  expect(await printed(lab, 'member leader show')).toMatchObject({ name: heir });
  expect(await printed(lab, 'member')).toMatchObject({
    members: [1, 2, 3].map((id) => ({ member_id: id, client_urls: [`http://pd${id}:2379`] })),
    leader: { name: heir },
    etcd_leader: { name: heir },
  });
  expect(await printed(lab, 'health')).toMatchObject(
    [false, true, true].map((health) => ({ health })),
  );
  expect(await lab.run('health')).toMatchObject({
    text: expect.stringMatching(new RegExp(`^PD1 +down.*${heir} +leader.*one more member`, 'is')),
  });
});
