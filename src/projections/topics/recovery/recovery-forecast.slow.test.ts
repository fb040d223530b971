// Tests that an unsafe recovery's forecast says which outcomes are still uncertain, and that the invariant checkers
// tolerate missing data only if it was really lost.

// @ci
import { expect, test } from 'vitest';
import { valueIn } from '../clients/other-key-space.ts';
import { endedWords } from '../clients/outcome-words.ts';
import { operationHistoryOf } from '../../../sim/judges/operation-history.ts';
import { checkLinearizable } from '../../../sim/judges/linearizable.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { QUIET_PD } from '../../../storm/run/quiet-pd.ts';
import { CORRECTIONS } from '../../../tikv/node/all-rules.ts';
import { forecastRecovery } from './recovery-forecast.ts';

const RECOVER = 'unsafe remove-failed-stores s1,s2';
const LOSE_MAJORITY = 'destroy s1; destroy s2; heal; wait 3500ms';

/** Starts a cluster in which S1 leads Region 1001 (keys before m) and S2 leads Region 1 (the rest). */
async function cluster(space: 'raw' | 'txn', broken: readonly string[] = []) {
  const records: JournalRecord[] = [];
  const settings = { ...QUIET_PD, 'raftstore.raft-heartbeat-ticks': 4 };
  const lab = await labOf(5, { settings, broken }, (some) => void records.push(...some));
  const run = (lines: string) => runAll(lab, lines.split('; '));
  const fill = space === 'raw' ? 'put kim 1; put tom 1' : 'begin; put kim 1; put tom 1; commit';
  await run(`wait 2500ms; ${fill}; wait 1s; split m${space === 'txn' ? ' --txn' : ''}; wait 1s`);
  for (const [region, store] of [[1001, 's1'] as const, [1, 's2'] as const])
    if (lab.world.replicas[store]?.[region]?.role !== 'leader')
      await run(`transfer-leader r${region} ${store}; wait 500ms`);
  const read = async (line: string): Promise<string> => {
    await run(`${line}; wait 5s`);
    const { event } = records.findLast((each) => each.event.type === 'client/op-ended') ?? {};
    return event?.type === 'client/op-ended' ? endedWords('c2', { ...event, unseen: [] }) : '';
  };
  await read(space === 'raw' ? "scan ''" : 'read kim tom');
  const forecast = async (): Promise<string[]> => {
    const answer = await lab.run(`${RECOVER} --dry-run`);
    return answer.ok && answer.kind === 'text' ? answer.text.split('\n') : [];
  };
  const verdict = () => checkLinearizable(operationHistoryOf(records)).verdict;
  return { lab, run, read, forecast, verdict };
}

const WRITE = 'put kim 2; put tom 2; wait 200ms';

test.each([
  // The primary key is kim. The async commit loses the primary's lock and can still proceed. The two-phase commit needs
  // that lock, so it loses the secondary's instead.
  ['begin async as T', 'cut s1 s3; cut s2 c1', ['kim', 'tom'], 'c2 read kim = 1, tom = 2'],
  ['begin as T', 'cut s2 s3; cut s1 c1', ['tom', 'kim'], 'c2 read kim = 2, tom = 1'],
])('an open commit that loses a lock is torn: %s', async (begin, cuts, [lost, other], after) => {
  const { run, read, forecast } = await cluster('txn');
  await run(`${begin}; ${WRITE}; ${cuts}; commit; wait 400ms; ${LOSE_MAJORITY}`);
  const lines = await forecast();
  expect([lines[0], lines.at(-1)]).toEqual([
    'Recovery will tear transaction T if it commits.',
    `Transaction T is still open, and will be torn if it commits. It will lose its write to ${lost}, and can take effect only on ${other}.`,
  ]);
  await run(`${RECOVER}; wait 6s`);
  expect(await read('c2: read kim tom')).toBe(after);
});

test('a plain write on a transactional key is lost with its value', async () => {
  const { lab, run, read, forecast } = await cluster('txn');
  await run(`cut s1 s3; put kim 2 --txn; wait 600ms; ${LOSE_MAJORITY}`);
  const lines = await forecast();
  expect(lines[0]).toBe('Recovery will lose one confirmed write.');
  expect(lines[2]).toMatch(/^ {2}kim = 2 will be lost\. It was confirmed to c1 at [\d.]+\ss\.$/);
  expect(forecastRecovery(lab.world, [1, 2]).regions[0]?.txnReverts).toEqual([['kim', '1']]);
  await run(`${RECOVER}; wait 6s`);
  expect(await read('c2: get kim --txn')).toBe('c2 read kim = 1');
});

test('a two-phase commit that loses its primary’s lock can no longer take effect', async () => {
  const { run, read, forecast } = await cluster('txn');
  await run(`begin as T; ${WRITE}; cut s1 s3; cut s2 c1; commit; wait 400ms; ${LOSE_MAJORITY}`);
  expect((await forecast())[0]).toBe('Recovery will undo transaction T.');
  await run(`${RECOVER}; wait 6s`);
  expect(await read('c2: read kim tom')).toBe('c2 read kim = 1, tom = 1');
});

test('a lost lock that was never acknowledged is written again, and so is no loss', async () => {
  const { run, read, forecast } = await cluster('txn');
  await run(`begin as T; ${WRITE}; cut s2 s3; cut s2 c1; commit; wait 400ms; ${LOSE_MAJORITY}`);
  expect((await forecast())[0]).toBe('Recovery will lose nothing this time.');
  await run(`${RECOVER}; wait 6s`);
  expect(await read('c2: read kim tom')).toBe('c2 read kim = 2, tom = 2');
});

test('a lost pessimistic lock is named', async () => {
  const { run, forecast } = await cluster('txn');
  await run(`cut s1 s3; begin pessimistic as T; lock kim tom; wait 400ms; ${LOSE_MAJORITY}`);
  expect((await forecast()).at(-1)).toBe(
    'Transaction T is still open, and will lose its lock on kim. Its commit fails if another transaction writes that key first.',
  );
});

test('the forecast names a dead client’s commit, although it was never confirmed', async () => {
  const { run, read, forecast } = await cluster('txn');
  await run(
    `begin as T; ${WRITE}; cut s2 s3; kill c1 at before-answer; commit; wait 600ms; ${LOSE_MAJORITY}`,
  );
  expect((await forecast())[0]).toBe('Recovery will tear transaction T.');
  await run(`${RECOVER}; wait 4s`);
  expect(await read('c2: read kim tom')).toBe('c2 read kim = 2, tom = 1');
});

test.each([
  [[], 'c2 read kim = 2, nia = 2, tom = 1'],
  [['client/commit-record-decides'], 'c2 could not read'],
])('a torn async commit leaves no key locked: without %j', async (broken, after) => {
  const { lab, run, read, forecast } = await cluster('txn', broken);
  await run('split p --txn; wait 1s');
  const middle = Math.max(...Object.keys(lab.world.regions).map(Number));
  await run(`transfer-leader r${middle} s3; wait 1s; read kim nia tom; wait 1s`);
  // The survivor has kim's lock and nia's commit record, but nothing for tom.
  await run(`begin async as T; put nia 2; ${WRITE}; cut s2 s3; hold kv-commit from c1 to s1`);
  await run(`commit; wait 600ms; kill c1; ${LOSE_MAJORITY}`);
  expect((await forecast()).at(-1)).toContain(
    'it stays on nia, but not on tom. What becomes of its write to kim',
  );
  await run(`${RECOVER}; wait 3s`);
  expect(await read('c2: read kim nia tom')).toContain(after);
});

test('a raw write whose answer is still on its way is named', async () => {
  const { run, forecast } = await cluster('raw');
  await run(
    "cut s1 s3; put kim 2; wait until {peer('s1', 'r1001').applied > peer('s3', 'r1001').lastIndex}",
  );
  await run('destroy s1; destroy s2');
  expect((await forecast()).slice(0, 3)).toEqual([
    'Recovery will lose one unconfirmed write.',
    'Region 1001 (keys up to m) will go on from S3.',
    '  kim = 2 will be lost. It took effect, but its client has no confirmation so far.',
  ]);
});

test('a CommitMerge that only the survivor has keeps the source’s writes', async () => {
  const { lab, run, read, forecast, verdict } = await cluster('raw');
  await run('transfer-leader r1 s3; wait 1s; put kim 2; wait 1s; merge r1001 r1');
  await run("wait until {seen('raftstore/admin-proposed', e => e.command == 'commit-merge')}");
  await run(`isolate s3; wait 3s; ${LOSE_MAJORITY}`);
  expect((await forecast()).slice(0, 2)).toEqual([
    'Recovery will lose nothing this time.',
    'Region 1001 (keys up to m) will be merged into Region 1 on S3, which has every confirmed write.',
  ]);
  await run(`${RECOVER}; wait 4s`);
  expect([await read('get kim'), verdict()]).toEqual(['c2 read kim = 2', 'linearizable']);
  expect(valueIn(lab.world, 'raw', 'kim')).toBe('2');
});

test('the checker reports an empty Region if a survivor had its keys', async () => {
  const { lab, run, verdict } = await cluster(
    'raw',
    CORRECTIONS.filter((rule) => rule !== 'pd/forget-unheld-regions'),
  );
  await run('transfer-leader r1 s1; wait 1s; cut s1 s3');
  await run(`merge r1001 r1; wait 4s; destroy s1; destroy s2; wait 4s; ${RECOVER}; wait 8s`);
  expect(lab.world.recovery.run?.stages.map(({ stage }) => stage)).toContain('CreateEmptyRegion');
  await run('c2: get kim; wait 5s');
  expect(verdict()).toBe('violated');
});
