// Tests that after `settle`, waiting changes nothing until a lock expires.
import { expect, test } from 'vitest';
import { below, newRng } from '../../base/rng.ts';
import type { World } from '../../projections/state/world.ts';
import { clientStatus } from '../../projections/topics/clients/client-status.ts';
import { versionsNow } from '../../projections/topics/transactions/key-lookup.ts';
import { expiryOf, heldLocks } from '../../projections/topics/transactions/transaction.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';

const CLIENTS = ['c1', 'c2', 'c3'];
const MODES = [
  '',
  '',
  'pessimistic',
  'pessimistic',
  'read-committed',
  'async',
  'pessimistic async',
];
const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

async function splitCluster(seed: number): Promise<ClusterLab> {
  const lab = await labOf(seed, { clients: 3 });
  await runAll(lab, ['wait 4s', 'split b --txn', 'wait 3s']);
  return lab;
}

const factsOf = (world: World) => ({
  keys: versionsNow(world).map(({ key, lock, writes }) => [
    key,
    lock?.startTs,
    lock?.lockType,
    writes,
  ]),
  open: CLIENTS.map((client) => world.clients[client]?.open.map(({ op }) => op)),
  standings: CLIENTS.map((client) => clientStatus(world, client).type),
});

function nextLine(world: World, pick: (among: readonly string[]) => string): string {
  const client = pick(CLIENTS);
  const key = pick(['a', 'b', 'c']);
  const { type } = clientStatus(world, client);
  if (type === 'down') return `restart ${client}`;
  if (type === 'blocked') return pick(['', '', '', `kill ${client}`]);
  if (type === 'held')
    return pick([
      '',
      `${client}: continue`,
      `${client}: continue`,
      `${client}: continue`,
      `kill ${client}`,
    ]);
  if (!world.transactions.list.some((txn) => txn.client === client && txn.endedAt === null))
    return `${client}: ${pick([...MODES.map((mode) => `begin ${mode}`), 'read a b c'])}`;
  const writes = [
    `put ${key} 1`,
    `put ${key} 2`,
    `put ${key} 3`,
    `lock ${key}`,
    `lock ${key}`,
    'lock a c',
  ];
  return `${client}: ${pick([...writes, `get ${key}`, 'scan a z', 'commit', 'commit --step', 'commit --step', 'rollback'])}`;
}

test.each(seeds(30))(
  'another 500 ms changes no lock, version or outcome, with seed %i',
  async (seed) => {
    const lab = await splitCluster(seed);
    const { world } = lab;
    const rng = newRng(seed, 'steps');
    const given: string[] = [];
    for (let step = 0; step < 80; step++) {
      const line = nextLine(world, (among) => among[below(rng, among.length)] ?? '');
      const hasFault = seed % 3 === 0 && step === 40;
      const fault = hasFault ? [`wait ${1 + below(rng, 400)}ms`, 'kill leader'] : [];
      const lines = [line, ...fault, 'settle within 10s'];
      given.push(`${lab.now()} ${line} ${fault.join()}`);
      await runAll(lab, lines);
      // After a fault, wait for the election explicitly, because `settle` does not wait for one unless a client needs it.
      if (hasFault) await runAll(lab, ['wait 4s', 'settle']);
      if (below(rng, 2) === 0) continue;
      const before = factsOf(world);
      const ends = heldLocks(world).map(({ lock }) => expiryOf(world, lock));
      const from = world.at;
      await lab.pass(500_000);
      if (ends.some((end) => end > from && end <= world.at)) continue;
      expect(factsOf(world), given.slice(-14).join('\n')).toEqual(before);
    }
  },
);

test.each([2, 3])(
  'in a deadlock of %i transactions, the one that closes the cycle is the victim',
  async (size) => {
    const victims: string[] = [];
    for (const seed of seeds(30)) {
      const lab = await splitCluster(seed);
      const clients = CLIENTS.slice(0, size);
      const rng = newRng(seed, 'pauses');
      for (const [i, client] of clients.entries())
        await runAll(lab, [
          `${client}: begin pessimistic`,
          `${client}: lock ${'abc'[i]}`,
          'settle',
        ]);
      for (const [i, client] of clients.entries())
        await runAll(lab, [
          `wait ${1 + below(rng, 1200)}ms`,
          'settle within 5s',
          `${client}: lock ${'abc'[(i + 1) % size]}`,
          'settle within 5s',
        ]);
      victims.push(
        lab.world.transactions.list.flatMap((txn) => (txn.deadlock ? txn.client : [])).join(),
      );
    }
    expect(victims.join()).toEqual(
      seeds(30)
        .map(() => `c${size}`)
        .join(),
    );
  },
);
