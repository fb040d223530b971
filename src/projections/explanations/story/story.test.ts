// Tests the activity log, which lists the user’s actions and their outcomes.
import { expect, test } from 'vitest';
import { byHand } from '../../../testing/harness/drivers/by-hand.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../../testing/harness/drivers/new-user.ts';
import { linesForRegions } from '../../../testing/fixtures/many-regions.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { narrate } from '../narrator/narrate.ts';
import { storyOf } from './story.ts';
import { whyOf } from '../../../testing/harness/drivers/why-of.ts';

test('each click is listed as an action, and setup commands are not', async () => {
  const lab = await firstVisit(5);
  const clicks = ['write', 'split', 'move', 'conflict', 'read ann --stale 1s', 'write', 'kill'];
  for (const click of clicks) await runAll(lab, [`try ${click}`, 'wait 3s']);
  await runAll(lab, [
    'restart s2',
    'wait 5s',
    'try tie',
    'wait 5s',
    'try snapshot',
    'wait 5s',
    'try cut',
    'wait 5s',
    'heal',
    'wait 9s',
    'try abandon',
    'wait 2s',
    'try reader',
    'restart c1',
    'load uniform',
  ]);
  const rows = storyOf(lab.world).toReversed();
  const actions = rows.filter(({ kind }) => kind === 'action');
  expect(actions.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "You asked to write zoe = 310.",
      "You asked PD to split the Region at joe.",
      "You sent 30 from ann to zoe.",
      "You sent 2 transfers at once.",
      "You asked to read ann as of 1.0 s ago.",
      "You asked to write eve = 680.",
      "You killed S2.",
      "You restarted S2.",
      "You killed S3.",
      "You started 2 elections at once.",
      "You asked S1 to compact its log up to entry 16.",
      "You restarted S3.",
      "You asked to write max = 520.",
      "You cut S1 off from S2 and S3.",
      "You healed the network.",
      "You set c1 to die mid-commit. You sent 30 from bob to zoe.",
      "You asked to read zoe.",
      "You restarted c1.",
      "You started a load.",
    ]
  `);
  expect(rows.filter(({ own }) => own.length > 0)).toEqual(actions);
  expect(rows.some(({ kind }) => kind === 'setup')).toBe(true);
  const staged = storyOf(lab.world, {
    perspectiveAt: () => ({ actor: 'lesson', isRuleSecret: false }),
  });
  expect(staged.filter(({ own, text }) => own.length > 0 || text.includes('You'))).toEqual([]);
});

test.each([
  [['try cut'], 'partition', /^You cut S\d off from S\d and S\d\.$/],
  [['try tie'], 'campaign', /^You started 2 elections at once\.$/],
  [['try tie', 'wait 5s', 'try snapshot'], 'restart', /^You restarted S\d\.$/],
])('after %j, the %s that had to wait is listed at its own time', async (lines, type, text) => {
  const lab = await firstVisit(5);
  await runAll(lab, [...lines, 'wait 5s']);
  const issued = lab.world.deeds.list.findLast(({ command }) => command.type === type);
  const row = storyOf(lab.world).find(({ own }) => own.some((command) => command.type === type));
  expect(row).toMatchObject({ at: issued?.at, text: expect.stringMatching(text) });
});

test('consecutive setups share a row', async () => {
  const lab = await firstVisit(5);
  await runAll(lab, ['try move']);
  expect(storyOf(lab.world).map(({ kind }) => kind)).toEqual(['action', 'setup', 'outcome']);
});

test('a row points to its own record, and an outcome is listed only after the headline moves on', async () => {
  const records: JournalRecord[] = [];
  const lab = await labOf(7, {}, (more) => void records.push(...more));
  const shown = () =>
    storyOf(lab.world, { claims: narrate(lab.world, lab.conductor.now).claims }).map(
      ({ record }) => records[record ?? -1]?.event.type,
    );
  await runAll(lab, ['wait 3s', 'get a', 'wait 1s']);
  expect(shown().slice(0, -1)).toEqual(['command/given']);
  await runAll(lab, ['kill leader']);
  expect(shown().slice(0, -1)).toEqual(['command/given', 'client/op-ended', 'command/given']);
});

test.each([
  [
    'S1 refused S3 a pre-vote.',
    'raft/vote-log',
    'isolate s3; put ann 1; wait 500ms; kill leader; heal; set-timer s1 1900ms; wait 1200ms; campaign s3; wait 3s',
  ],
  [
    'S2 rejected c2’s prewrite of x.',
    'txn/write-conflict',
    'begin; c2: begin; wait 1s; put x 1; c2: put x 2; commit; wait 1s; c2: commit; wait 1s',
  ],
  [
    'S2 rejected c2’s prewrite of x.',
    'txn/lock-blocks-write',
    'begin; put x 1; kill c1 at before-primary-commit; commit; wait 1s; c2: begin; c2: put x 2; c2: commit; wait 2s',
  ],
])('“%s” has one row, which links to %s', async (text, rule, lines) => {
  const lab = await labOf(2);
  await runAll(lab, ['wait 3s', ...lines.split('; ')]);
  const rows = storyOf(lab.world).filter((row) => row.text === text);
  expect(rows).toHaveLength(1);
  expect((await whyOf(lab, `why event ${rows[0]?.record}`)).main?.decision.rule).toBe(rule);
});

test('only the last power cut before the first action is listed', async () => {
  const lab = await firstVisit(5);
  const cutTwice = async (): Promise<number> => {
    for (const line of ['wait 4s', 'wait 5s']) {
      await lab.conductor.give({ type: 'power-cut', kept: [] });
      await runAll(lab, [line]);
    }
    return storyOf(lab.world).filter(({ text }) => text.startsWith('Power cut')).length;
  };
  expect(await cutTwice()).toBe(1);
  await runAll(lab, ['try write', 'wait 3s']);
  expect(await cutTwice()).toBe(3);
});

test('a transaction’s read is listed under the name that its step has', async () => {
  const rows = storyOf((await byHand('1 read ann')).world).map(({ text }) => text);
  expect(rows.slice(0, 2).join(' ')).toMatch(/^A read ann\s=\s100\. You asked A to read ann\.$/);
});

test('a split at many keys names a few of them and counts the rest', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 4s', ...linesForRegions(41)]);
  const story = storyOf(lab.world)
    .map(({ text }) => text)
    .join(' ');
  expect(story).toContain('Region 1 split at k00001, k00002 and 38 more.');
  expect(story).not.toContain('k00003');
});
