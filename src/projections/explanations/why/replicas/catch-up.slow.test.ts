// Tests that the headline and Why say why a store got entries or a snapshot, and that the oracle checks those claims.

import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import { queryOf } from '../../../../lab/explain/why-context.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces, whyOf } from '../../../../testing/harness/drivers/why-of.ts';
import { needChecks } from '../../../../testing/harness/oracles/why-oracle-catch-up.ts';
import { GroundTruth } from '../../../../testing/harness/oracles/why-oracle-truth.ts';
import { flawsOf } from '../../../../testing/harness/oracles/why-oracle.ts';
import type { WhySubject } from '../answer/subject.ts';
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

const SNAPSHOT = 'kill s2; put ann 1; put bob 2; put joe 3; wait 2s; compact r1 8; wait 1s';

async function caughtUp(script: string) {
  const records: JournalRecord[] = [];
  const lab = await labOf(1, {}, (more) => void records.push(...more));
  await runAll(lab, [...LED_BY_S1, ...script.split('; '), 'restart s2', 'wait 3s']);
  const subject = must(headlineSubject(lab.world, narrate(lab.world, lab.now())), 'a subject');
  return { lab, records, usual: why(queryOf(lab.world, lab.journal, lab.now()), subject) };
}

test.each(['kill s2; put ann 1; wait 1s', SNAPSHOT])(
  'after %s, the store gives the headline’s answer until something else happens to it',
  async (script) => {
    const { lab, records, usual } = await caughtUp(script);
    await runAll(lab, ['put eve 1', 'wait 1s']);
    const answer = await whyOf(lab, 'why s2');
    expect(answer.brief).toEqual(usual.brief);
    expect(answer.main).toEqual(usual.main);
    expect(answer.text).toMatch(/S2 is a follower of S1[^]*S1 became the leader/);
    const truth = new GroundTruth();
    truth.follow(records);
    const subject: WhySubject = { type: 'store', store: 's2', region: 1 };
    expect(flawsOf(subject, answer, truth, lab.now())).toEqual([]);

    await runAll(lab, ['transfer-leader r1 s3', 'wait 1s']);
    expect((await whyOf(lab, 'why s2')).brief.question).toBe('Why is S2 a follower?');
  },
);

test('a later restart that missed nothing ends the store’s answer about its catch-up', async () => {
  const { lab } = await caughtUp(SNAPSHOT);
  await runAll(lab, ['kill s2', 'wait 100ms', 'restart s2', 'wait 2s']);
  expect((await whyOf(lab, 'why s2')).brief.question).toBe('Why is S2 a follower?');
});

test('each event of a snapshot gives the answer of its own catch-up', async () => {
  const { lab, records, usual } = await caughtUp(SNAPSHOT);
  const events = records.filter(({ event }) =>
    /\/snapshot-(sent|generat|sending|receiving|restored|install)/.test(event.type),
  );
  await runAll(lab, [...SNAPSHOT.replace('r1 8', 'r1 12').split('; '), 'restart s2', 'wait 3s']);
  expect(records.filter(({ event }) => event.type === 'raft/snapshot-restored')).toHaveLength(2);
  for (const { n, event } of events)
    expect((await whyOf(lab, `why event ${n}`)).brief, event.type).toEqual(usual.brief);
  expect(whyText(usual)).toMatch(/\d\.\d{3} {2}S1 dropped the entries before \d+ from its log\./);
});
