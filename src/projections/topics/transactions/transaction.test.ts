// Tests a transaction's stages as derived from the real engine's journal.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { narrate } from '../../explanations/narrator/narrate.ts';
import { clientCard } from '../../pictures/cluster/client-card.ts';
import { heldLocks, txnOf, txnState } from './transaction.ts';
import { txnStateWords } from './progress-words.ts';

const SETTINGS = { 'network.jitter': 0, 'disk.fsync-jitter': 0 } as const;

async function bank() {
  const lab = await labOf(3, { settings: SETTINGS });
  await runAll(lab, [
    'wait 4s',
    'begin as open',
    'put ann 100',
    'put bob 100',
    'commit open',
    'wait 1s',
    'split bob --txn',
    'wait 2s',
  ]);
  return lab;
}

test('a transfer over two Regions: locked, committed at its primary, done', async () => {
  const lab = await bank();
  await runAll(lab, ['begin', 'get ann', 'get bob', 'put ann 70', 'put bob 130', 'commit']);
  const seen = new Set<string>();
  const words = new Set<string>();
  let txn = null;
  let committedWhileLocked = false;
  for (let i = 0; i < 1500; i++) {
    await lab.pass(1000);
    txn = lab.world.transactions.list.at(-1) ?? null;
    if (txn === null || txn.name === 'open') continue;
    seen.add(txnState(txn));
    words.add(txnStateWords(lab.world, txn));
    const held = heldLocks(lab.world);
    committedWhileLocked ||= txnState(txn) === 'committed' && held.length === 1;
  }
  expect([...seen]).toEqual(['open', 'locking', 'locked', 'committing', 'committed', 'done']);
  expect([...words]).toEqual([
    'Read ann',
    'Read bob',
    'Lock ann and bob',
    'Commit ann',
    'committed, bob follows',
    'committed at 7',
  ]);
  expect(txn).toMatchObject({ name: 'A', phase: 'committed', path: '2pc', primary: 'ann' });
  expect(txn?.keys.map(({ key, end }) => [key, end]).toSorted()).toEqual([
    ['ann', 'committed'],
    ['bob', 'committed'],
  ]);
  expect(txn?.reads.map(({ key }) => key)).toEqual(['ann', 'bob']);
  expect(committedWhileLocked).toBe(true);
});

test('a second transfer waits for the lock of the first, and fails at its newer version', async () => {
  const lab = await bank();
  const move = (who: string) =>
    ['begin', 'get ann', 'get bob', 'put ann 70', 'put bob 130', 'commit'].map(
      (line) => `${who}: ${line}`,
    );
  await runAll(lab, [...move('c2'), 'wait 500ms', 'c1: get ann']);
  await runAll(lab, move('c1'));
  const second = () => lab.world.transactions.list.find(({ name }) => name === 'B');
  const seen: string[] = [];
  for (let i = 0; i < 3000; i++) {
    await lab.pass(1000);
    const txn = second();
    if (txn === undefined) continue;
    const holder = txn.waits && txnOf(lab.world, txn.waits.lockTs);
    const state = `${txnState(txn)}${holder ? ` for ${holder.name}` : ''}`;
    if (seen.at(-1) !== state) seen.push(state);
  }
  expect(seen).toEqual(['open', 'waiting for A', 'open', 'locking', 'failed']);
  expect(['ann', 'bob']).toContain(second()?.conflict?.key);
});

/** Runs the lines, and collects the narrator's headline and the client card's current step whenever either changes. */
async function narratedSteps(lines: readonly string[]): Promise<string[]> {
  const lab = await bank();
  await runAll(lab, lines);
  const seen = new Set<string>();
  for (let i = 0; i < 150; i++) {
    await lab.pass(10_000);
    const { world } = lab;
    const step = clientCard(world, 'c1', world.at).steps.find(({ state }) => state === 'running');
    if (step) seen.add(`${step.shortWords}: ${narrate(world, world.at).what}`);
  }
  return [...seen];
}

test.each(['pay', 'pay-1'])('the card and the narrator agree about the move %s', async (name) => {
  expect(await narratedSteps([`move 30 ann bob pessimistic as ${name}`])).toEqual([
    'Lock: First, c1 locks both accounts.',
    'Prewrite: c1 prewrites ann and bob.',
    'Commit: Both keys are locked.',
    'Finish: It is committed. bob is still locked.',
  ]);
});

test('a transaction that is named like the retry of a move is not a move', async () => {
  const lab = await bank();
  await runAll(lab, ['move 30 ann bob as pay &', 'begin as pay-2 &', 'wait 3s']);
  expect(narrate(lab.world, lab.world.at).what).toBe('c1 began transaction pay-2.');
  expect(lab.world.transactions.list.at(-1)?.move).toBeNull();
});
