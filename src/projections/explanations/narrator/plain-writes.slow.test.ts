// Tests that a put or delete on a transactional key is drawn and told as a plain write, and what can hold one up.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../../lab/lab.ts';
import { tableOf } from '../../../testing/harness/drivers/by-hand.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { listener, narrationText } from '../../../testing/harness/drivers/listener.ts';
import { firstVisit } from '../../../testing/harness/drivers/new-user.ts';
import { foldRecord } from '../../fold/fold.ts';
import { clientCard } from '../../pictures/cluster/client-card.ts';
import { entryDisplay } from '../../pictures/cluster/entry-label.ts';
import { messageStyle } from '../../pictures/cluster/message-style.ts';
import { replicaKey } from '../../pictures/cluster/replica-keys.ts';
import { newWorld } from '../../state/world.ts';
import { clientStatus, isSettled } from '../../topics/clients/client-status.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';
import { lineText } from '../../topics/wording/line.ts';
import { listRecord, newEventList } from '../events/event-list.ts';
import { conflictOf, conflictReason } from '../../topics/transactions/conflict-words.ts';

const stepOf = ({ world }: ClusterLab): string | undefined =>
  clientCard(world, 'c1', world.at).steps[0]?.words;

const ANN = { space: 'txn', key: 'ann' } as const;

test('a write is one entry with its value, and nothing names a transaction', async () => {
  const list = newEventList();
  const before = newWorld();
  const lab = await firstVisit(7, (records) => {
    for (const record of records) {
      listRecord(list, before, record);
      foldRecord(before, record);
    }
  });
  const from = list.lines.length;
  const labels = new Set<string | null>();
  const tiles = new Set<string>();
  const look = (): boolean => {
    const { world } = lab;
    for (const flight of world.flights) labels.add(messageStyle(world, flight).words);
    const { state, value, next } = replicaKey(world, leaderOf(world, 1)!, ANN, world.at);
    tiles.add(`${state} ${next ?? value}`);
    return false;
  };
  for (const line of ['put ann 55', 'delete bob']) {
    await lab.run(line);
    await lab.conductor.advance(lab.conductor.now + 400_000, look, 'window');
  }
  expect([...tiles]).toEqual(['applied 100', 'disk 55', 'committed 55']);
  expect([...labels].filter((label) => label !== null)).toEqual([
    'Timestamp?',
    'Timestamp',
    'ann = 55',
    'Saved',
    'Written',
    'Delete bob',
  ]);
  const { entries } = leaderOf(lab.world, 1)!.log;
  expect(entries.slice(-3).map((entry) => entryDisplay(lab.world, 1, entry).label)).toEqual([
    'setup',
    'ann = 55',
    'delete bob',
  ]);
  const events = list.lines.slice(from).map(lineText).join('\n');
  expect(events).toMatch(/got timestamp 5 .*checked ann for c1’s write.*c1 wrote ann = 55/s);
  expect(events).not.toMatch(/transaction|prewrite|phase|lock/);
});

test('without PD, a write needs a timestamp, but a get works', async () => {
  const { lab, hear, problems } = await listener(2);
  await runAll(lab, ['kill pd']);
  expect((await hear(['get ann'])).at(-1)?.what).toBe('c1 read ann = 100.');
  expect(await lab.run('try write')).toMatchObject({
    reason: 'A write needs a timestamp from PD, which is not running.',
  });
  const [first] = await hear(['put ann 5', 'wait 200ms'], () => true);
  expect(narrationText(first)).toMatch(/^The write needs a timestamp\. \/ PD is down\./);
  expect(stepOf(lab)).toBe('Needs a timestamp');
  expect(narrationText((await hear(['wait 25s'])).at(-1))).toMatch(
    /^c1 could not write ann = 5\. \/ It gave up .* A write needs a timestamp from PD\.$/,
  );
  expect(stepOf(lab)).toBe('Got no timestamp');
  expect(problems).toEqual([]);
});

test('a write waits for a lock, and starts over once its holder has committed', async () => {
  const { lab, hear, problems } = await listener(2);
  await runAll(lab, ['join c2', 'c2: begin pessimistic', 'c2: lock ann', 'c2: put ann 9']);
  const [waiting] = await hear(['wait 1s', 'put ann 5', 'wait 500ms'], () => true);
  expect(narrationText(waiting)).toBe(
    'c1 waits for A’s lock on ann. / The wait ends when A commits or rolls back.',
  );
  expect(stepOf(lab)).toBe('Waits for A’s lock');
  expect(clientStatus(lab.world, 'c1')).toMatchObject({ type: 'blocked', key: 'ann' });
  expect(isSettled(lab.world)).toBe(true);
  await lab.give(
    { type: 'request', client: 'c2', request: { type: 'commit', name: null } },
    { mark: { role: 'setup' } },
  );
  const headlines = (await hear([])).map(({ what }) => what);
  expect(headlines.join(' ')).toMatch(/c1 starts over\..*A write counts once most disks have it/);
  expect(problems).toEqual([]);
});

test('a write that goes to a follower is not said to be on its way to the leader', async () => {
  const { lab, hear, problems } = await listener(2);
  await runAll(lab, ['transfer-leader s1', 'wait 500ms']);
  expect((await hear(['put ann 5'])).map(narrationText)).toContain(
    'c1 is looking for the leader. / It sent ann to S2, but only S1, the leader, takes writes.',
  );
  expect(problems).toEqual([]);
});

test('the table of steps shows who wrote, and its verdict allows for the write', async () => {
  const lab = await firstVisit(2);
  const run = (...lines: string[]): Promise<void> =>
    runAll(
      lab,
      lines.flatMap((line) => [line, 'wait 600ms']),
    );
  await run('join c2', 'join c3', 'c2: begin', 'c3: begin', 'c2: put ann 1', 'c3: put bob 2');
  await run('c2: commit', 'c3: commit', 'put ann 3');
  expect(tableOf(lab).verdict).toMatchObject({ type: 'serial' });
  await run('c2: begin', 'c3: begin', 'c2: put ann 4', 'put ann 5', 'c2: commit', 'c3: commit');
  const { rows, verdict } = tableOf(lab);
  expect(rows.flatMap(({ type, label }) => (type === 'incident' ? label : []))).toEqual([
    'c1 wrote ann = 3',
    'c1 wrote ann = 5',
  ]);
  expect(conflictReason(lab.world, conflictOf(lab.world.clients['c2']!.ended.at(-1)!))).toContain(
    'c1’s write changed ann',
  );
  expect(verdict).toMatchObject({ type: 'unjudged', why: 'plain' });
});

test('a reader waits for a write that is in progress, and is not said to meet a lock', async () => {
  const { lab, hear, problems } = await listener(2);
  await runAll(lab, ['join c2', 'c2: get ann', 'wait 1s', 'put ann 5', 'wait 20ms', 'c2: begin']);
  const headlines = await hear(['c2: get ann']);
  expect(headlines.map(({ what }) => what)).toContain('A waits for c1’s write of ann.');
  expect(JSON.stringify(tableOf(lab).rows)).toContain('waited for c1’s write');
  expect(problems).toEqual([]);
});
