// Tests a client that is killed at each step of its commit: what it leaves behind, and how that is resolved.
// @ci
import { expect, test } from 'vitest';
import { activeFaults } from '../../projections/topics/network/active-faults.ts';
import { versionsOn } from '../../projections/state/mvcc.ts';
import { commitMoment } from '../../projections/topics/transactions/commit-step-words.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { replay } from '../../sim/replay.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { inCuts, withSaves } from '../../testing/harness/drivers/replays.ts';
import { COMMIT_STEPS, type CommitStep } from '../../tikv/client/commit-step.ts';
import type { ClusterLab } from '../lab.ts';

const STEPS = [
  "wait until {leader('r1')}",
  'wait 1s',
  'split bob --txn',
  'wait 2s',
  'begin as open',
  'put ann 100',
  'put bob 100',
  'commit open',
  'wait until {quiet()}',
];

/** Sets up two accounts in separate Regions. */
async function bankOf(records: JournalRecord[] = []): Promise<ClusterLab> {
  const lab = await labOf(3, { clients: 2 }, (more) => void records.push(...more));
  await runAll(lab, STEPS);
  return lab;
}

/** Returns `locked` if the key is locked, or else its newest value. */
function account(lab: ClusterLab, key: string): string | undefined {
  const { transactions } = lab.world;
  const rows = ['s1', 's2', 's3'].map((store) => versionsOn(transactions, store, key));
  expect(new Set(rows.map((row) => row?.lock?.startTs)).size).toBe(1);
  return rows[0]?.lock === null
    ? (rows[0].writes.find(({ shortValue }) => shortValue !== null)?.shortValue ?? '')
    : 'locked';
}

const read = async (lab: ClusterLab): Promise<string> => {
  await runAll(lab, ['c2: read ann bob', 'wait until {quiet()}', 'wait 1s']);
  const outcome = lab.world.clients['c2']?.ended.at(-1)?.outcome;
  return outcome?.status === 'ok' && outcome.result.type === 'read'
    ? outcome.result.pairs.map(([, value]) => value).join(' ')
    : JSON.stringify(outcome);
};

/** Each step, the state of ann and bob after the client dies there, and the values that a later reader gets. */
const CASES: readonly (readonly [CommitStep, string, string, after: string])[] = [
  ['before-locks', '100', '100', '100 100'],
  ['between-locks', 'locked', '100', '100 100'],
  ['before-primary-commit', 'locked', 'locked', '100 100'],
  ['before-answer', '70', 'locked', '70 130'],
  ['before-secondary-commit', '70', 'locked', '70 130'],
];

test.each(CASES)('%s: ann %s, bob %s, and then %s', async (step, ann, bob, after) => {
  const records: JournalRecord[] = [];
  const lab = await bankOf(records);
  await runAll(lab, [`kill c1 at ${step}`]);
  expect(lab.world.clients['c1']?.trap).toBe(step);
  expect(activeFaults(lab.world)).toMatchObject([
    { fault: { type: 'trap', node: 'c1' }, mend: [{ type: 'kill-at', node: 'c1', step: null }] },
  ]);
  records.length = 0;
  await runAll(lab, ['move 30 ann bob', "wait until {seen('client/trap-met')}", 'wait 1s']);
  const death = records.find(({ event }) => event.type === 'node/killed');
  const met = records.find(({ event }) => event.type === 'client/trap-met');
  expect(death).toMatchObject({
    at: met?.at,
    cause: met?.id,
    event: { node: 'c1', why: 'command' },
  });
  expect(records.some(({ id, n }) => id.node === 'c1' && n > (met?.n ?? 0))).toBe(false);
  const isAnswered = records.some(({ event }) => event.type === 'client/op-ended');
  expect(isAnswered).toBe(step === 'before-secondary-commit');
  expect(lab.world.nodes['c1']?.status).toBe('down');
  expect(lab.world.clients['c1']?.trap).toBeNull();
  expect([account(lab, 'ann'), account(lab, 'bob')]).toEqual([ann, bob]);
  expect(await lab.run('why c1')).toMatchObject({
    text: expect.stringContaining(commitMoment(step)),
  });
  await runAll(lab, ['wait 4s']);
  expect(await read(lab)).toBe(after);
  expect(await lab.run('undo')).toMatchObject({ ok: true });
  expect(lab.world.nodes['c1']?.status).toBe('up');
  await runAll(lab, ['move 1 ann bob', 'wait until {quiet()}']);
  expect(lab.world.clients['c1']?.ended.at(-1)?.outcome?.status).toBe('ok');
  const recording = lab.conductor.recording();
  const hashes = [
    await inCuts(recording, 5),
    await withSaves(recording, 5),
    (await replay(recording, { hosts: memoryHosts({ handling: 'freeze' }) })).hash(),
  ];
  expect(hashes).toEqual(Array(3).fill(lab.hash()));
});

test.each(['async', '1pc'])(
  '%s: the transaction is committed before the client gets the response',
  async (mode) => {
    const lab = await bankOf();
    // One-phase commit needs both keys in one Region, so use an account next to ann.
    if (mode === '1pc')
      await runAll(lab, ['begin', 'put al 100', 'commit', 'wait until {quiet()}']);
    const to = mode === '1pc' ? 'al' : 'bob';
    await runAll(lab, [
      'kill c1 at before-answer',
      `move 30 ann ${to} ${mode}`,
      "wait until {seen('client/trap-met')}",
      'wait 4s',
      `c2: read ann ${to}`,
      'wait until {quiet()}',
    ]);
    expect(lab.world.clients['c2']?.ended.at(-1)?.outcome).toMatchObject({
      status: 'ok',
      result: {
        pairs: expect.arrayContaining([
          ['ann', '70'],
          [to, '130'],
        ]),
      },
    });
  },
);

test('a disarmed client finishes its commit, even when disarmed between its locks', async () => {
  const lab = await bankOf();
  await runAll(lab, ['kill c1 at before-locks', 'undo']);
  expect(lab.world.clients['c1']?.trap).toBeNull();
  await runAll(lab, ['kill c1 at between-locks', 'move 30 ann bob']);
  await runAll(lab, ["wait until {seen('client/txn-prewriting')}", 'disarm c1']);
  await runAll(lab, ['wait until {quiet()}']);
  expect(lab.world.clients['c1']?.ended.at(-1)?.outcome?.status).toBe('ok');
  expect(activeFaults(lab.world)).toEqual([]);
});

test('`between-locks` does not trigger for keys in one Region, and stays armed', async () => {
  const lab = await bankOf();
  await runAll(lab, ['begin', 'put al 100', 'commit', 'wait until {quiet()}']);
  await runAll(lab, ['kill c1 at between-locks', 'move 30 ann al', 'wait until {quiet()}']);
  expect(lab.world.clients['c1']).toMatchObject({ trap: 'between-locks' });
  await runAll(lab, ['move 30 ann bob', 'wait 2s']);
  expect(lab.world.nodes['c1']?.status).toBe('down');
});

test('an invalid `kill at` is rejected with a suggestion', async () => {
  const lab = await bankOf();
  const reason = async (line: string) => {
    const answer = await lab.run(line);
    return answer.ok ? null : answer.reason;
  };
  expect(await reason('kill s1 at before-locks')).toBe(
    'Only clients commit transactions, so S1 has no such steps. To kill it now: kill s1',
  );
  expect(await reason('kill c1 at locks')).toMatch(COMMIT_STEPS.join(', '));
  await runAll(lab, ['kill c1']);
  expect(await reason('kill c1 at before-locks')).toMatch(/C1 is down.*restart c1/);
});
