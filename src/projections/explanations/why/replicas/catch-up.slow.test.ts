// Tests that the headline and Why say why a store got entries or a snapshot, and that the oracle checks those claims.

import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import { queryOf } from '../../../../lab/explain/why-context.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces } from '../../../../testing/harness/drivers/why-of.ts';
import { needChecks } from '../../../../testing/harness/oracles/why-oracle-catch-up.ts';
import { GroundTruth } from '../../../../testing/harness/oracles/why-oracle-truth.ts';
import { flawsOf } from '../../../../testing/harness/oracles/why-oracle.ts';
import { headlineSubject } from '../../actions/headline-subject.ts';
import { narrate } from '../../narrator/narrate.ts';
import { why, whyText } from '../why.ts';

const LED_BY_S1 = ['wait 400ms', 'set-timer r1 s1 1000ms s2 1900ms s3 1900ms', 'wait 2s'];

test.each([
  [
    'kill s2; put ann 1; wait 1s; restart s2; wait 2s',
    /^S2 lacked the entries from \d+ on\. The leader’s log still had them/,
  ],
  [
    'kill s2; put ann 1; put bob 2; put joe 3; wait 2s; compact r1 8; wait 1s; restart s2; wait 3s',
    /^S2’s log ended at entry \d+, but the leader had already dropped the entries before \d+\.$/,
  ],
  [
    'join s4; wait 1s; hold snapshot-chunk; operator add add-peer 1 4; wait 2s',
    /A new replica has no log/,
  ],
])('%s', async (script, reason) => {
  const records: JournalRecord[] = [];
  const lab = await labOf(1, {}, (more) => void records.push(...more));
  await runAll(lab, [...LED_BY_S1, ...script.split('; ')]);
  const { world, journal, conductor } = lab;
  const headline = narrate(world, conductor.now);
  expect(plainSpaces(headline.then ?? '')).toMatch(reason);

  const subject = must(headlineSubject(world, headline), 'a subject');
  const need = must(subject.type === 'catch-up' ? subject.need : null, 'a need');
  const answer = why(queryOf(world, journal, conductor.now), subject);
  expect(whyText(answer)).toContain(need.type === 'new' ? 'S4 had no log' : headline.then);
  expect(answer.main?.decision).toMatchObject({
    rule: 'raft/needs-snapshot',
    holds: need.type !== 'entries',
  });
  const truth = new GroundTruth();
  truth.follow(records);
  expect(flawsOf(subject, answer, truth, conductor.now)).toEqual([]);

  const lie = { ...need, type: 'compacted', lastIndex: 1, firstIndex: 99 } as const;
  expect(Object.values(needChecks(lie, records))).toContain(false);
});
