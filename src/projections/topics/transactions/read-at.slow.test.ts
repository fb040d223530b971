// Compares the read result that the pictures predict with a real read that a client starts at that moment.

// @ci
import { expect, test } from 'vitest';
import { below, newRng, pick, type Rng } from '../../../base/rng.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { COMMIT_STEPS } from '../../../tikv/client/commit-step.ts';
import { bankOf } from '../bank/bank.ts';

type Lab = Awaited<ReturnType<typeof labOf>>;

const KEYS = ['ann', 'bob'];
const RULES = [null, 'M19', 'M20', 'M21', 'M22', 'M23', 'M24', 'M25', 'M26', 'M27', 'M28'];
const MODES = ['', 'async', '1pc', 'pessimistic', 'pessimistic async'];
const SEEDS = 44;

async function bank(seed: number, isSplit: boolean): Promise<Lab> {
  const lab = await labOf(seed, { clients: 3 });
  const open = ['begin as open', 'put ann 100', 'put bob 100', 'commit open'];
  await runAll(lab, ["wait until {leader('r1')}", ...open, 'wait until {quiet()}']);
  if (isSplit) await runAll(lab, ['split bob --txn', 'wait until {regions().length == 2}']);
  await runAll(lab, ['read ann bob', 'c2: read ann bob', 'c3: read ann bob', 'wait 1s']);
  return lab;
}

/** Generates transfers that are interrupted partway. Their clients then stop, so that they cannot race with the reader. */
function interruptedTransfers(rng: Rng, rule: string | null): string[] {
  const move = (client: string) =>
    `${client}: move ${10 + below(rng, 30)} ann bob ${pick(rng, MODES)}`;
  const halt = (client: string) => `${pick(rng, ['kill', 'pause', 'isolate'])} ${client}`;
  const step = pick(rng, COMMIT_STEPS);
  return [
    ...(rule === null ? [] : [`mutate ${rule} on`]),
    ...(below(rng, 2) === 0
      ? [`kill c1 at ${step}`, move('c1'), 'wait 1500ms', 'pause c2']
      : [
          move('c1'),
          `wait ${below(rng, 200)}ms`,
          move('c2'),
          `wait ${100 + below(rng, 600)}ms`,
        ].concat([halt('c1'), halt('c2')])),
    // Wait so that the locks are either valid throughout the read, or have expired before it.
    pick(rng, ['wait 400ms', 'wait 5s']),
  ];
}

async function realRead(lab: Lab): Promise<readonly (string | null)[]> {
  await runAll(lab, ['c3: read ann bob']);
  await lab.run("wait until {client('c3').open.length == 0} within 8s");
  const { open, ended } = lab.world.clients['c3']!;
  const outcome = open.length === 0 ? ended.at(-1)?.outcome : null;
  if (outcome?.status !== 'ok' || outcome.result.type !== 'read') return [null, null];
  return outcome.result.pairs.map(([, value]) => value);
}

const predictionOf = (lab: Lab) => bankOf(lab.world, lab.conductor.now, KEYS);

test('a real read returns what the bank predicts, whichever rule is off and wherever clients stop', async () => {
  const met = new Set<string>();
  for (let seed = 0; seed < SEEDS; seed++) {
    const rng = newRng(seed, 'reads');
    const lab = await bank(seed, below(rng, 4) > 0);
    // Use M20 or M23 in half of the runs. They are the two injected bugs that change what a reader does.
    const rule = seed % 2 === 0 ? pick(rng, ['M20', 'M23']) : RULES[(seed >> 1) % RULES.length]!;
    const lines = interruptedTransfers(rng, rule);
    await runAll(lab, lines);
    const { accounts, stored, read, outage } = predictionOf(lab);
    if (outage?.type === 'race') continue;
    const claimed = accounts.map((account) => account.read);
    expect(await realRead(lab), `seed ${seed}: ${lines.join(' / ')}`).toEqual(claimed);
    if (read !== 200) met.add(`a wrong total with ${rule}`);
    if (read !== stored) met.add('a read through a lock');
  }
  expect([...met]).toEqual(
    expect.arrayContaining([
      'a wrong total with M20',
      'a wrong total with M23',
      'a read through a lock',
    ]),
  );
}, 60_000);

test.each(['kill s1, kill s2', 'kill pd1', 'isolate s1, isolate s2', 'pause s2, pause s3'])(
  'after %s, the bank promises no values',
  async (faults) => {
    const lab = await bank(1, false);
    await runAll(lab, [...faults.split(', '), 'wait 2s']);
    const claimed = predictionOf(lab).accounts.map(({ read }) => read);
    expect(claimed).toEqual(await realRead(lab));
    expect(claimed).toEqual([null, null]);
  },
);
