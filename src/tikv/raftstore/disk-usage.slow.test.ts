// Tests a full disk combined with an unresponsive store. Each case also runs with its rule off, to show the failure.
// @ci
import { expect, test } from 'vitest';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { type ClusterLab, labAfter } from '../../testing/harness/drivers/lab-after.ts';

const RESPONSIVE_STORES_RULE = 'raftstore/room-among-answering';
const FORCED_LEADER_RULE = 'raftstore/force-feeds-survivors';

const lastOutcome = ({ world }: ClusterLab) => world.clients.c1?.ended.at(-1)?.outcome;

test.each([
  ['is dead', 'kill s3'],
  ['is paused', 'pause s3'],
  ['is cut off', 'isolate s3'],
  ['only speaks, and hears nothing', 'cut s1 s3'],
  ['has a hung disk', 'disk s3 stuck'],
  ['leads, and has a hung disk', 'disk s1 stuck'],
])('an almost full follower takes a write while another store %s', async (_, fault) => {
  const steps = ['disk s2 almost-full', 1, fault, 'put ann 1', 1.9];
  expect(lastOutcome(await labAfter(steps, []))?.status).toBe('ok');
  expect(lastOutcome(await labAfter(steps, [RESPONSIVE_STORES_RULE]))?.status).toBeUndefined();
});

test('a new leader serves reads with an almost full follower', async () => {
  const steps = ['disk s2 almost-full', 1, 'put ann 1', 1, 'kill s1', 4, 'get ann', 2];
  expect(lastOutcome(await labAfter(steps, []))).toMatchObject({ result: { value: '1' } });
  expect(lastOutcome(await labAfter(steps, [RESPONSIVE_STORES_RULE]))).not.toHaveProperty(
    'result.value',
  );
});

test.each([false, true])(
  'a write that needs a full disk gets a definite failure (hibernation: %s)',
  async (hibernates) => {
    const steps = ['disk s2 full', 3, 'kill s3', 7, 'put ann 1', 6];
    const settings = { 'raftstore.hibernate-regions': hibernates };
    const outcome = lastOutcome(await labAfter(steps, [], settings));
    expect(outcome?.status).toBe('failed');
    expect(JSON.stringify(outcome)).toContain('DiskFull');
    expect(lastOutcome(await labAfter(steps, [RESPONSIVE_STORES_RULE], settings))?.status).toBe(
      'undetermined',
    );
  },
);

test('a Region that wakes up does not treat its followers as unresponsive', async () => {
  const steps = [4, 'disk s2 full', 3.5, 'put ann 1', 0.4];
  const lab = await labAfter(steps, [], { 'raftstore.hibernate-regions': true });
  expect(lastOutcome(lab)?.status).toBe('ok');
});

test('PD replaces a dead voter through a joint configuration that needs a full disk', async () => {
  const steps = ['disk s2 full', 1, 'destroy s3', 10];
  const settings = { stores: 4, 'replication.max-replicas': 3, 'pd.max-store-down-time': 4000 };
  const storesAfter = async (broken: readonly string[]) =>
    (await labAfter(steps, broken, settings)).world.regions[1]?.region.peers.map((p) => p.storeId);
  expect(await storesAfter([])).toEqual([1, 2, 4]);
  expect(await storesAfter([RESPONSIVE_STORES_RULE])).toEqual([1, 2, 3]);
});

test('a forced leader gets its entries to a survivor with a full disk', async () => {
  const steps = ['disk s2 full', 1, 'destroy s3', 'destroy s4', 'destroy s5', 4];
  const stageAfter = async (broken: readonly string[]) => {
    const lab = await labAfter(steps, broken, { stores: 5, 'replication.max-replicas': 5 });
    await runAll(lab, ['unsafe remove-failed-stores s3,s4,s5']);
    await lab.pass(8_000_000);
    return lab.world.recovery.run?.stages.at(-1)?.stage;
  };
  expect(await stageAfter([])).toBe('Finished');
  expect(await stageAfter([FORCED_LEADER_RULE])).toBe('ForceLeader');
});
