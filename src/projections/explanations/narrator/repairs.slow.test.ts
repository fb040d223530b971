// Tests the headlines about a lost store: the election, PD's wait, and a repair that is not the cluster's growth.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { listener } from '../../../testing/harness/drivers/listener.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';
import { pdCard } from '../../pictures/cluster/pd-card.ts';
import { narrate } from './narrate.ts';

const RECOVERY = [
  'destroy s2',
  'destroy s3',
  'wait 4s',
  'unsafe remove-failed-stores s2,s3',
  'wait 5s',
];

/** Runs the lines, and returns the headlines and the labels of PD's card during the next six seconds. */
async function saidAfter(lines: string[]): Promise<string[]> {
  const lab = await labOf(2, { clients: 1 });
  await runAll(lab, ['put ann 100', 'wait 4s', ...lines]);
  const said = new Set<string>();
  for (let i = 0; i < 300; i += 1) {
    await lab.run('wait 20ms');
    said.add(narrate(lab.world, lab.conductor.now).what).add(pdCard(lab.world, lab.world.at).doing);
  }
  return [...said];
}

test.each([
  [[...RECOVERY, 'join s4', 'join s5'], 'copies Region 1 to S5'],
  [['destroy s3', 'wait 60s', 'join s4'], 'replaces S3 with S4 in Region 1'],
])('after %j, the new store repairs the Region', async (lines, card) => {
  const said = await saidAfter(lines);
  expect(said).toEqual(expect.arrayContaining([expect.stringContaining('to repair'), card]));
  expect(said.join('\n')).not.toMatch(/share of the data|moves Region/);
});

test('emptying a healthy store is a move, and no repair', async () => {
  const said = await saidAfter(['join s4', 'wait 1s', 'store delete s3']);
  expect(said).toContain('moves Region 1 from S3 to S4');
  expect(said.join('\n')).not.toMatch(/repair|replaces/);
});

/** Starts a cluster in which S1 leads and S2 follows. */
async function ledByS1(lines: readonly string[]) {
  const session = await listener(2);
  await runAll(session.lab, ['transfer-leader r1 s1', ...lines, 'wait 4s']);
  expect(leaderOf(session.lab.world, 1)?.store).toBe('s1');
  return session;
}

test.each([
  ['kill s2', 'S2', 'store-out'],
  ['isolate s2', 'S2', 'store-out'],
  ['kill s1', 'S1', 'taken-over'],
])('with a spare store, PD’s wait after `%s` has a headline', async (line, store, outcome) => {
  const { hear, problems } = await ledByS1(['join s4']);
  const heard = await hear([line], ({ what }) => what.startsWith('PD has given up'));
  const [rest, wait, repair] = heard.slice(-3);
  expect(rest).toMatchObject({ kind: outcome, pace: 'rest' });
  expect(wait).toMatchObject({ what: `PD waits before it replaces ${store}.`, pace: 'wait' });
  expect(wait!.at - rest!.at).toBeLessThan(1e6);
  expect(repair!.at - wait!.at).toBeGreaterThan(10e6);
  expect(problems).toEqual([]);
});

test.each([
  [['wait 1s']],
  [['join s4', 'wait 2s', 'kill s4']],
  [['join s4', 'wait 2s', 'store delete s4']],
  [['join s4', 'wait 2s', 'kill pd1']],
  [['join s4', 'config set schedule.replica-schedule-limit 0']],
  [['join s4', 'config set schedule.enable-remove-down-replica false']],
])('after %j, no headline promises a replacement', async (lines) => {
  const { lab, hear } = await ledByS1(lines);
  const end = lab.conductor.now + 4e6;
  const heard = await hear(['kill s2'], ({ at }) => at > end);
  expect(heard.map(({ pace }) => pace)).toEqual(['rest']);
});

test('the election is narrated if the leader dies while its answer to a write travels', async () => {
  const { lab, hear, problems } = await ledByS1([]);
  await hear(['put ann 1'], ({ kind }) => kind === 'copying');
  await hear([], () => lab.world.flights.some(({ from, to }) => from === 's1' && to === 'c1'));
  const heard = await hear(['kill s1']);
  expect(lab.world.clients['c1']?.ended.at(-1)?.outcome?.status).toBe('ok');
  expect(heard.slice(-3).map(({ kind }) => kind)).toEqual(['leader-out', 'electing', 'taken-over']);
  expect(problems).toEqual([]);
});
