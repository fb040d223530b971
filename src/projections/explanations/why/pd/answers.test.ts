// Tests that `why pd` names the filter or rule that blocks PD, and the command that caused it.

import { expect, test } from 'vitest';
import type { SettingChanges } from '../../../../tikv/config.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';

const ELECT_S1 = 'wait 200ms; set-timer r1 s1 1100ms s2 1900ms s3 1900ms; wait 3s';
const SPLIT = 'split-at-leader r1 c f m t; wait 5s';

/** Runs the lines, some of which PD may reject, and returns the output of the last one. */
async function outputOf(lines: string, stores = 3, more: SettingChanges = {}): Promise<string> {
  const lab = await labOf(1, { stores, settings: { 'replication.max-replicas': 3, ...more } });
  await runAll(lab, more['pd.members'] === undefined ? ELECT_S1.split('; ') : ['wait 4s']);
  const all = lines.split('; ');
  for (const line of all.slice(0, -1)) await lab.run(line);
  const answer = await lab.run(all.at(-1) ?? '');
  return 'text' in answer ? answer.text : JSON.stringify(answer);
}

test.each<[name: string, stores: number, lines: string, says: RegExp, never?: RegExp]>([
  [
    'nothing, with its evidence',
    3,
    'wait 1s',
    /^Nothing needs to move: each replica is where.*S1 leads at most 1/,
  ],
  [
    'rules that keep the leaders on one store',
    3,
    `store label s1 zone=a; store label s2 zone=b; store label s3 zone=b; config placement-rules set g leader=1; config placement-rules set h voter=2 zone=b; ${SPLIT}`,
    /^You asked PD to place replicas by h.*the placement rules bar S2 and S3/,
    /hot|lag/,
  ],
  [
    'a rule that no store can satisfy, and not a later one for other keys',
    3,
    `${SPLIT}; config placement-rules set g learner=1 zone=z; config placement-rules set h voter=3 --to c; wait 2s`,
    /^You asked PD to place replicas by g.*no store can satisfy the placement rule g/,
    /Nothing needs|by h/,
  ],
  [
    'evicted stores, and not a refused command',
    3,
    `scheduler add evict-leader s2; scheduler add evict-leader s3; scheduler add grant-leader s2; ${SPLIT}`,
    /^You asked PD to start evict-leader-scheduler for S3.*keeps leaders off S2 and S3/,
    /grant/,
  ],
  [
    'a granted store',
    3,
    `scheduler add grant-leader s1; ${SPLIT}`,
    /^You .*grant-leader-scheduler keeps leaders on S1/,
  ],
  [
    'pinned keys',
    3,
    `config region-label set p schedule=deny; ${SPLIT}`,
    /^You .*of p .*keys are pinned/,
  ],
  [
    'the isolation level',
    4,
    'store label s1 zone=a; store label s2 zone=b; store label s3 zone=c; store label s4 zone=a; config set isolation-level zone; kill s3; wait 20s',
    /^.*cannot move the replica off S3, because the isolation level rules out S4[^]*You killed S3/,
  ],
  [
    'a repair that is switched off, and not another that is',
    4,
    'config set schedule.enable-remove-down-replica false; config set schedule.enable-make-up-replica false; kill s3; wait 20s',
    /^.*from S3 to S4, because schedule.enable-remove-down-replica is false/,
    /make-up/,
  ],
  [
    'a repair that has not begun',
    4,
    'config set max-replicas 4',
    /^You .*PD would now add a replica of Region 1 on S4, but has not started/,
  ],
  [
    'a store limit',
    4,
    `store limit s4 1; ${SPLIT}`,
    /^You .*a minute on S4.*store limit of S4 allows[^]*Loom cannot tell how much/,
  ],
  [
    'no operator that was given up long ago',
    3,
    'disk s2 full; wait 2s; operator add transfer-leader r1 s2; wait 8s; disk s2 ok; wait 61s',
    /^Nothing needs to move/,
    /gave up/,
  ],
  [
    'no leader that a restarted PD has forgotten',
    3,
    'kill pd1; restart pd1; wait 10ms',
    /knows no leader/,
    /PD sends clients/,
  ],
])('why pd names %s', async (...[, stores, lines, says, never = /^$/]) => {
  const text = await outputOf(`${lines}; why pd`, stores);
  expect(text).toMatch(says);
  expect(text).not.toMatch(never);
});

test('an operator traces back to the command for its own store', async () => {
  const text = await outputOf(
    'scheduler add evict-leader s1; scheduler add evict-leader s2; wait 3s; why s3',
  );
  expect(text).toContain('evict-leader-scheduler for S1');
  expect(text).not.toContain('evict-leader-scheduler for S2');
});

test('a PD member that loses leadership does not blame a fault that left it a majority', async () => {
  const text = await outputOf('kill pd5; pause pd1; wait 1500ms; resume pd1; wait 6s; why pd2', 3, {
    'pd.members': 5,
  });
  expect(text).toContain('You paused PD1');
  expect(text).not.toContain('PD5');
});

test('killing the PD leader is mentioned only once', async () => {
  const text = await outputOf('kill {pdLeader()}; wait 8s; why {pdLeader()}', 3, {
    'pd.members': 3,
  });
  expect(text.match(/\d {2}You killed PD\d/g)).toHaveLength(1);
  const own = await outputOf('kill pd1; wait 8s; why pd1', 3, { 'pd.members': 3 });
  expect(own.match(/\d {2}You killed PD1/g)).toHaveLength(1);
});
