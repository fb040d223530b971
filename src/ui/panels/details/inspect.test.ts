import { describe, expect, test } from 'vitest';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { leaderOf, replicasOf } from '../../../projections/topics/cluster/questions.ts';
import { clock, nodeName } from '../../../projections/state/format.ts';
import { newWorld } from '../../../projections/state/world.ts';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { inspect } from './inspect.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

const world = worldOf(ringFixture());
const now = 13_705_000;
const values = (found: ReturnType<typeof inspect>) =>
  Object.fromEntries(found?.fields.map((field) => [field.name, field.value]) ?? []);

describe('the inspector', () => {
  test('a store’s timers, with their values in TiKV', () => {
    const found = inspect(world, 1, { type: 'node', node: 's2' }, now);
    expect(found?.title).toBe('Store 2, Region 1');
    expect(values(found)).toEqual({
      'election timeout': '1.1\u00a0s',
      tick: '100\u00a0ms',
    });
    const timer = found?.fields.find((field) => field.name === 'election timeout');
    expect(timer?.real).toBe('10 to 20\u00a0s');
    expect(found?.fields.every((field) => field.means.length > 4)).toBe(true);
  });

  test('a dead store says that it is down, and since when', () => {
    const found = inspect(world, 1, { type: 'node', node: 's1' }, now);
    expect(found?.under).toMatch(/^down since 12\.528/);
    expect(found?.node).toBe('s1');
  });

  test('an entry: where it is', () => {
    const found = inspect(world, 1, { type: 'entry', index: 12 }, now);
    expect(found?.under).toBe('term 6: put a = 3');
    expect(found?.tables[0]?.rows.map((row) => row.cells.at(-1))).toEqual([
      'lost from memory',
      'on disk',
      'on disk',
    ]);
  });

  test('a message that is under way: its type, and when it arrives', () => {
    const id = world.flights.find((flight) => flight.kind === 'vote-answer')?.id;
    const found = inspect(world, 1, { type: 'message', id: id ?? '' }, now);
    expect(values(found)).toMatchObject({
      msg_type: 'MsgRequestVoteResponse',
      term: '7',
      region_id: '1',
      'region_epoch.conf_ver': '1',
    });
    expect(found?.ways.map(({ words }) => words)).toEqual(['S3', 'S2', 'link S3 to S2']);
    expect(found?.remark).toMatch(/^Arrives at 13\.734/);
  });

  test('an operation: what TiKV calls it, how long it waits, where it went', () => {
    const found = inspect(world, 1, { type: 'operation', op: 6 }, now);
    expect(found?.under).toMatch(/^Client c1 .*a = 3$/);
    expect(values(found)).toMatchObject({ rpc: 'RawPut', 'waits for': '1.2\u00a0s' });
    const client = inspect(world, 1, { type: 'node', node: 'c1' }, now);
    expect(client?.tables[0]?.rows[0]?.to).toEqual({ type: 'operation', op: 6 });
  });

  test('a Region and a link, with ways on', () => {
    const region = inspect(world, 1, { type: 'region', region: 1 }, now);
    expect(values(region)).toMatchObject({ conf_ver: '1', version: '1', start_key: 'none' });
    expect(region?.tables[0]?.rows).toHaveLength(3);
    const link = inspect(world, 1, { type: 'link', from: 's1', to: 's2' }, now);
    expect(values(link)).toMatchObject({ latency: '60\u00a0ms', loss: '0%' });
    expect(link?.ways[0]?.to).toEqual({ type: 'node', node: 's1' });
  });

  test('what is not there is not inspected', () => {
    expect(inspect(world, 1, { type: 'entry', index: 99 }, now)).toBeNull();
    expect(inspect(world, 1, { type: 'node', node: 's9' }, now)).toBeNull();
  });
});

test('a follower’s time with its leader counts from the election, not from its own start', async () => {
  const lab = await labOf(7);
  await runAll(lab, ["wait until {leader('r1')}", 'wait 2s']);
  const { world } = lab;
  const leader = leaderOf(world, 1);
  const follower = replicasOf(world, 1).find(({ role }) => role === 'follower');
  if (leader === null || follower === undefined) throw new Error('a leader and a follower');
  const found = inspect(world, 1, { type: 'node', node: follower.store }, world.at);
  expect(found?.under).toBe(`follower of ${nodeName(leader.store)} since ${clock(leader.since)}`);
});

test('a call and its answer link to the client’s operation; a request to PD links to none', async () => {
  const led = new Map<string, Set<string | undefined>>();
  const followed = newWorld();
  const lab = await labOf(7, { clients: 1 }, (records) => {
    for (const record of records) {
      foldRecord(followed, record);
      if (record.event.type !== 'network/sent') continue;
      const { message, from, to } = record.event;
      const what =
        message.type === 'kv-request' && 'key' in message.request
          ? message.request.key
          : `${from} ${to}`;
      const id = `${record.id.node}#${record.id.n}`;
      for (const way of inspect(followed, 1, { type: 'message', id }, record.at)?.ways ?? [])
        if (way.to.type === 'operation')
          led.set(what, (led.get(what) ?? new Set()).add(inspect(followed, 1, way.to, 0)?.under));
    }
  });
  await runAll(lab, ["wait until {leader('r1')}", 'wait 2s', 'put a 1', 'put b 2', 'wait 1s']);
  // Both are sent again and again, to the same stores, until there is a new leader.
  await runAll(lab, ["kill {leader('r1')}", 'put a 1', 'put b 2', 'wait 5s']);
  const under = (key: string) => [...(led.get(key) ?? [])];
  expect([under('a'), under('b')]).toEqual([
    [expect.stringMatching(/a = 1$/)],
    [expect.stringMatching(/b = 2$/)],
  ]);
  const answers = [...led.keys()].filter((key) => /^s\d c1$/.test(key));
  expect(answers.length).toBeGreaterThan(0);
  expect(led.size).toBe(2 + answers.length);
});

test('PD shows its orders with their reasons, and the rule by which a store rejected one', async () => {
  const lab = await labOf(7);
  await runAll(lab, ["wait until {leader('r1')}", 'transfer-leader r1 s1', 'wait 2s']);
  await runAll(lab, ['kill s3', 'wait 5s', 'operator add remove-peer r1 s2', 'wait 300ms']);
  const found = inspect(lab.world, 1, { type: 'node', node: 'pd1' }, lab.conductor.now);
  const [order] = found?.tables.find(({ title }) => title.startsWith('Orders'))?.rows ?? [];
  expect(order?.cells).toEqual([
    'R1',
    expect.stringMatching(
      /^Remove .* on S2, because you asked\. S1 rejected the order: .*raftstore\/change-keeps-quorum/,
    ),
    'under way',
  ]);
});

test('a lease counts on the store’s own clock, and then has expired', async () => {
  const lab = await labOf(7, { settings: { 'client.lease-reads': true } });
  const start = 'skew s1 5s; wait 200ms; set-timer s1 1s s2 2s s3 2s; wait 3s; get a; wait 300ms';
  const lease = (): string | undefined =>
    values(inspect(lab.world, 1, { type: 'node', node: 's1' }, lab.conductor.now))['lease'];
  await runAll(lab, start.split('; '));
  expect(lease()).toMatch(/^\d+\u00a0ms$/);
  await runAll(lab, ['isolate s1', 'wait 900ms']);
  expect(lease()).toBe('expired');
});
