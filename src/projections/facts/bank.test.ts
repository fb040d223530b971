// Transfers between two accounts on the real engine, told as the bank tells them: phase after phase, one sentence each.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../storm/lab-of.ts';
import { accountSays, bankHeadline, bankReason, tellerWords } from '../words/account-words.ts';
import { transferInFocus } from '../words/account-words.ts';
import { stepUnder, stepWords, transferWords } from '../words/transfer-words.ts';
import { bankOf } from './bank.ts';
import { transferSteps } from './transfer.ts';

const KEYS = ['ann', 'bob'];
const SETTINGS = { 'network.jitter': 0, 'disk.fsync-jitter': 0 } as const;

async function bank(apart: boolean) {
  const lab = await labOf(3, { clients: 2, settings: SETTINGS });
  const open = ['begin as open', 'put ann 100', 'put bob 100', 'commit open'];
  await runAll(lab, ["wait until {leader('r1')}", ...open, 'wait until {quiet()}']);
  if (apart) await runAll(lab, ['split bob --txn', 'wait 2s', 'read ann bob', 'c2: read ann bob']);
  await runAll(lab, ['wait 1s']);
  const now = () => bankOf(lab.world, lab.conductor.now, KEYS);
  const headline = () => bankHeadline(lab.world, now());
  /** Every sentence while so many milliseconds pass, each once. */
  const watch = async (ms: number, say = headline): Promise<string[]> => {
    const said = [say()];
    for (let i = 0; i < ms; i++) {
      await lab.pass(1000);
      if (said.at(-1) !== say()) said.push(say());
    }
    return said;
  };
  return { lab, now, watch, headline };
}

test('a transfer over two Regions: for a while less is stored than a read returns', async () => {
  const { lab, now, watch, headline } = await bank(true);
  expect(headline()).toBe('Two accounts, 200 in all. Move some money.');
  await runAll(lab, ['move 30 ann bob']);
  const sums = new Set<string>();
  const reasons = new Set<string | null>();
  const said = await watch(1200, () => {
    const { stored, read } = now();
    sums.add(`${stored} ${read}`);
    reasons.add(bankReason(lab.world, now()));
    return headline();
  });
  expect(said).toEqual([
    'Two accounts, 200 in all. Move some money.',
    'c1 reads both accounts.',
    'A locks ann and bob.',
    'Both accounts are locked. Nothing has moved yet.',
    'Transfer A is committed, even though bob is still locked.',
    'The transfer is complete. The total is still 200.',
  ]);
  expect([...sums]).toEqual(['200 200', '170 200']);
  expect([...reasons]).toContain(
    'A read that finds bob locked asks ann. ann is committed, so bob counts as 130.',
  );
  // The other client has done nothing, and says so.
  expect(now().tellers.map((teller) => tellerWords(now(), teller).words)).toEqual([
    'A is committed',
    'ready',
  ]);
  const txn = transferInFocus(now());
  const of = { txn, client: 'c1', primary: 'ann' };
  const steps = transferSteps(lab.world, KEYS, txn);
  expect(txn && transferWords(lab.world, txn)).toBe('c1 moves 30 from ann to bob');
  expect(steps.map((step) => stepWords(lab.world, step, of))).toEqual([
    'Reads both accounts',
    'Locks ann, the primary',
    'Locks bob',
    expect.stringMatching(/^Commits ann at timestamp \d+$/),
    'c1 gets its answer: committed',
    'Commits bob',
  ]);
  for (const step of steps.filter(({ kind }) => kind !== 'read' && kind !== 'answer'))
    expect(stepUnder(lab.world, step, of)).toMatch(/^\d\.\d{3} · entry \d+ of R1(001)?$/);
  await runAll(lab, ['c2: read ann bob', 'wait 1s']);
  expect(now().tellers.map((teller) => tellerWords(now(), teller).words)).toContain(
    'read 70 and 130',
  );
});

test('in one Region both keys are locked by one entry, and committed by one', async () => {
  const { lab, now, watch } = await bank(false);
  await runAll(lab, ['move 30 ann bob']);
  expect(await watch(1200)).not.toContain(
    'Transfer A is committed, even though bob is still locked.',
  );
  const steps = transferSteps(lab.world, KEYS, transferInFocus(now()));
  expect(steps.map(({ kind, keys }) => `${kind} ${keys.join(' ')}`)).toEqual([
    'read ann bob',
    'lock ann bob',
    'commit ann bob',
    'answer ',
  ]);
});

test('two at once: the second waits for the first, starts over, and no money is lost', async () => {
  const { lab, now, watch } = await bank(true);
  await runAll(lab, ['move 30 ann bob', 'wait 40ms', 'c2: move 30 ann bob']);
  const said = await watch(3000);
  expect(said.join('\n')).toMatch(/Both clients move money at the same time\. c1 locked \w+ first/);
  expect(said.at(-1)).toBe('The transfer is complete. The total is still 200.');
  expect(now().accounts.map(({ stored }) => stored)).toEqual(['40', '160']);
});

const DEATHS = [
  ['before-locks', 'Transfer A is dropped', 'free free', '100 100'],
  ['between-locks', 'c1 died and left ann locked', 'locked free', '100 100'],
  ['before-primary-commit', 'c1 died and left ann and bob locked', 'locked locked', '100 100'],
  ['before-answer', 'c1 died after the commit point', 'committed locked', '70 130'],
  ['before-secondary-commit', 'c1 died after the commit point', 'committed locked', '70 130'],
] as const;

test('locks that were taken by hand hold no value, and show who waits for whom', async () => {
  const { lab, now, headline } = await bank(false);
  await runAll(lab, ['begin pessimistic as A', 'c2: begin pessimistic as B', 'wait 200ms']);
  await runAll(lab, ['lock ann &', 'c2: lock bob &', 'wait 500ms']);
  expect(headline()).toBe('A holds the lock on ann.');
  expect(now().accounts.map(({ state, other }) => [state, other])).toEqual([
    ['locked', null],
    ['locked', null],
  ]);
  await runAll(lab, ['lock bob &', 'wait 300ms']);
  expect(now().tellers.map((teller) => tellerWords(now(), teller).words)).toEqual([
    'A waits for B',
    'B holds bob',
  ]);
});

test.each(DEATHS)('c1 dies %s: %s', async (step, says, left, then) => {
  const { lab, now, headline } = await bank(true);
  await runAll(lab, [`kill c1 at ${step}`, 'move 30 ann bob', 'wait 1500ms']);
  expect(headline()).toContain(says);
  // The timeline marks its death, not only the click that planned it.
  expect(lab.world.timeline.faults.at(-1)?.at).toBe(now().tellers[0]?.deadSince);
  const { accounts } = now();
  expect(accounts.map(({ state }) => state).join(' ')).toBe(left);
  expect(accounts.map(({ read }) => read).join(' ')).toBe(then);
  expect(now().transfers.at(-1)?.killedAt).toBe(step);
  if (left.endsWith('locked'))
    expect(accountSays(accounts[1]!)).toBe(
      'bob, 100, locked by transaction A; the lock points to ann',
    );
  // Whoever reads the accounts later cleans up, and finds what was foretold.
  await runAll(lab, ['wait 4s', 'c2: read ann bob', 'wait 2s']);
  expect(
    now()
      .accounts.map(({ stored }) => stored)
      .join(' '),
  ).toBe(then);
  expect(now().accounts.some(({ state }) => state === 'locked' || state === 'expired')).toBe(false);
});
