// Tests querying PD's state and plans from the console, and that PD's errors suggest a fix.
// @ci
import { describe, expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';

async function startCluster(): Promise<ClusterLab> {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, ["wait until {leader('r1')}", 'put ann 43', 'wait 2s']);
  return lab;
}

async function outputOf(lab: ClusterLab, line: string): Promise<string> {
  const answer = await lab.run(line);
  if (!answer.ok) return answer.reason;
  return answer.kind === 'text' ? answer.text : answer.kind;
}

describe('PD queries', () => {
  test('show stores, Regions, operators, schedulers, settings and timestamps', async () => {
    const lab = await startCluster();
    expect(await outputOf(lab, 'store 1')).toMatch(/^s1 Up, 1 Region, [01] leaders?, \d+ bytes?$/);
    expect((await outputOf(lab, 'store')).split('\n').length).toBe(3);
    expect(await outputOf(lab, 'region key ann')).toMatch(
      /^r1 \[−∞, \+∞\) on s1, s2, s3; s[123] is the leader in term \d+; epoch 1\/1/,
    );
    expect(await outputOf(lab, 'operator show')).toMatch(/nothing to move/);
    expect(await outputOf(lab, 'scheduler show')).toBe(
      'balance-leader-scheduler\nbalance-region-scheduler\nbalance-hot-region-scheduler',
    );
    expect(await outputOf(lab, 'config show max-replicas')).toMatch(
      /^replication.max-replicas = 3 /,
    );
    expect(await outputOf(lab, 'tso 262145')).toBe('262145: 1 ms, number 1 of that millisecond.');
  });

  test('rank Regions, and filter them by health and location', async () => {
    const lab = await startCluster();
    await runAll(lab, ['split m', 'wait 2s']);
    const ids = async (line: string) =>
      (await outputOf(lab, line)).split('\n').map((each) => each.split(' ')[0]);
    const [left = ''] = await ids('region');
    expect(await ids('region sibling r1')).toEqual([left]);
    expect(await ids('region topsize')).toEqual([left, 'r1']);
    expect(await ids('region topkeys 1')).toEqual([left]);
    expect(await ids('region store s2')).toEqual([left, 'r1']);
    expect(await outputOf(lab, 'region check learner-peer')).toBe('No Region.');
    expect(await outputOf(lab, 'hot read')).toBe('No Region is hot with reads.');
  });

  test('do not change the hash', async () => {
    const lab = await startCluster();
    const hash = lab.hash();
    for (const line of ['store', 'region', 'operator show', 'scheduler show', 'tso'])
      await outputOf(lab, line);
    expect(lab.hash()).toBe(hash);
  });
});

describe('PD’s store counts', () => {
  test('include a new leader immediately, and drop to zero for a replaced store', async () => {
    const lab = await startCluster();
    const [leader = ''] = /s\d(?= is the leader)/.exec(await outputOf(lab, 'region r1')) ?? [];
    expect(await outputOf(lab, `store ${leader}`)).toMatch(/, 1 leader,/);
    await runAll(lab, ['join s4', 'wait 2s', `kill ${leader}`, 'wait 30s']);
    expect(await outputOf(lab, `store ${leader}`)).toMatch(/^s\d Down, 0 Regions, 0 leaders,/);
    expect(await outputOf(lab, 'store s4')).toMatch(/^s4 Up, 1 Region,/);
  });
});

test('`why pd` explains that PD routes to a dead store because no new leader has reported', async () => {
  const lab = await startCluster();
  const [leader = ''] = /s\d(?= is the leader)/.exec(await outputOf(lab, 'region r1')) ?? [];
  const others = ['s1', 's2', 's3'].filter((store) => store !== leader);
  expect(await outputOf(lab, 'why pd r1')).not.toMatch(/disconnected/);
  await runAll(lab, [`kill ${leader}`, `kill ${others[0]}`, 'wait 4s']);
  expect(await outputOf(lab, 'why pd r1')).toContain(`${leader.toUpperCase()} is disconnected`);
});

describe('a store that PD needs to empty', () => {
  test('is reported as blocked until a store joins that can take its Regions', async () => {
    const lab = await startCluster();
    await runAll(lab, ['kill s1', 'wait 20s']);
    expect(await outputOf(lab, 'store s1')).toMatch(
      /^s1 Down, 1 Region, .*; PD cannot replace S1: .* Add a store\.$/,
    );
    await runAll(lab, ['join s4', 'wait 20s']);
    expect(await outputOf(lab, 'store s1')).toMatch(/^s1 Down, 0 Regions, 0 leaders, \d+ bytes?$/);
  });

  test('is reported as blocked when its drain has no destination', async () => {
    const lab = await startCluster();
    await runAll(lab, ['join s4', 'wait 3s', 'kill s4', 'wait 20s', 'store delete s1', 'wait 5s']);
    expect(await outputOf(lab, 'store s1')).toMatch(
      /^s1 Offline, 1 Region, .*; PD cannot empty S1: /,
    );
  });
});

describe('PD commands', () => {
  test('an operator stays in the list until its steps finish', async () => {
    const lab = await startCluster();
    const to = lab.evaluate("leader('r1')") as { value?: unknown };
    const other = to.value === 's1' ? 's2' : 's1';
    expect(await outputOf(lab, `operator add transfer-leader 1 ${other}`)).toBe('command');
    expect(await outputOf(lab, 'operator show')).toMatch(/r1 admin-transfer-leader: .* to S\d/);
    expect(await lab.until(`leader('r1') == '${other}'`, { within: '5s' })).toMatchObject({
      met: true,
    });
    await runAll(lab, ['wait 3s']);
    expect(await outputOf(lab, 'operator check r1')).toMatch(/ended: SUCCESS/);
  });

  test('an operator that a store rejects is shown with the rule that forbids it', async () => {
    const lab = await startCluster();
    await runAll(lab, ['transfer-leader r1 s1', 'wait 2s', 'kill s3', 'wait 5s']);
    await runAll(lab, ['operator add remove-peer r1 s2', 'wait 300ms']);
    const why = /S1 rejected the order: S3 does not answer, .*rule raftstore\/change-keeps-quorum/;
    expect(await outputOf(lab, 'operator show')).toMatch(why);
    await runAll(lab, ['wait 25s']);
    expect(await outputOf(lab, 'operator check r1')).toMatch(
      /ended: CANCELED, it made no progress .*S1 rejected the order/,
    );
  });

  test.each([
    ['operator add add-peer r1 s2', /Region 1 .* S2/],
    ['operator remove r1', 'Region 1 has no operator.'],
    ['store delete s1', /^S1 .* 2 other stores .* needs 3\. .*: config set max-replicas 2$/],
    ['region zz', 'There is no Region zz. Regions: r1. Which one holds a key: region key zz'],
    [
      'operator add transfer-leader r1',
      'Missing store: operator add transfer-leader|add-peer|add-learner|remove-peer REGION STORE',
    ],
    ['operator add transfer-peer 1 2', /^Missing .*: operator add transfer-peer REGION FROM TO$/],
    ['scheduler pause balance-leader', /^Missing .*: scheduler pause NAME DURATION$/],
    ['config placement-rules set a', /how many replicas of which role/],
    ['config placement-rules set a zone=z1', /neither a role nor a label/],
    ['config placement-rules set a follower=2', /lets no replica lead/],
    ['config placement-rules delete a', 'There are no placement rules named a.'],
    ['config placement-rules show', 'default: voter=3, every Region'],
    ['config region-label show', /^No Region has a label/],
    ['config region-label set a merge_option=deny', /Use one of: schedule=deny|Did you mean/],
    ['config region-label delete a', 'No Regions are labeled as a.'],
    [
      'config set isolation-level floor',
      /^floor is not a location label\. Use one of: zone, rack, host/,
    ],
    ['config show isolation-level', /^replication.isolation-level is empty/],
    ['store limit', /^No store has a limit \(TiKV: 15/],
    ['store weight s1 2 2', /same weight/],
    ['operator add transfer-region r1 s1 follower', /must be a leader or a voter/],
    ['operator add transfer-region r1 s1 voter s1 voter', 'Name each store once.'],
    ['scheduler config balance-leader', /no settings of its own/],
    ['store limit s1 0', /not a number of replicas a minute/],
    ['scheduler add grant-leader', /needs a store/],
    ['store label s1 zone=z1 s2', /`s2` is not a label/],
    ['store label 2 zone z1', 'command'],
    ['store label 2 zone', /^Missing label value/],
    ['store cancel-delete s1', /is Up: only a store that is being emptied/],
    ['scheduler resume evict-leader', /scheduler add evict-leader-scheduler/],
    ['scheduler add evict-leader', /needs a store/],
    ['scheduler add shuffle', /There is no scheduler `shuffle`/],
    ['unsafe remove-failed-stores 1,2', /S1 is still running/],
    ['config set pd.max-store-down-time 20s', 'command'],
    [
      'config set pd.max-store-down-time soon',
      /^`soon` .* pd\.max-store-down-time\. .* duration such as 40ms/,
    ],
    ['config set max-replicas two', /replication\.max-replicas\. .* whole number/],
    ['config show location-labels', /^replication.location-labels = zone,rack,host /],
    ['config show all', /^raftstore.raft-base-tick-interval = /],
    ['join s2', /S2 .*join s4/],
    ['join pd2', /is not a store or a client/],
    ['join s4 zone', /is not a label/],
    ['load bank', /run: requests transfers/],
    ['load uniform 900/s', /1\/s to 200\/s/],
    ['split r9', /There is no Region r9/],
    ['kill pd1', 'command'],
  ])('%s', async (line, answer) => {
    const lab = await startCluster();
    const text = await outputOf(lab, line);
    if (typeof answer === 'string') expect(text).toBe(answer);
    else expect(text).toMatch(answer);
  });

  test('leaders are evicted only from the named stores', async () => {
    const lab = await startCluster();
    await runAll(lab, ['scheduler add evict-leader s1', 'scheduler add evict-leader s2']);
    expect(await outputOf(lab, 'scheduler remove evict-leader s3')).toBe(
      'evict-leader-scheduler does not run for S3, only for S1, S2.',
    );
    for (const line of ['pause evict-leader-scheduler-1 10', 'resume evict-leader-scheduler-1'])
      expect(await lab.run(`scheduler ${line}`)).toMatchObject({
        ok: true,
        note: expect.stringContaining('for all of its stores'),
      });
    expect(await lab.run('scheduler pause evict-leader 1')).not.toHaveProperty('note');
    expect(await outputOf(lab, 'scheduler remove evict-leader-scheduler-1')).toBe('command');
    expect(await outputOf(lab, 'scheduler show')).toMatch(/evict-leader-scheduler s2$/);
  });

  test('store:P19 the candidate with the longest log takes over as leader', async () => {
    const lab = await startCluster();
    await runAll(lab, [
      'transfer-leader r1 s1',
      'wait 2s',
      'cut s1 s2',
      'put bob 57',
      'wait 300ms',
    ]);
    await runAll(lab, ['scheduler add evict-leader s1', "wait until {leader('r1') == 's3'}"]);
    const [plan] = [...lab.world.pd.ended, ...Object.values(lab.world.pd.operators)];
    expect(plan?.plan.steps).toMatchObject([{ toStore: 2, toStores: [2, 3] }]);
  });

  test('nonconsecutive stores are listed individually', async () => {
    const lab = await startCluster();
    await runAll(lab, ['join s8', 'wait 1s']);
    expect(await outputOf(lab, 'store s5')).toBe('There is no store s5. Stores: s1, s2, s3, s8.');
  });

  test('a split key must be strictly inside the Region', async () => {
    const lab = await startCluster();
    await runAll(lab, ['split m', 'wait 2s']);
    expect(await outputOf(lab, 'split m')).toMatch(/Region 1 .* m\.$/);
    expect(await outputOf(lab, 'operator add split-region r1 --keys c')).toBe(
      'Region 1 does not hold c: region key c says which one does.',
    );
  });

  test('a split before the first election reports that PD knows no Region yet', async () => {
    expect(await outputOf(await labOf(7, {}), 'split m')).toBe(
      'PD knows no Region for the key yet.',
    );
  });

  test('restarting a destroyed store suggests joining one with the next free number', async () => {
    const lab = await startCluster();
    await runAll(lab, ['join s5', 'wait 1s', 'destroy s2']);
    expect(await outputOf(lab, 'restart s2')).toMatch(/join s6$/);
  });

  test('a long list of Regions is truncated', async () => {
    const lab = await startCluster();
    const keys = 'b c d e f g h i j k l m n o p';
    await runAll(lab, [`split-at-leader r1 ${keys}`, 'wait 2s']);
    expect(await outputOf(lab, 'region 9')).toMatch(
      /^There is no Region 9. Regions: r1, .* and 4 more\.$/,
    );
  });

  test('query output says so when PD is down', async () => {
    const lab = await startCluster();
    await runAll(lab, ['kill pd1']);
    expect(await outputOf(lab, 'store s1')).toMatch(/^PD1 is down\..*:\ns1 Up/);
    expect(await outputOf(lab, 'scheduler show')).toMatch(/^PD1 is down/);
  });

  test('PD rejects commands while it is down', async () => {
    const lab = await startCluster();
    await runAll(lab, ['kill pd1']);
    expect(await outputOf(lab, 'split m')).toMatch(/^PD1 is down/);
    expect(await outputOf(lab, 'config set max-replicas 2')).toMatch(/PD1 is down/);
  });
});

test('a client’s load runs at its rate, stops, and repeats with the same seed', async () => {
  const done: string[] = [];
  for (let round = 0; round < 2; round++) {
    const lab = await startCluster();
    await runAll(lab, ['load append 20/s', 'wait 2s', 'load stop', 'wait 2s']);
    const client = lab.world.clients['c1'];
    const ended = client?.ended.filter(({ op }) => op > 1_000_000) ?? [];
    expect(ended.length).toBe(40);
    expect(ended.every(({ outcome }) => outcome?.status === 'ok')).toBe(true);
    expect(client?.load).toBeNull();
    done.push(lab.hash());
  }
  expect(done[0]).toBe(done[1]);
});
