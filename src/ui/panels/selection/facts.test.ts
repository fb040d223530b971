// Tests the details that the side panel shows for each kind of selection, such as a store, a Region or a message.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../../lab/lab.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { newWorld, type World } from '../../../projections/state/world.ts';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';
import { factsOf } from './facts-of.ts';
import type { FactCell } from './facts.ts';

const wordsOf = (value: FactCell): string => (typeof value === 'string' ? value : value.words);

/** Returns the selection's details as text, with a line each for the title, state, remark, fields and rows. */
function linesOf(world: World, selection: Selection, now: number, isPlain = false): string[] {
  const facts = factsOf(world, selection, { region: 1, now, isPlain });
  if (facts === null) return [];
  const rows = facts.parts.flatMap((part) =>
    'fields' in part ? part.fields.map(({ name, value }) => [name, value]) : part.rows,
  );
  return [
    facts.title,
    facts.state,
    facts.remark ?? '',
    ...rows.map((row) => row.map(wordsOf).join(' | ')),
  ].map((line) => line.replaceAll('\u00a0', ' '));
}

const ofNode = (lab: ClusterLab, node: string, isPlain = false): string[] =>
  linesOf(lab.world, { type: 'node', node }, lab.conductor.now, isPlain);

const ring = worldOf(ringFixture());
const vote = ring.flights.find(({ kind }) => kind === 'vote-answer')?.id ?? '';

test.each<[Selection, string[]]>([
  [{ type: 'node', node: 's2' }, ['Store 2', 'election timeout | 1.1 s', 'tick | 100 ms']],
  [{ type: 'node', node: 's1' }, ['down since 12.528']],
  [{ type: 'entry', index: 12 }, ['put a = 3', 'term | 6', 'S2 | candidate | on disk']],
  [
    { type: 'message', id: vote },
    ['Link | S3 to S2', 'msg_type | MsgRequestVoteResponse', 'region_epoch.conf_ver | 1'],
  ],
  [{ type: 'operation', op: 6 }, ['put a 3', 'waits for | 1.2 s']],
  [{ type: 'region', region: 1 }, ['start_key | −∞', 'epoch.conf_ver | 1']],
  [{ type: 'key', key: 'a', space: 'raw' }, ['Raw key a', 'Region | Region 1']],
  [{ type: 'link', from: 's1', to: 's2' }, ['loss | 0% | 0%']],
])('the facts of %j', (selection, lines) => {
  expect(linesOf(ring, selection, 13_705_000)).toEqual(expect.arrayContaining(lines));
});

test('what does not exist has no facts', () => {
  expect(linesOf(ring, { type: 'entry', index: 99 }, 0)).toEqual([]);
  expect(linesOf(ring, { type: 'node', node: 's9' }, 0)).toEqual([]);
});

test('a store has its role in each Region, and a long list keeps the Region in focus', async () => {
  const lab = await labOf(7);
  await runAll(
    lab,
    'wait 3s; split m; wait 2s; transfer-leader r1 s1; transfer-leader r1001 s2; wait 2s'.split(
      '; ',
    ),
  );
  for (const isPlain of [false, true])
    expect(ofNode(lab, 's2', isPlain).slice(0, 5)).toEqual([
      'Store 2',
      '2 replicas, 1 leader',
      '',
      'Region 1001 | before m | leader',
      'Region 1 | from m on | follower',
    ]);
  expect(ofNode(lab, 's3', true)[2]).toMatch(/leader/);
  for (const key of 'abcdefghij') await runAll(lab, [`split ${key}`, 'wait 1s']);
  const rows = ofNode(lab, 's2').filter((line) => line.startsWith('Region'));
  expect(rows).toHaveLength(8);
  expect(rows[0]).toMatch(/^Region 1 /);
});

test('a call and its answer link to the client’s operation; a request to PD links to none', async () => {
  const linkedRequests = new Map<string, Set<string | undefined>>();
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
      const op = /Operation (\d+)/.exec(
        linesOf(followed, { type: 'message', id }, record.at).join(),
      )?.[1];
      if (op === undefined) continue;
      const [, request] = linesOf(followed, { type: 'operation', op: Number(op) }, record.at);
      linkedRequests.set(what, (linkedRequests.get(what) ?? new Set()).add(request));
    }
  });
  await runAll(lab, ["wait until {leader('r1')}", 'wait 2s', 'put a 1', 'put b 2', 'wait 1s']);
  // Both puts are retried at the same stores until there is a new leader.
  await runAll(lab, ["kill {leader('r1')}", 'put a 1', 'put b 2', 'wait 5s']);
  const under = (key: string) => [...(linkedRequests.get(key) ?? [])];
  expect([under('a'), under('b')]).toEqual([['put a 1'], ['put b 2']]);
  const answers = [...linkedRequests.keys()].filter((key) => /^s\d c1$/.test(key));
  expect(answers.length).toBeGreaterThan(0);
  expect(linkedRequests.size).toBe(2 + answers.length);
});

test('PD shows its orders with their reasons, and the rule by which a store rejected one', async () => {
  const lab = await labOf(7);
  await runAll(lab, ["wait until {leader('r1')}", 'transfer-leader r1 s1', 'wait 2s']);
  await runAll(lab, ['kill s3', 'wait 5s', 'operator add remove-peer r1 s2', 'wait 300ms']);
  expect(ofNode(lab, 'pd1').join('\n')).toMatch(
    /Region 1 \| Remove .* on S2, because you asked\. .*S1 rejected the order: .*raftstore\/change-keeps-quorum/,
  );
});

test('a lease counts on the store’s own clock, and then has expired', async () => {
  const lab = await labOf(7, { settings: { 'client.lease-reads': true } });
  const start = 'skew s1 5s; wait 200ms; set-timer s1 1s s2 2s s3 2s; wait 3s; get a; wait 300ms';
  const lease = (): string | undefined =>
    ofNode(lab, 's1').find((line) => line.startsWith('lease'));
  await runAll(lab, start.split('; '));
  expect(lease()).toMatch(/ \d+ ms$/);
  await runAll(lab, ['isolate s1', 'wait 900ms']);
  expect(lease()).toBe('lease | expired');
});

test('a link has a column for each direction', async () => {
  const lab = await labOf(7);
  await runAll(lab, ['link s2 s3 80ms jitter 5ms loss 1% duplicate 2% reorder 3%', 'cut s3 s2']);
  expect(linesOf(lab.world, { type: 'link', from: 's2', to: 's3' }, 0).slice(3, 8)).toEqual([
    expect.stringMatching(/^state \| connected \| cut since/),
    'latency | 80 ms ± 5 ms | 30 ms ± 10 ms',
    'loss | 1% | 0%',
    'duplicate | 2% | 0%',
    'reorder | 3% | 0%',
  ]);
});

test('a split shows in the Region’s borders and epoch, and in PD’s counts', async () => {
  const lab = await labOf(1, { settings: { 'schedule.leader-schedule-limit': 0 } });
  await runAll(lab, ['wait 3s', 'split m', 'wait 3s']);
  expect(linesOf(lab.world, { type: 'region', region: 1 }, 0)).toEqual(
    expect.arrayContaining([
      'start_key | m',
      'end_key | +∞',
      'epoch.conf_ver | 1',
      'epoch.version | 2',
    ]),
  );
  expect(ofNode(lab, 'pd1')).toContain('S2 | Up | 0 | 2');
});

test('a PD member has the group’s roles, and counts down a scheduler’s pause', async () => {
  const lab = await labOf(1, { settings: { 'pd.members': 3 } });
  await runAll(lab, ['wait 6s', 'scheduler pause balance-leader-scheduler 5s', 'wait 2s']);
  const lines = ofNode(lab, 'pd2');
  expect(lines).toContain('balance-leader-scheduler | paused for 3.0 s');
  const roles = lines
    .filter((line) => /^PD ?\d \|/.test(line))
    .map((line) => line.split(' | ')[1]!);
  expect(roles.toSorted()).toEqual(['follower', 'follower', 'leader']);

  await runAll(lab, ['wait 4s']);
  expect(ofNode(lab, 'pd2').join()).not.toContain('paused');
});

test('a locked key names its transaction and primary, and a raw key with the same name does not', async () => {
  const lab = await labOf(1);
  await runAll(lab, ['wait 3s', 'put bob 5', 'wait 1s', 'begin', 'put ann 1', 'put bob 2']);
  await runAll(lab, ['kill c1 at before-primary-commit', 'commit', 'wait 1s']);
  const regionLines = ['Region | Region 1', 'leader | S1'];
  expect(linesOf(lab.world, { type: 'key', key: 'bob' }, 0).slice(3)).toEqual([
    'lock | Transaction A',
    'primary | ann',
    ...regionLines,
  ]);
  expect(linesOf(lab.world, { type: 'key', key: 'bob', space: 'raw' }, 0).slice(1)).toEqual([
    'bob = 5',
    '',
    ...regionLines,
  ]);
});

test('a message says when it was held, and then when it was lost', async () => {
  const lab = await labOf(1);
  await runAll(lab, ['wait 3s', 'hold MsgAppend to s3', 'put ann 1', 'wait 500ms']);
  const { id } = lab.world.flights.find(({ heldAt }) => heldAt !== null)!;
  const lines = () => linesOf(lab.world, { type: 'message', id }, lab.conductor.now);
  expect(lines()[1]).toMatch(/^Held since 3\.[0-4]/);
  expect(lines()).toEqual(expect.arrayContaining(['Log | Entry 7', 'entries | 7 (term 6)']));

  await runAll(lab, [`drop ${id}`, 'wait 1ms']);
  expect(lines()[1]).toBe('Lost at 3.500.');
  expect(linesOf(lab.world, { type: 'link', from: 's1', to: 's3' }, 0)).toContain('lost | 1 | 0');
});
