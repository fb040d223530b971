// Tests how Loom reports a failed safety check: the finding, the evidence and the cause.

import { expect, test } from 'vitest';
import { headlineSubject } from '../../projections/explanations/actions/headline-subject.ts';
import { narrateViolation } from '../../projections/explanations/narrator/cluster-problems.ts';
import { storyOf } from '../../projections/explanations/story/story.ts';
import { evidenceOf } from '../../projections/topics/rules/evidence-words.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { sameId } from '../../sim/record-id.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { whyOf } from '../../testing/harness/drivers/why-of.ts';

/** Both clients take money from ann, and the second overwrites the first one's withdrawal. */
const LOST_UPDATE = `wait 3s; begin; put ann 100; put bob 100; put joe 100; commit; wait 1s; mutate M19 on;
  begin; c2: begin; wait 1s; put ann 70; put bob 130; commit; wait 1s;
  c2: put ann 50; c2: put joe 150; c2: commit; wait 1s`;

async function runAndCheck(lines: string, cluster: Partial<ClusterConfig> = {}) {
  const lab = await labOf(7, cluster);
  await runAll(lab, lines.split(/;\s+/));
  const records = lab.journal.since(0);
  return { lab, records, violations: new InvariantMonitor().observe(records) };
}

test('the total is checked only in a cluster that names its accounts', async () => {
  const named = await runAndCheck(LOST_UPDATE, { accounts: ['ann', 'bob', 'joe'] });
  expect(named.violations.map(({ judge }) => judge)).toEqual(['inv:M8', 'inv:bank']);
  expect((await runAndCheck(LOST_UPDATE)).violations.map(({ judge }) => judge)).toEqual(['inv:M8']);
});

test('the evidence of a lost update names the key and both transactions', async () => {
  const { lab, records, violations } = await runAndCheck(LOST_UPDATE);
  const evidence = records.filter(({ id }) =>
    violations[0]?.witnesses.some((each) => sameId(each, id)),
  );
  expect(evidence.map((record) => evidenceOf(lab.world, record).words)).toEqual([
    'S3 committed ann for transaction B',
    'S3 committed ann for transaction C',
  ]);
});

test('the headline and the story of a failed check lead to the rule that was switched off', async () => {
  const { lab, violations } = await runAndCheck(LOST_UPDATE);
  const violation = violations[0]!;
  const { record, at } = violation;
  expect(headlineSubject(lab.world, narrateViolation(violation))).toEqual({
    type: 'event',
    n: record,
  });
  expect(storyOf(lab.world, { broken: violations }).find((row) => row.at === at)).toMatchObject({
    record,
  });
  expect((await whyOf(lab, `why event ${record}`)).main?.decision.rule).toBe('txn/write-conflict');
});

test('a finding about a vote names the candidate’s store', async () => {
  const { violations } = await runAndCheck('mutate M04 on; wait 3s');
  expect(violations[0]?.text).toBe(
    'S3 announced its vote for S3 in term 6, but its disk has no vote.',
  );
});
