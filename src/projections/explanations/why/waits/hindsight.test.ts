// Tests that “Why?” never blames a wait on a fault that came after the wait had ended.
import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';

const OPEN = 'wait 300ms; set-timer s1 1s s2 2s s3 2s; wait 2s; begin as T; put x 1; wait 300ms';

async function answerAfter(lines: string, question: string): Promise<string> {
  const lab = await labOf(7);
  await runAll(lab, `${OPEN}; ${lines}`.split('; '));
  const answer = await lab.run(question);
  return answer.ok && answer.kind === 'text' ? answer.text : expect.fail(JSON.stringify(answer));
}

test.each(['why txn T', 'why key x'])(
  '%s does not blame faults that came after the client died',
  async (line) => {
    const dies = 'kill c1 at before-primary-commit; commit; wait 1s';
    const answer = await answerAfter(`${dies}; destroy s1; kill pd1; wait 100ms`, line);
    expect(answer).toContain('c1 died');
    expect(answer).not.toMatch(/You (destroyed|killed)/);
  },
);

test('a transaction waiting for PD does not blame a store that already responded', async () => {
  const locked = "commit; wait until {seen('txn/prewritten')}; cut c1 pd1; wait 500ms";
  const answer = await answerAfter(`${locked}; destroy s1; wait 100ms`, 'why txn T');
  expect(answer).toMatch(/c1 has waited \S+\sms for PD/);
  expect(answer).not.toContain('You destroyed');
});

test('a transaction waiting for a store does not blame PD, which already responded', async () => {
  const committing = 'hold kv-commit; commit; wait 500ms';
  const answer = await answerAfter(`${committing}; kill pd1; wait 100ms`, 'why txn T');
  expect(answer).toContain('A message from c1 to S1 has been on its way');
  expect(answer).not.toContain('You killed');
});
