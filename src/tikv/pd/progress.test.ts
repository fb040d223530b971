// Tests that PD repairs what it can, no matter which stores are dead or deleted, and abandons hopeless operators within
// seconds.
import { describe, expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { PdHarness } from '../../testing/harness/drivers/pd-harness.ts';
import {
  setRoles,
  startPd,
  createdOperators,
  splitRegions,
  IDLE,
} from '../../testing/harness/drivers/pd-setup.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';

const LIVENESS = 'pd/liveness-by-heartbeat';
const PROGRESS = 'pd/step-makes-progress';

const endReasons = (pd: PdHarness): string[] =>
  pd.events.flatMap((event) => (event.type === 'pd/operator-ended' ? (event.why ?? []) : []));

describe('membership and liveness are tracked separately', () => {
  test.each([
    { broken: [], restarts: false, stores: [1, 2, 4], state: 'Tombstone' },
    { broken: [], restarts: true, stores: [1, 2, 4], state: 'Tombstone' },
    // Also disable `try-every-repair`, which would otherwise find the same solution.
    {
      broken: [LIVENESS, 'pd/try-every-repair'],
      restarts: false,
      stores: [1, 2, 3, 4],
      state: 'Offline',
    },
  ])('a learner takes the place of a dead, deleted voter: %j', ({ broken, restarts, ...end }) => {
    const pd = startPd(4, { ...IDLE, 'schedule.replica-schedule-limit': 0 });
    pd.broken.rules = broken;
    pd.kill(3);
    setRoles(pd, { 1: 'Voter', 2: 'Voter', 3: 'Voter', 4: 'Learner' }, 1);
    pd.ask({ type: 'delete-store', store: 3 });
    pd.pass(5000);
    if (restarts) pd.reboot();
    pd.settings['schedule.replica-schedule-limit'] = 2;
    pd.pass(5000);
    expect({ stores: pd.storesOf(1), state: pd.stateOf(3) }).toEqual(end);
  });

  test('a dead store whose deletion is canceled is never shown as up', () => {
    const pd = startPd(4, { ...IDLE, 'schedule.replica-schedule-limit': 0 });
    pd.ask({ type: 'delete-store', store: 3 });
    pd.kill(3);
    pd.pass(20_000);
    expect(pd.stateOf(3)).toBe('Offline');
    const before = pd.events.length;
    pd.ask({ type: 'cancel-delete-store', store: 3 });
    expect(pd.events.slice(before)).toMatchObject([{ store: { id: 3, state: 'Down' } }]);
  });

  test('a live store that is being emptied leads a Region out of a joint configuration', () => {
    const pd = startPd(5);
    setRoles(pd, { 1: 'DemotingVoter', 2: 'IncomingVoter' }, 1);
    pd.beat();
    pd.ask({ type: 'delete-store', store: 2 });
    pd.pass(15_000);
    expect(pd.ended[0]).toBe('leave-joint-state: SUCCESS');
    expect(pd.stateOf(2)).toBe('Tombstone');
  });
});

describe('a step that cannot succeed', () => {
  test.each([
    [{ type: 'transfer-leader', region: 1, store: 2 }, 'S2 has not taken over the leadership'],
    [{ type: 'add-learner', region: 1, store: 4 }, 'S1 has not changed the members'],
    [{ type: 'remove-peer', region: 1, store: 3 }, 'S1 has not changed the members'],
    [
      { type: 'split-region', region: 1, policy: 'scan', space: 'raw', keys: [] },
      'S1 has not split the Region',
    ],
  ] as const)('is given up after six seconds: %j', (command, why) => {
    const pd = startPd(4);
    pd.obeys = false;
    pd.ask(command);
    pd.pass(5500);
    expect(pd.ended).toEqual([]);
    pd.pass(1000);
    expect(endReasons(pd)).toEqual([`it made no progress for 6 s: ${why}`]);
  });

  test.each([
    { broken: [], ended: ['S1 is the leader and cannot be demoted'] },
    { broken: [PROGRESS], ended: [] },
  ])('a voter that leads again is not demoted: %j', ({ broken, ended }) => {
    const pd = startPd(3);
    pd.broken.rules = broken;
    pd.obeys = false;
    const peers = (['learner', 'voter', 'voter'] as const).map((role, i) => ({
      store: i + 1,
      role,
    }));
    pd.ask({ type: 'transfer-region', region: 1, peers });
    for (const storeId of [2, 1]) {
      const fakeRegion = pd.regions.get(1)!;
      fakeRegion.leader = fakeRegion.region.peers.find((peer) => peer.storeId === storeId)!;
      fakeRegion.term += 1;
      pd.beat();
    }
    expect(endReasons(pd)).toEqual(ended);
  });

  test('a split whose key went to another Region is not called a success', () => {
    const pd = startPd(3);
    pd.ask({ type: 'split-region', region: 1, policy: 'usekey', space: 'raw', keys: ['m'] });
    pd.split(1, encodeRawKey('c'));
    pd.pass(1000);
    expect(pd.ended).toEqual([]);
    pd.split(1, encodeRawKey('t'));
    pd.pass(1000);
    expect(endReasons(pd)).toEqual([
      expect.stringMatching(/^another split moved the key to Region \d+$/),
    ]);
  });

  test('Regions that are stuck do not keep the others waiting', () => {
    const pd = startPd(4);
    splitRegions(pd, 5);
    pd.obeys = false;
    pd.ask({ type: 'delete-store', store: 3 });
    pd.pass(20_000);
    expect(new Set(createdOperators(pd).map(({ regionId }) => regionId)).size).toBe(6);
    pd.obeys = true;
    pd.pass(20_000);
    expect(pd.stateOf(3)).toBe('Tombstone');
  });

  test('real stores: a transfer to a full disk is given up, and a slow copy is left alone', async () => {
    const lab = await labOf(1, { stores: 4, settings: { ...IDLE, 'replication.max-replicas': 3 } });
    const outputOf = async (line: string) => JSON.stringify(await lab.run(line));
    await runAll(lab, ["wait until {leader('r1')}", 'transfer-leader r1 s1', 'wait 3s']);
    await runAll(lab, ['disk s2 full', 'wait 2s', 'operator add transfer-leader r1 s2', 'wait 7s']);
    expect(await outputOf('why pd')).toContain(
      'S2 is short of disk space. S2 rejected the order: its own disk has no room',
    );
    await runAll(lab, ['disk s2 ok', 'scheduler add evict-leader s3', 'load uniform 10/s for 2s']);
    await runAll(lab, ['wait 3s', 'config set server.snap-io-max-bytes-per-sec 16']);
    await runAll(lab, ['operator add transfer-peer r1 s3 s4', 'wait 8s']);
    expect(await outputOf('operator show')).toContain('step 1 of 4');
    await runAll(lab, ['wait until {operators().length == 0} within 200s']);
    expect(await outputOf('operator check r1')).toContain('ended: SUCCESS');
  });
});

test('a store that died while PD was down is not shown as up after PD restarts', async () => {
  const lab = await labOf(1);
  await runAll(lab, ['wait 3s', 'kill pd1', 'kill s3', 'restart pd1', 'wait 2s']);
  expect(JSON.stringify(await lab.run('store'))).toMatch(/s1 Up.*s2 Up.*s3 Disconnected/);
});
