// Tests the output of the commands that show PD's Regions, operators, placement rules, limits and unsafe recovery.

import { expect, test } from 'vitest';
import { labAfter, type ClusterLab } from '../../testing/harness/drivers/lab-after.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

/** Runs the lines, and returns the output of the last one. */
async function outputOf(lab: ClusterLab, script: string): Promise<string> {
  const lines = script.split('; ');
  await runAll(lab, lines.slice(0, -1));
  const answer = await lab.run(lines.at(-1) ?? '');
  return answer.ok && answer.kind === 'text' ? answer.text : expect.fail(JSON.stringify(answer));
}

test('an operator names its stores and Regions in the right order, in both notations', async () => {
  const lab = await labAfter(['join s4', 'split m', 2], []);
  for (const [operator, words, json] of [
    ['transfer-leader r1 s2', /from S1 to S2/, /store 1 to 2.*from store 1 to store 2/],
    ['transfer-peer r1 s3 s4', /from S3 to S4/, /\[3] to \[4].*4 to voter.*3 to learner/],
    ['add-peer r1 s4', /add a replica .* S4/, /add peer: store \[4].*store 4 to voter/],
    ['add-learner r1 s4', /add a learner .* S4/, /region:1\(2, 1\).*on store 4}]/],
    ['remove-peer r1 s3', /remove .* S3/, /rm peer: store \[3]/],
    ['split-region r1 --keys t', /Region 1 at .?t/, /region 1 use policy USEKEY/],
    ['merge-region r1 r1001', /Region 1 into Region 1001/, /1 to 1001.*1 into region 1001/],
  ] as const) {
    expect.soft(await outputOf(lab, `operator add ${operator}; operator show`)).toMatch(words);
    expect.soft(await outputOf(lab, 'pd-ctl operator check 1')).toMatch(json);
    expect.soft(await outputOf(lab, 'operator remove r1; operator check r1')).toMatch(words);
    expect.soft(await outputOf(lab, 'pd-ctl operator check 1')).toContain('status: CANCEL,');
  }
  expect(await outputOf(lab, 'operator history')).toMatch(
    /S1 to S2; ended: CANCELED.*\n.*S3 to S4/,
  );
});

test('rules, labels, limits and pauses are shown until they are removed', async () => {
  const lab = await labAfter([], []);
  const rules = 'config placement-rules';
  const labels = 'config region-label';
  const paused = 'scheduler show --status paused';
  for (const [lines, text] of [
    [`${rules} set eu voter=2 --from a --to m; ${rules} show`, /^eu: voter=2, .*a\W* up to \W*m/],
    [`${rules} delete eu; ${rules} show`, /^default: voter=3, every Region$/],
    [`${labels} set old schedule=deny --to m; ${labels} show`, /^old: .*deny, keys up to \W*m/],
    [`${labels} delete old; ${labels} show`, /^No Region/],
    ['store limit s2 7 remove-peer; store limit', /^s2 remove-peer: 7 replicas a minute$/],
    ['store limit s2 none; store limit', /^No store/],
    [`scheduler pause balance-leader 7s; ${paused}`, /^balance-leader\S* paused for 7\.0\ss$/],
    [`scheduler resume balance-leader; ${paused}`, /^No scheduler/],
    [`tso ${5 * 2 ** 18 + 3}`, /: 5 ms, number 3 /],
  ] as const)
    expect.soft(await outputOf(lab, lines), lines).toMatch(text);
});

test('an unsafe recovery shows its stages in order, each with what the survivor does', async () => {
  const lab = await labAfter(['kill s1', 'kill s3', 5], []);
  const unsafe = 'unsafe remove-failed-stores';
  expect(await outputOf(lab, `${unsafe} s1,s3 --dry-run; ${unsafe} show`)).toMatch(/^No unsafe/);
  expect(await outputOf(lab, `${unsafe} s1,s3; wait 15s; ${unsafe} show`)).toMatch(
    /CollectReport[^]*ForceLeader.*\n +S2 leads Region 1[^]*S2 demotes[^]*Finished.*$/,
  );
});

test('a list of Regions says that PD has not heard from the first leader yet', async () => {
  const lab = await labOf();
  await lab.until('leader()');
  for (const line of ['regions', 'region store s1'])
    expect(await outputOf(lab, line)).toMatch(/^PD knows no Region yet.*`wait 2s`/);
  expect(await outputOf(lab, 'wait 2s; regions')).toContain('r1 [');
});
