// Tests `move`, which runs a whole transaction in one request and must report the same results as a manual transaction.
import { expect, test } from 'vitest';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { inCuts, withSaves } from '../../testing/harness/drivers/replays.ts';
import type { ClientOutcome } from '../../tikv/client/request.ts';
import type { ClusterLab } from '../lab.ts';

const OPEN_ACCOUNTS = ['begin as open', 'put ann 100', 'put bob 100', 'put dot x', 'commit open'];

async function startBank(records: JournalRecord[] = []): Promise<ClusterLab> {
  const lab = await labOf(3, { clients: 3 }, (more) => void records.push(...more));
  await runAll(lab, ["wait until {leader('r1')}", ...OPEN_ACCOUNTS, 'wait until {quiet()}']);
  records.length = 0;
  return lab;
}

/** Issues all the lines at the same instant, and waits for all their outcomes. */
async function outcomes(
  lab: ClusterLab,
  ...lines: string[]
): Promise<(ClientOutcome | undefined)[]> {
  const ops: number[] = [];
  for (const line of lines) {
    const answer = await lab.run(line);
    expect(answer, line).toMatchObject({ ok: true, kind: 'command' });
    if (answer.ok && answer.kind === 'command') ops.push(answer.op ?? 0);
  }
  for (const op of ops) await lab.until(`op(${op}).ended`, { within: '60s' });
  return ops.map((op) => operation(lab.world, op)?.outcome ?? undefined);
}

const balances = async (lab: ClusterLab) => {
  const [read] = await outcomes(lab, 'c3: read ann bob');
  return read?.status === 'ok' && read.result.type === 'read'
    ? Object.fromEntries(read.result.pairs)
    : null;
};

const txnEvents = (records: readonly JournalRecord[], client: string): string[] =>
  records
    .filter(({ id, event }) => id.node === client && event.type.startsWith('client/txn-'))
    .map(({ event }) => event.type.replace('client/txn-', ''));

test('`move` transfers money and emits the same events as a manual transaction', async () => {
  const records: JournalRecord[] = [];
  const lab = await startBank(records);
  const [moved] = await outcomes(lab, 'move 30 ann bob as A');
  const [txn] = lab.world.transactions.list.slice(-1);
  expect(txn).toMatchObject({ name: 'A', phase: 'committed', primary: 'ann' });
  expect(moved).toMatchObject({
    status: 'ok',
    result: {
      type: 'move',
      startTs: txn?.startTs,
      commitTs: txn?.commitTs,
      path: '2pc',
      balances: [
        ['ann', '70'],
        ['bob', '130'],
      ],
    },
  });
  const whole = txnEvents(records, 'c1');
  records.length = 0;
  const byHand = ['begin', 'get ann', 'get bob', 'put ann 40', 'put bob 160', 'commit'];
  await outcomes(lab, ...byHand.map((line) => `c2: ${line}`));
  expect(whole).toEqual(['begun', 'buffered', 'buffered', 'prewriting', 'committing', 'ended']);
  expect(txnEvents(records, 'c2')).toEqual(whole);
  expect(await balances(lab)).toEqual({ ann: '40', bob: '160' });
});

test('the second of two conflicting transfers retries, and no update is lost', async () => {
  const records: JournalRecord[] = [];
  const lab = await startBank(records);
  const lines = ['c1: move 30 ann bob', 'c2: move 20 bob ann', 'c3: move 5 ann bob'];
  for (const outcome of await outcomes(lab, ...lines))
    expect(outcome).toMatchObject({ status: 'ok', result: { type: 'move' } });
  expect(await balances(lab)).toEqual({ ann: '85', bob: '115' });
  const phases = lab.world.transactions.list.slice(1).map(({ phase }) => phase);
  expect(phases.filter((phase) => phase === 'committed')).toHaveLength(3);
  expect(phases).toContain('failed');
  expect(records.map(({ event }) => event)).toContainEqual(
    expect.objectContaining({ type: 'client/backed-off', kind: 'txnRestart' }),
  );
  const names = lab.world.transactions.list.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  const recording = lab.conductor.recording();
  expect([await inCuts(recording, 5), await withSaves(recording, 5)]).toEqual([
    lab.hash(),
    lab.hash(),
  ]);
});

test.each([
  ['async', 'async'],
  ['1pc', '1pc'],
  ['pessimistic', '2pc'],
  ['pessimistic async', 'async'],
])('two concurrent %s transfers both commit', async (mode, path) => {
  const lab = await startBank();
  const lines = [`move 30 ann bob ${mode}`, `c2: move 30 ann bob ${mode}`];
  for (const outcome of await outcomes(lab, ...lines))
    expect(outcome).toMatchObject({ status: 'ok', result: { path } });
  expect(await balances(lab)).toEqual({ ann: '40', bob: '160' });
});

test('an invalid transfer fails with a reason and leaves nothing behind', async () => {
  const lab = await startBank();
  const whyOf = async (line: string) => {
    const [outcome] = await outcomes(lab, line);
    return outcome?.status === 'failed' ? outcome.why : outcome;
  };
  const poor = { type: 'not-enough-money', key: 'ann', balance: 100 };
  expect(await whyOf('move 101 ann bob')).toEqual(poor);
  expect(await whyOf('move 101 ann bob pessimistic')).toEqual(poor);
  expect(await whyOf('move 1 ann cid')).toEqual({ type: 'no-account', key: 'cid' });
  expect(await whyOf('move 1 dot ann')).toEqual({ type: 'no-balance', key: 'dot', value: 'x' });
  expect(lab.world.transactions.list.slice(1).map(({ phase }) => phase)).toEqual(
    Array(4).fill('rolled-back'),
  );
  await runAll(lab, ['wait until {quiet()}']);
  expect(await lab.run('locks')).toMatchObject({ text: 'No key is locked.' });
  expect(await lab.run('move 1 ann ann')).toMatchObject({
    ok: false,
    reason: 'Money moves between two different accounts.',
  });
  expect(await whyOf('begin as mine')).toMatchObject({ status: 'ok' });
  expect(await whyOf('move 1 ann bob')).toEqual({ type: 'transaction-open', name: 'mine' });
});

test('a transfer whose primary commit gets no response has an unknown outcome and does not retry', async () => {
  const lab = await startBank();
  await runAll(lab, ['move 30 ann bob', "wait until {count('txn/committed') == 2}", 'isolate c1']);
  await lab.until('quiet()', { within: '90s' });
  const [txn] = lab.world.transactions.list.slice(-1);
  expect(txn?.phase).toBe('undetermined');
  expect(lab.world.clients['c1']?.ended.at(-1)?.outcome?.status).toBe('undetermined');
  expect(await balances(lab)).toEqual({ ann: '70', bob: '130' });
});

test('conditions can wait for a transaction, its locks and its versions', async () => {
  const lab = await startBank();
  const value = async (text: string) => {
    const found = lab.evaluate(text);
    return found.ok ? found.value : found.reason;
  };
  await runAll(lab, ['move 30 ann bob as A', "wait until lock('bob')"]);
  expect(await value("lock('bob')")).toMatchObject({ txn: 'A', primary: 'ann', expired: false });
  expect(await value('locks().map(l => l.key)')).toEqual(['ann', 'bob']);
  expect(await value("txn('A')")).toMatchObject({
    phase: 'locked',
    committed: false,
    keys: ['ann', 'bob'],
  });
  await runAll(lab, ["wait until {txn('A').committed}", "wait until {txn('A').phase == 'done'}"]);
  expect(await value("lock('bob')")).toBeNull();
  expect(await value("versions('bob').map(v => v.value)")).toEqual(['130', '100']);
  expect(await value("key('ann').value + key('bob').value")).toBe('70130');
  expect(await value("txn('Z')")).toBeNull();
  expect(await value('lock(7)')).toMatch(/^A key must be in quotes: lock\('ann'\)\./);
});
