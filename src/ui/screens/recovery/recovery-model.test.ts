// Tests the recovery screen's per-store lanes, and the outcome that it reports once the recovery has finished.

import { expect, test } from 'vitest';
import { leaderOf } from '../../../projections/topics/cluster/selectors.ts';
import { hasLostEntries } from '../../../projections/state/recovery.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { QUIET_PD } from '../../../storm/run/quiet-pd.ts';
import { storeGroupsOf } from '../../../projections/pictures/cluster/store-groups.ts';
import { tryNext } from '../../panels/story/try-next.ts';
import { blockerWords, lossSentences, recoveryModel } from './recovery-model.ts';

test('the lanes zoom in on a short loss, and the finished recovery has a leader and reports lost entries', async () => {
  const lab = await labOf(2, { stores: 3, settings: QUIET_PD, broken: [] }, () => undefined);
  const run = (lines: string) => runAll(lab, lines.split('; '));
  await run('wait 3s');
  if (leaderOf(lab.world, 1) !== lab.world.replicas['s1']?.[1])
    await run('transfer-leader r1 s1; wait 1s');
  await run('put ann 100; wait 1s');
  const cutAt = lab.conductor.now;
  await run('cut s1 s3; put ann 60; wait 400ms; destroy s1; destroy s2; heal; wait 10s');
  const { from, to, lanes } = recoveryModel(lab.world, lab.conductor.now, [1, 2]);
  expect([from - cutAt, to - cutAt]).toEqual([-100_000, 500_000]);
  expect(lanes[0]?.bands.map(({ state }) => state)).toEqual(['running', 'cut', 'running']);
  expect(lanes.map(({ bands }) => bands.at(-1)?.to)).toEqual([to, to, to]);

  expect(blockerWords(lab.world, [1, 2])).toBeNull();
  expect.soft(blockerWords(lab.world, [1])).toMatch(/^S2 is destroyed too/);
  expect
    .soft(recoveryModel(lab.world, lab.conductor.now, [1]).columns[0]?.left)
    .toBe('1 of 3 replicas');
  expect
    .soft(await lab.run('unsafe remove-failed-stores --auto-detect'))
    .toMatchObject({ reason: expect.stringContaining('Name the stores that are gone') });
  await run('pause s3');
  expect(blockerWords(lab.world, [1, 2])).toMatch(/^S3 cannot answer PD/);
  await run('resume s3; pause pd1');
  expect(blockerWords(lab.world, [1, 2])).toMatch(/^PD is not available/);
  await run('resume pd1');

  expect(hasLostEntries(lab.world.recovery)).toBe(false);
  await run('unsafe remove-failed-stores s1,s2');
  await run("wait until {seen('pd/recovery-stage', e => e.stage == 'Finished')}");
  expect(leaderOf(lab.world, 1)).not.toBeNull();
  expect(hasLostEntries(lab.world.recovery)).toBe(true);
});

test('a survivor that was cut off never catches up, and the headline leads to what it lost', async () => {
  const lab = await labOf(2, { stores: 3, settings: QUIET_PD, broken: [] }, () => undefined);
  const run = (lines: string) => runAll(lab, lines.split('; '));
  const caption = () => storeGroupsOf(lab.world, lab.world.at).groups[0]?.captions[0];
  await run('wait 3s; put bob 70; wait 1s; isolate s2; wait 4s; put ann 60; delete bob; wait 4s');
  expect(caption()).toBe('2 of 3 stores · a majority');
  await run('destroy s1; destroy s3; wait 5s');
  expect.soft(caption()).toBe('no majority');
  await run('unsafe remove-failed-stores s1,s3; wait 1s; heal; wait 5s');
  expect.soft(lab.world.history.map(({ type }) => type)).not.toContain('caught-up');
  expect.soft(tryNext(lab.world, 1)?.label).toBe('Show the recovery');
  expect(lossSentences(lab.world)).toEqual(['The recovery lost ann = 60 and the deletion of bob.']);
});

test('a lost transaction is named by its keys', async () => {
  const lab = await labOf(2, { stores: 3, settings: QUIET_PD, broken: [] }, () => undefined);
  const run = (lines: string) => runAll(lab, lines.split('; '));
  await run('wait 3s; kill s2; wait 4s; begin; put ann 1; put bob 2; commit; wait 4s');
  await run('destroy s1; destroy s3; restart s2; wait 5s');
  expect(lossSentences(lab.world)).toEqual([]);
  await run('unsafe remove-failed-stores s1,s3; wait 5s');
  expect(lossSentences(lab.world)).toEqual([
    'The recovery lost transaction records for ann and bob.',
  ]);
});

test('each Region has its own outcome, and the worst comes first if not all of them fit', async () => {
  const lab = await labOf(2, { stores: 3, settings: QUIET_PD, broken: [] }, () => undefined);
  const run = (lines: string) => runAll(lab, lines.split('; '));
  await run('wait 3s; put c 1; split b; wait 1s; split c; wait 1s; split d; wait 1s; kill s2');
  await run('wait 4s; put b 2; delete c; put d 3; put e 4; wait 4s');
  await run('destroy s1; kill s3; restart s2; wait 5s');

  const { columns, restartable } = recoveryModel(lab.world, lab.conductor.now, [1, 3]);
  expect(restartable).toEqual(['s3']);
  expect(columns.map(({ keys, outcome, isHarmed }) => [keys, outcome, isHarmed])).toEqual([
    ['keys from d on', '2 writes are lost', true],
    ['keys b to c', 'b disappears', true],
    ['keys c to d', 'c goes back to 1', true],
    ['keys before b', 'Nothing is lost', false],
  ]);
});

test.each([
  ['commit', 'ann loses its newest value'],
  ['kill c1 at before-primary-commit; commit', 'Transaction A is affected'],
])('a survivor that missed “%s” has the outcome “%s”', async (ending, outcome) => {
  const lab = await labOf(2, { stores: 3, settings: QUIET_PD, broken: [] }, () => undefined);
  const run = (lines: string) => runAll(lab, lines.split('; '));
  const column = (...failed: number[]) =>
    recoveryModel(lab.world, lab.conductor.now, failed).columns[0];
  await run(`wait 3s; kill s2; wait 4s; begin; put ann 1; ${ending}; wait 4s`);
  await run('destroy s1; destroy s3; restart s2; wait 5s');
  expect(column(1, 3)).toMatchObject({ outcome, isHarmed: true });

  await run('destroy s2; wait 5s');
  expect(column(1, 2, 3)).toMatchObject({ outcome: 'These keys start empty', isHarmed: true });
});

/** Returns the lanes after S3 has missed a write, with these console lines run before and after the write. */
async function lanesAfter(before: string, after: string): Promise<string[]> {
  const lab = await labOf(2, { stores: 3, settings: QUIET_PD, broken: [] });
  const run = (lines: string) => runAll(lab, lines.split('; '));
  await run('wait 3s');
  if (leaderOf(lab.world, 1)?.store !== 's1') await run('transfer-leader r1 s1');
  await run(`wait 1s; ${before}; put ann 60; wait 1s; ${after}; wait 1s`);
  await run('destroy s1; destroy s2; wait 1s');
  const { lanes } = recoveryModel(lab.world, lab.conductor.now, [1, 2]);
  return lanes.map(({ node, bands }) => `${node}: ${bands.map(({ state }) => state).join(', ')}`);
}

test('a cut between a client and PD is in no store’s lane', async () => {
  expect(await lanesAfter('cut s1 s3; partition c2|pd1', 'get ann')).toEqual([
    's3: running, cut',
    's1: running, cut, destroyed',
    's2: running, destroyed',
  ]);
});

test('a store stays cut off when only its link to a client is restored', async () => {
  expect(await lanesAfter('isolate s3; mend s3 c2', 'get ann')).toEqual([
    's3: running, isolated',
    's1: running, destroyed',
    's2: running, destroyed',
  ]);
});

test('a store that restarts behind a cut is cut off', async () => {
  const [lane] = await lanesAfter('kill s3; isolate s3', 'restart s3');
  expect(lane).toBe('s3: running, down, isolated');
});
