// Tests the three loads of Requests on a new visitor's cluster. `LOOM_MATRIX=all` runs each of them for an hour.
import { expect, test } from 'vitest';
import { versionsNow } from '../../projections/topics/transactions/key-lookup.ts';
import { mapRegions } from '../../projections/topics/cluster/region-map.ts';
import { requestsOf } from '../../projections/topics/requests/requests.ts';
import { requestsDone, requestsRetried } from '../../projections/topics/traffic/loads.ts';
import { heldLocks } from '../../projections/topics/transactions/transaction.ts';
import { isBalance, newestValue } from '../../projections/state/mvcc.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../testing/harness/drivers/new-user.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';
import type { ClusterLab } from '../lab.ts';

async function visitor(...lines: string[]): Promise<ClusterLab> {
  const lab = await firstVisit(3);
  await runAll(lab, lines);
  return lab;
}

const valuesIn = ({ world }: ClusterLab) =>
  new Map(versionsNow(world).map((versions) => [versions.key, newestValue(versions) ?? '']));

const totalIn = (lab: ClusterLab) =>
  [...valuesIn(lab).values()].filter(isBalance).reduce((sum, value) => sum + Number(value), 0);

const lastOutcome = ({ world }: ClusterLab, client: string) =>
  world.clients[client]?.ended.findLast(({ op }) => op < 1e6)?.outcome;

const [WARM_UP, LENGTH] = sampled([36, 50], [600, 3600]);

test.each(['keys', 'transfers', 'one-account'])(
  'under %s, Regions and rows level off, and the total stays',
  { timeout: 3_600_000 },
  async (choice) => {
    const lab = await visitor(`requests ${choice} 5/s`);
    const total = totalIn(lab);
    const sizes: { rows: number; regions: number }[] = [];
    for (let second = 0; second < LENGTH; second += 1) {
      await lab.pass(1_000_000);
      const rows = versionsNow(lab.world).reduce((sum, { writes }) => sum + writes.length, 0);
      sizes.push({ rows, regions: mapRegions(lab.world).length });
    }
    const early = sizes.slice(0, WARM_UP);
    const late = sizes.slice(WARM_UP);
    const most = (list: typeof sizes, name: 'rows' | 'regions') =>
      Math.max(...list.map((each) => each[name]));
    expect(most(early, 'regions')).toBeGreaterThan(4);
    expect(most(late, 'regions')).toBeLessThanOrEqual(most(early, 'regions') + 2);
    expect(most(late, 'rows')).toBeLessThan(1.25 * most(early, 'rows'));
    await runAll(lab, ['requests off', 'wait 10s']);
    expect(heldLocks(lab.world)).toEqual([]);
    expect(totalIn(lab)).toBe(total);
  },
);

test('transfers rarely conflict, and those of one account do', async () => {
  const conflicts = async (choice: string) => {
    const { world } = await visitor(`requests ${choice} 3/s`, 'wait 8s');
    return [world.transactions.list.filter(({ conflict }) => conflict).length, requestsDone(world)];
  };
  expect(await conflicts('transfers')).toEqual([0, expect.closeTo(3, 0)]);
  const [count, done] = await conflicts('one-account');
  expect(count).toBeGreaterThan(5);
  expect(done).toBeLessThan(2);
});

test('the rate of retries counts the conflicts of the last five seconds', async () => {
  const { world } = await visitor('requests one-account 3/s', 'wait 12s');
  const second = world.traffic.current.second;
  const recent = world.transactions.list
    .map(({ conflict }) => Math.floor((conflict?.at ?? 0) / 1e6))
    .filter((each) => each >= second - 5 && each < second);
  expect(recent.length).toBeGreaterThan(3);
  expect(requestsRetried(world)).toBe(recent.length / 5);
  const calm = await visitor('requests transfers 3/s', 'wait 12s');
  expect(requestsRetried(calm.world)).toBe(0);
});

test('the rate of finished requests leaves out the seconds before a fault', async () => {
  const lab = await visitor('requests keys 5/s', 'wait 8s', 'kill s1', 'kill s2', 'wait 1s');
  expect(requestsDone(lab.world)).toBeNull();
  await runAll(lab, ['wait 3s']);
  expect(requestsDone(lab.world)).toBe(0);
});

test('new keys leave the user’s keys alone, also after a change of rate', async () => {
  const lab = await visitor('put eve 7', 'put max hello', 'settle', 'requests keys 5/s', 'wait 6s');
  await runAll(lab, ['requests keys 4/s', 'wait 8s']);
  const values = valuesIn(lab);
  expect([values.get('eve'), values.get('max')]).toEqual(['7', 'hello']);
  expect(requestsOf(lab.world)?.load.except).toEqual(['eve', 'max']);
  expect(values.size).toBeGreaterThan(48);
});

test('a change of choice takes the load from the clients that it no longer needs', async () => {
  const lab = await visitor('requests transfers', 'wait 1s', 'requests keys 2/s');
  expect(requestsOf(lab.world)).toMatchObject({ choice: 'keys', rate: 2, clients: ['c2'] });
  await runAll(lab, ['undo']);
  expect(requestsOf(lab.world)).toMatchObject({ rate: 3, clients: ['c2', 'c3', 'c4'] });
  await runAll(lab, ['undo']);
  expect(requestsOf(lab.world)).toBeNull();
});

test('Requests give up a client that an action needs', async () => {
  const lab = await visitor('requests transfers 5/s', 'wait 2s', 'try conflict');
  expect(requestsOf(lab.world)?.clients).toEqual(['c3', 'c4']);
  await runAll(lab, ['wait 6s']);
  expect([lastOutcome(lab, 'c1')?.status, lastOutcome(lab, 'c2')?.status]).toEqual(['ok', 'ok']);
});

test('Move money avoids the accounts of Requests, so that it need not start over', async () => {
  const { world } = await visitor('requests transfers 5/s', 'wait 1s', 'try move', 'wait 3s');
  const own = world.transactions.list.filter(({ client, move }) => client === 'c1' && move);
  expect(own).toMatchObject([{ name: 'A', conflict: null, commitTs: expect.any(Number) }]);
});

test('Why explains a slow transfer under its short name', async () => {
  const lab = await visitor('requests one-account 3/s', 'wait 4s');
  const [worst] = lab.world.traffic.seconds.toSorted((a, b) => (b.p99 ?? 0) - (a.p99 ?? 0));
  expect(await lab.run(`why op ${worst?.slowest}`)).toMatchObject({
    text: expect.stringMatching(/Transaction c\dt\d+(-\d)? came first/),
  });
});

test('a typed transaction runs between the transfers of its client', async () => {
  const lines = ['c3: begin', 'c3: put note hi', 'wait 2s', 'c3: commit', 'wait 6s'];
  const lab = await visitor('requests transfers 5/s', 'wait 1s', ...lines);
  expect(valuesIn(lab).get('note')).toBe('hi');
  expect(lab.world.clients['c3']?.ended.at(-1)?.request.type).toBe('move');
});

test('Requests go on without a store, and without one of their clients', async () => {
  const lab = await visitor('requests transfers 3/s', 'wait 4s', 'try kill', 'kill c2', 'wait 14s');
  expect(requestsDone(lab.world)).toBeGreaterThan(1);
});

test('a RawKV cluster gets raw keys, and no transfers', async () => {
  const lab = await labOf(7, { settings: { 'client.raw-keys': true } });
  lab.dialect = { ...lab.dialect, convertsSamples: false };
  await runAll(lab, ['wait 3s', 'requests keys 5/s for 2s', 'wait 3s']);
  expect(Object.values(lab.world.regions)[0]?.data).toHaveLength(10);
  expect(await lab.run('requests transfers')).toMatchObject({
    reason: expect.stringContaining('raw keys'),
  });
});

test.each([
  ['requests keys 6/s', '1/s to 5/s'],
  ['requests off', 'already off'],
  ['load transfers 3/s', '--accounts ann,bob'],
  ['load keys --with s1', 'c3,c4'],
])('%s is refused', async (line, remedy) => {
  expect(await (await visitor()).run(line)).toMatchObject({
    ok: false,
    reason: expect.stringContaining(remedy),
  });
});
