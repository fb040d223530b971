// Tests that Why, the trace, Messages and What if tell a put on a transactional key as a plain write.

import { expect, test } from 'vitest';
import { queryOf } from '../../../../lab/explain/why-context.ts';
import type { ClusterLab } from '../../../../lab/lab.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { runAll, txnLabOf } from '../../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces } from '../../../../testing/harness/drivers/why-of.ts';
import { filterFor } from '../../../pictures/spacetime/focus.ts';
import { messageLabel } from '../../../topics/network/message-label.ts';
import { why, whyText } from '../why.ts';

/** Operation 1 writes ann = 1, and S1 leads. */
async function after(lines: string) {
  const records: JournalRecord[] = [];
  const lab = await txnLabOf(1, {}, (more) => void records.push(...more));
  await runAll(lab, `wait 1s; put ann 1; wait 1s; ${lines}`.split('; '));
  return { lab, records };
}

async function textOf(lab: ClusterLab, line: string): Promise<string> {
  const answer = await lab.run(line);
  if (!answer.ok || answer.kind !== 'text') throw new Error(JSON.stringify(answer));
  return plainSpaces(answer.text);
}

test('a write and a delete are told without a transaction', async () => {
  const { lab, records } = await after('put bob 2; wait 1s; delete bob; wait 1s');
  expect(await textOf(lab, 'why key ann')).toContain('Entry 7 of Region 1 wrote ann = 1.');
  expect(await textOf(lab, 'why key bob')).toContain('Entry 9 of Region 1 deleted bob.');
  expect(await textOf(lab, 'why op 1')).toMatch(/got timestamp \d+ from PD\. S1 checked ann/);
  expect(await textOf(lab, 'trace op 1')).toMatch(/Get a timestamp[^]*Write ann · S1/);
  expect(await textOf(lab, 'trace op 3')).toContain('Delete bob · S1');
  const query = queryOf(lab.world, lab.journal, lab.conductor.now);
  const answers = records
    .filter(({ event }) => /^(?:txn|mvcc|client)\//.test(event.type))
    .map(({ n }) => whyText(why(query, { type: 'event', n })));
  expect(answers.filter((text) => /transaction \d|one phase|lock’s/i.test(text))).toEqual([]);
});

test('Messages shows a write’s timestamp and its put, although a transfer runs beside it', async () => {
  const { records } = await after('put bob 5; wait 1s; put joe 3; move 1 ann bob; wait 2s');
  const labels = records
    .filter(filterFor({ type: 'operation', op: 3 }, records))
    .flatMap(({ event }) => (event.type === 'network/sent' && event.from === 'c1' ? event : []))
    .map(({ message }) => messageLabel(message));
  expect(labels).toEqual(['timestamp', 'put joe']);
});

test('a write waits for PD because it needs a timestamp', async () => {
  const { lab } = await after('kill pd1; put ann 2; put bob 2; wait 1s');
  expect(await textOf(lab, 'why op 2')).toContain('A write needs a timestamp from PD');
  expect(await textOf(lab, 'why key bob')).toMatch(
    /^bob has no committed value\. Operation 3 asked to write bob = 2, but that has not taken effect\./,
  );
});

test('a write whose answer was lost is sent again, and takes effect once', async () => {
  const { lab } = await after('cut s1 c1; put ann 2; wait 2s; heal; wait 1s');
  const text = await textOf(lab, 'why op 2');
  expect(text).toContain('c1 sent the write again.');
  expect(text).toContain('S1 found that an earlier attempt had already changed ann');
});

test('a write that waited for a lock blames the lock, and not its own restart', async () => {
  const { lab } = await after(
    'c2: begin pessimistic; c2: lock ann; c2: put ann 7; wait 1s; put ann 2; wait 2s; c2: commit; wait 2s',
  );
  const text = await textOf(lab, 'why op 5');
  expect(text).toMatch(/^c1 waited [\d.]+ s for the lock on ann/);
  expect(text).toContain('S1 rejected c1’s write of ann: transaction A held the lock.');
});

test('a read that arrives while a write is replicated waits for that write', async () => {
  const { lab } = await after(
    'hold MsgAppend; put ann 2; wait 300ms; c2: get ann; wait 700ms; release all; wait 1s',
  );
  const text = await textOf(lab, 'why op 3');
  expect(text).toMatch(/c2 waited [\d.]+ s for c1’s write of ann/);
  expect(text).toContain('The leader held ann in memory while it replicated c1’s write.');
  expect(await textOf(lab, 'trace op 3')).toContain('Retries: ann is being written');
});

test('a transaction’s conflict leads to the write that came first', async () => {
  const { lab } = await after(
    'c2: begin; c2: put ann 7; wait 1s; put ann 2; wait 1s; c2: commit; wait 1s',
  );
  expect(await textOf(lab, 'why txn A')).toMatch(
    /c1 wrote ann = 2 first\.\n.*You asked c1 to write ann = 2\./,
  );
});

test('What if lists and compares plain writes without `--txn`', async () => {
  const { lab } = await after('put ann 2; wait 1s');
  expect(await textOf(lab, 'what-if')).toMatch(/put ann 1\n.*put ann 2$/);
  expect(await textOf(lab, 'what-if without 2')).toMatch(
    /\(put ann 2\)\n.*\nann would be 1 instead of 2\./,
  );
});
