// Tests what the figures say about runs that users make on the workbench, which no lesson has scripted.

import { expect, test } from 'vitest';
import { labOf, runAll, txnLabOf } from '../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces } from '../../../testing/harness/drivers/why-of.ts';
import type { ClusterConfig } from '../../../sim/cluster-config.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { FigureName } from '../views/names.ts';
import { figureText } from './figure-text.ts';
import { isDrawnFrom } from './kit/run.ts';

const OPTIONS = { region: 1, show: [], highlight: [], isUnscripted: true, standsAlone: true };
const S1_LEADS = 'wait 3s; transfer-leader s1; wait 1s; put ann 1; wait 1s';

/** Returns a figure's text after these console lines. The first line is its verdict. */
async function textAfter(
  name: FigureName,
  lines: string,
  cluster: Partial<ClusterConfig> = {},
): Promise<string[]> {
  const records: JournalRecord[] = [];
  const lab = await labOf(1, cluster, (more) => void records.push(...more.filter(isDrawnFrom)));
  await runAll(lab, `${S1_LEADS}; ${lines}`.split('; '));
  const run = { world: lab.world, records, now: lab.conductor.now };
  return figureText(name, run, OPTIONS, false).map(plainSpaces);
}

test.each(['wait 4s', 'wait 25s', 'wait 25s; heal; wait 3s'])(
  'Election still shows who replaced a cut-off leader after `%s`, timed from the cut',
  async (lines) => {
    const [verdict, ...text] = await textAfter('election', `isolate s1; ${lines}`);
    expect(verdict).toMatch(/^S[23] leads, [12]\.\d s after S1 was cut off\.$/);
    expect(text.join(' ')).toMatch(/S[23] wins/);
  },
);

test('Election does not say that a second leader has led the whole time, and counts equal timeouts', async () => {
  const text = await textAfter('election', 'transfer-leader s2; wait 1s; isolate s3; wait 25s');
  expect(text[0]).toMatch(/^S2 has led since its election in term \d+\.$/);
  expect(text.filter((line) => line.includes('ran out'))).toEqual([
    expect.stringMatching(/^S3’s timer ran out \d+ times, each after/),
  ]);
});

test('Logs labels an isolated leader as cut off, and not the followers that it lost', async () => {
  const text = await textAfter('logs', 'isolate s1; wait 100ms');
  expect(text.join(' ')).toContain('S1 (leader, cut off), S2 (follower) and S3 (follower)');
});

test.each([
  [
    's1,s2|s3,s4,s5',
    'S1 (leader, cut off), S2 (cut off), S3 (follower), S4 (follower) and S5 (follower)',
    'S1 and S2 are cut off from S3, S4 and S5.',
  ],
  [
    's1,s2,s3|s4,s5',
    'S1 (leader), S2 (follower), S3 (follower), S4 (cut off) and S5 (cut off)',
    'S4 and S5 are cut off from S1, S2 and S3.',
  ],
])('Logs calls only the minority of `partition %s` cut off', async (sides, labels, sentence) => {
  const text = await textAfter('logs', `partition ${sides}; wait 100ms`, { stores: 5 });
  expect(text.join(' ')).toContain(labels);
  expect(text).toContain(sentence);
});

/** Returns the text of a figure with these parts, after the same lines on raw and on transactional keys. */
async function textsOfBothKinds(lines: string) {
  const runs = await Promise.all(
    [labOf, txnLabOf].map(async (start) => {
      const records: JournalRecord[] = [];
      const lab = await start(1, {}, (more) => void records.push(...more.filter(isDrawnFrom)));
      await runAll(lab, `${S1_LEADS}; ${lines}`.split('; '));
      return { world: lab.world, records, now: lab.conductor.now };
    }),
  );
  return (name: FigureName, ...show: string[]) =>
    runs.map((run) =>
      figureText(name, run, { ...OPTIONS, show }, false)
        .map(plainSpaces)
        .join(' '),
    );
}

test('the figures show a put and a get on a transactional key as they do on a raw one', async () => {
  const textsOf = await textsOfBothKinds('isolate s3; put ann 2; wait 1s; get ann; wait 500ms');
  for (const part of ['client', 'data', 'read']) {
    const [raw, txn] = textsOf('logs', part);
    expect(txn).toBe(raw);
    expect(txn).toContain('ann = 2');
  }
  const [raw, txn] = textsOf('majority', 'values', 'saved', 'client');
  expect(txn).toBe(raw);
  expect(txn).toMatch(/S1: leader, ann = 2\..*S3: .*ann = 1/);
  for (const text of textsOf('election', 'only-stores'))
    expect(text).toContain('ann = 2 on S1 and S2, ann = 1 on S3');
});

test('Majority does not show a put’s value after a transaction has changed it', async () => {
  const textsOf = await textsOfBothKinds('put bob 5; wait 1s; begin; put bob 6; commit; wait 1s');
  expect(textsOf('majority')[1]).toContain('S1: leader, ann = 1.');
});

test('Race shows the values that plain writes gave a key before and during its round', async () => {
  const textsOf = await textsOfBothKinds(
    'c2: begin; c2: put ann 7; wait 1s; put ann 2; wait 1s; c2: commit; wait 1s; put ann 3; wait 1s',
  );
  expect(textsOf('race')[1]).toMatch(/At 0\.00 s, ann = 1\. At 1\.\d+ s, ann = 2\.$/);
});

test('Freshness gives the value that a stale read got', async () => {
  const [verdict] = await textAfter(
    'freshness',
    'config set resolved-ts.enable true; begin; put bob 7; commit; wait 6s; read bob --stale 3s --store s2; wait 1s',
  );
  expect(verdict).toMatch(/^c1 read bob = 7 as of 3\.0 s ago\. S2 answered alone/);
});
