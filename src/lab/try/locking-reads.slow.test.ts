// Tests locking scans and locks on missing keys by hand: what they lock, and how the table and “Why?” tell it.

import { expect, test } from 'vitest';
import type { Mode } from '../../sim/mark.ts';
import { byHand, stepLines, stepsTextOf } from '../../testing/harness/drivers/by-hand.ts';
import { runAll, txnLabOf } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';

async function labAfter(steps: string, mode: Mode = 'lock-reads'): Promise<ClusterLab> {
  const lab = await txnLabOf(7, { clients: 3 });
  await runAll(lab, stepLines(steps, mode));
  return lab;
}

async function answerTo(lab: ClusterLab, line: string): Promise<string> {
  const answer = await lab.run(line);
  return answer.ok && 'text' in answer ? answer.text.replaceAll('\u00a0', ' ') : '';
}

const lockedKeys = (lab: ClusterLab): string =>
  [...stepsTextOf(lab).matchAll(/^(\w+): .*locked by (\w+)/gm)]
    .map(([, key, txn]) => `${key} ${txn}`)
    .join(', ');

test.each([
  ['1 write ann 7, 1 insert cat 3, 2 scan, 1 commit', 'ann = 7, bob = 100, cat = 3'],
  [
    '1 write bob 7, 1 insert abe 1, 1 insert cat 3, 2 scan, wait 30s, 1 commit',
    'abe = 1, ann = 100, bob = 7, cat = 3',
  ],
  ['1 delete ann, 2 scan, 1 commit', 'bob = 100'],
  ['1 read bob, 1 insert cat 3, 2 scan, 1 commit', 'ann = 100, bob = 100, cat = 3'],
  ['1 delete bob, 1 insert cat 3, 2 scan, 1 rollback', 'ann = 100, bob = 100'],
  ['1 write bob 7, 2 scan, kill c1, wait 15s', 'ann = 100, bob = 100'],
])('after “%s”, the scan has locked %s', async (steps, found) => {
  const lab = await labAfter(`${steps}, wait 2s`);
  expect(await answerTo(lab, 'why c2')).toContain(`B scanned and locked: ${found}.`);
  expect(lockedKeys(lab)).toBe(found.replaceAll(/= \d+/g, 'B'));
  if (!steps.includes('kill')) expect(stepsTextOf(lab)).toContain('B: Scan again');
});

test.each([
  ['1 write bob 7, 1 insert cat 3, 2 scan, 1 commit', 'A inserted cat and A changed bob'],
  ['1 delete ann, 2 scan, 1 commit', 'While this scan was running, A deleted ann.'],
  ['1 read zed, 2 scan, 1 insert cat 3, 1 commit, 2 scan', 'After B started, A inserted cat.'],
])('after “%s”, “Why?” says who changed the range', async (steps, sentence) => {
  expect(await answerTo(await labAfter(`${steps}, wait 2s`), 'why c2')).toContain(sentence);
});

test('a scan that finds every key deleted after its wait locks nothing, and can commit', async () => {
  const lab = await labAfter('1 delete bob, 2 scan b, 1 commit, wait 2s');
  expect(lockedKeys(lab)).toBe('');
  await runAll(lab, stepLines('2 write ann 1, 2 commit', 'lock-reads'));
  expect(stepsTextOf(lab)).toContain('Same result as A, then B.');
});

test('a scan that closes a deadlock names the key that it could not lock', async () => {
  const lab = await labAfter('1 write bob 1, 2 insert cat 2, 1 read cat, 2 scan');
  expect(await lab.run('c2: try step commit')).toMatchObject({
    reason: expect.stringContaining('could not lock bob') as string,
  });
  await runAll(lab, stepLines('2 rollback, wait 1s', 'lock-reads'));
  expect(lockedKeys(lab)).toBe('bob A, cat A');
});

test('a locking scan shows its own writes, and leaves the snapshot to plain reads', async () => {
  const lab = await labAfter(
    'begin pessimistic as T, insert abe 1, c2: put bob 9, txn-scan --for-update',
  );
  await runAll(lab, stepLines('txn-get bob'));
  expect(stepsTextOf(lab)).toMatch(/T: Scan all keys \(abe 1, bob 9\)\nT: Read bob → not found/);
  await runAll(lab, stepLines('put bob 10'));
  expect(await answerTo(lab, 'why c1')).not.toContain('Warning');
});

test('only a pessimistic transaction can scan for update', async () => {
  const lab = await labAfter('begin, txn-scan --for-update');
  expect(await answerTo(lab, 'why c1')).toContain('only a pessimistic transaction');
});

test.each([
  ['today’s', labAfter],
  ['the early', (steps: string) => byHand(steps, 'lock-reads')],
])('in %s dialect, “Why?” explains the values that a locking scan returned', async (_, run) => {
  const why = await answerTo(await run('1 read bob, 2 write ann 9, 2 commit, 1 scan'), 'why c1');
  expect(why).toContain('ann = 9');
  expect(why).not.toMatch(/ann = 100|too late/);
});

test('read committed locks a key only if it exists, except in the early dialect', async () => {
  const steps = '1 lock zed, 1 lock ann';
  expect(lockedKeys(await labAfter(steps, 'read-committed'))).toBe('ann A');
  expect(lockedKeys(await labAfter(steps, 'pessimistic'))).toBe('ann A, zed A');
  expect(lockedKeys(await byHand(steps, 'read-committed'))).toBe('ann A, zed A');
  const deleted = await labAfter('1 delete ann, 2 lock ann, 1 commit', 'read-committed');
  expect(lockedKeys(deleted)).toBe('');
  expect(await answerTo(deleted, 'why c2')).toContain(
    'B did not lock ann, because it does not exist.',
  );
});

test.each([
  ['lock zed --if-exists', 'did not lock zed, because it does not exist', 'zed not locked'],
  [
    'lock ann, lock bob yak zed --if-exists',
    'locked bob = 100, but not yak and zed, which do not exist',
    'yak, zed not locked',
  ],
  ['put zed 1, lock zed --if-exists', 'did not lock zed, because', 'zed not locked'],
  ['lock zed, lock zed --if-exists', 'locked zed', null],
])('after “%s”, the transaction %s', async (lines, outcome, note) => {
  const lab = await labAfter(`put ann 100, put bob 100, begin pessimistic as T, ${lines}`);
  const why = await answerTo(lab, 'why c1');
  expect(why).toContain(`T ${outcome}`);
  expect(why).toContain(`c1 ${outcome}`);
  expect(/\(([^(]*not locked)\)/.exec(stepsTextOf(lab))?.[1] ?? null).toBe(note);
});

test.each(['read ann', 'lock ann', 'write ann 1', 'delete ann', 'insert ann 1', 'scan'])(
  '“%s” is not drawn as a read while the lock changes hands',
  async (step) => {
    const lab = await labAfter(`1 lock ann, 2 lock ann, 3 ${step}, 1 commit, wait 2s`);
    expect(stepsTextOf(lab)).toMatch(/[BC]: Lock ann \(waits for [BC]\)/);
    expect(stepsTextOf(lab)).not.toContain('C: Read');
  },
);
