// Tests that “Why?” explanations map clients to the names of their transactions.
import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { whyOf } from '../../../../testing/harness/drivers/why-of.ts';

test('an explanation says which transaction each mentioned client was running', async () => {
  const lab = await labOf(7, { clients: 3 });
  const run = (script: string): Promise<void> => runAll(lab, script.split('; '));
  const names = async (line: string) => (await whyOf(lab, line)).brief.transactionNames;
  await run('wait 3s; begin pessimistic as A; lock bob; c3: begin as Idle; wait 1s');
  await run('c2: begin pessimistic as B; c2: lock bob --wait 10s; wait 1300ms');
  const waited = 'The transactions here are A (c1) and B (c2).';
  for (const line of ['why op 5', 'why txn B', 'why c2'])
    expect(await names(line), line).toBe(waited);

  await run('commit; wait 2s; c2: commit; wait 1s; begin as C; c2: begin as D; wait 1s');
  await run('put zed 1; c2: put zed 2; c2: commit; wait 1s; commit; wait 1s');
  expect(await names('why c1')).toBe('The transactions here are D (c2) and C (c1).');
  // The explanation must still use the right names after the clients have run other transactions.
  expect((await whyOf(lab, 'why op 5')).text).toContain(waited);

  await run('put ann 1; wait 1s');
  expect((await whyOf(lab, 'why c1')).text).not.toContain('The transaction');
});
