// Tests the headlines under Requests against the narration oracle.
import { expect, test } from 'vitest';
import { queryOf } from '../../../lab/explain/why-context.ts';
import { hearFor, listener } from '../../../testing/harness/drivers/listener.ts';
import { PAGE_SETTINGS } from '../../../tikv/config.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';
import { headlineSubject } from '../actions/headline-subject.ts';
import { reasonSentence } from '../why/answer/summary.ts';
import { why } from '../why/why.ts';

test('the headline reports splits and moves, and never slows down for them', async () => {
  const cluster = await listener(1);
  const heard = await hearFor(cluster, 20, 'try store', 'requests transfers 5/s');
  expect(heard[0]?.what).toBe('Three clients move money.');
  expect(heard.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['split', 'moving']));
  expect(heard.filter(({ pace }) => pace !== 'rest')).toEqual([]);
  expect(heard.filter(({ kind }) => kind === 'electing')).toEqual([]);
  expect(heard.length).toBeLessThan(16);
  expect(cluster.problems).toEqual([]);
});

test('only the first conflict gets the headline', async () => {
  const cluster = await listener(2);
  const heard = await hearFor(cluster, 12, 'requests one-account 3/s');
  expect(heard.filter(({ what }) => what === 'Two transactions conflict at ann.')).toHaveLength(1);
  expect(heard.map(({ kind }) => kind)).not.toContain('split');
  expect(cluster.problems).toEqual([]);
});

test('after an election, the headline says that requests go on', async () => {
  const cluster = await listener(3);
  await hearFor(cluster, 1, 'requests keys 1/s');
  const heard = await hearFor(cluster, 9, 'try kill');
  expect(heard.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['electing', 'taken-over']));
  expect(heard.at(-1)?.what).toMatch(/^S\d is down\. Requests go on\.$/);
  expect(cluster.problems).toEqual([]);
});

test('the user’s own transfer is told step by step, and then the headline returns', async () => {
  const cluster = await listener(4);
  await hearFor(cluster, 1, 'requests keys 1/s');
  const heard = await hearFor(cluster, 6, 'try move');
  expect(heard.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['locked', 'finished']));
  expect(heard.at(-1)?.kind).toBe('load');
  expect(cluster.problems).toEqual([]);
});

test.each([
  ['will need a snapshot', 'the log'],
  ['now needs a snapshot', 'snapshot'],
])('a store that returns at “%s” catches up from %s', async (forecast, source) => {
  const cluster = await listener(5, PAGE_SETTINGS);
  const follower = leaderOf(cluster.lab.world, 1)?.store === 's1' ? 's2' : 's1';
  await hearFor(cluster, 1, 'requests keys 3/s');
  const heard = await cluster.hear([`kill ${follower}`], ({ then }) => !!then?.includes(forecast));
  expect(heard.at(-1)?.what).toMatch(/is down\. Requests go on\.$/);
  const after = await hearFor(cluster, 3, `restart ${follower}`);
  expect(after.map(({ what }) => what).join()).toMatch(new RegExp(`caught up from .*${source}`));
  expect(cluster.problems).toEqual([]);
});

test('the headline names every leader that is down', async () => {
  const cluster = await listener(6);
  await hearFor(cluster, 15, 'tune replicas 5', 'requests keys 5/s');
  const { world } = cluster.lab;
  const leaders = new Set(mapRegions(world).map(({ id }) => leaderOf(world, id)?.store));
  const [heard] = await hearFor(cluster, 0, ...[...leaders].slice(0, 2).map((it) => `kill ${it}`));
  expect(heard?.what).toMatch(/^S\d and S\d are down\.$/);
  expect(heard?.then).toContain('Each Region that they led');
  expect(cluster.problems).toEqual([]);
});

test('with one account, Why explains the latest conflict', async () => {
  const cluster = await listener(2);
  const narration = (await hearFor(cluster, 8, 'requests one-account 3/s')).at(-1)!;
  expect(narration.what).toBe('Every transfer needs ann.');
  const { world, journal, conductor } = cluster.lab;
  const { brief } = why(queryOf(world, journal, conductor.now), headlineSubject(world, narration)!);
  expect(reasonSentence(brief.reason)).toContain('having to start over (WriteConflict)');
  expect(cluster.problems).toEqual([]);
});

test('while a store is down, splits do not take the headline from it', async () => {
  const cluster = await listener(3);
  const heard = await hearFor(cluster, 12, 'requests transfers 5/s', 'try kill');
  expect(cluster.lab.world.timeline.splits.length).toBeGreaterThan(1);
  expect(heard.map(({ kind }) => kind)).not.toContain('split');
  expect(cluster.problems).toEqual([]);
});
