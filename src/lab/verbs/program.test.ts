// Tests how the console and the page describe an external program's calls, and how its transactions appear in query
// commands.

import { expect, test } from 'vitest';
import type { ApiCall } from '../../projections/topics/programs/call.ts';
import { CallLog, CALLS_KEPT } from '../../projections/topics/programs/program-calls.ts';
import { explainCall } from '../../projections/topics/programs/call-explanation.ts';
import type { JournalRecord } from '../../sim/record.ts';
import {
  getAt,
  OutsideProgram,
  prewriteOf,
} from '../../testing/harness/drivers/outside-program.ts';

function logOf(records: readonly JournalRecord[]): CallLog {
  const log = new CallLog();
  for (const record of records) log.take(record);
  return log;
}

function lastExplanation({ records, lab }: OutsideProgram, isRecorded = false): string {
  const log = logOf(records);
  const { head, say } = explainCall(
    lab.world,
    log,
    log.items.findLast(({ type }) => type === 'call') as ApiCall,
    isRecorded,
  );
  return `${head} ${say}`.replaceAll('\u00a0', ' ');
}

/** Splits the text into rows and strips their timestamps. */
const rows = (text: string): string[] =>
  text.split('\n').map((line) => line.replace(/^[\d.]+ s| \([^)]*\)$/g, '').trim());

test('describes a transfer that runs into a leader change', async () => {
  const program = await OutsideProgram.start();
  expect(await program.run('calls')).toMatch(/^No program has made a call/);
  const startTs = await program.tso();
  await program.ask('s1', getAt('ann', startTs));
  await program.run('transfer-leader s2', 'wait 300ms');
  const prewrite = prewriteOf(startTs, { ann: '70', bob: '130' });
  await program.ask('s1', prewrite);
  await program.ask('s2', prewrite);
  expect(await program.run('locks')).toMatch(/ann: .*primary ann[^]*bob: /);
  expect(await program.run('why ann')).toMatchInlineSnapshot(`
    "A program sent KvPrewrite, and transaction p1 still holds its lock on ann.
    ann is locked by p1, which is locking its keys. Its primary is ann, whose lock expires in 2.3 s.
      record s2#113, at 2.646
    Because:
      2.646  Entry 8 of Region 1 prewrote ann for transaction p1.
        2.513  A program sent KvPrewrite."
  `);
  const commitTs = await program.tso();
  await program.ask('s2', { type: 'commit', keys: ['ann', 'bob'], startTs, commitTs });
  await program.tso();
  expect(rows(await program.run('calls'))).toMatchInlineSnapshot(`
    [
      "begin: started",
      "Tso to PD: start timestamp 2",
      "get ann: not found",
      "KvGet ann to S1: not found",
      "S2 became the leader. The client had last asked another store.",
      "commit ann = 70, bob = 130: committed",
      "KvPrewrite ann, bob to S1: NotLeader: try S2",
      "KvPrewrite retry to S2: both keys are locked",
      "Tso to PD: commit timestamp 4",
      "KvCommit ann, bob to S2: both new values are visible",
    ]
  `);
  expect(lastExplanation(program)).toMatchInlineSnapshot(
    `"One commit, four requests. The leader moved while your transaction was open. S1 answered NotLeader, so the client tried again at S2. Your program saw no error. It waited 58 ms longer."`,
  );
  expect(rows(await program.run('calls bob --errors'))).toHaveLength(6);
  expect(await program.run('calls joe')).toBe('None of the newest 3 calls matches.');
  expect(program.lab.world.transactions.list).toMatchObject([
    {
      name: 'p1',
      phase: 'committed',
      commitTs,
      keys: [{ end: 'committed' }, { end: 'committed' }],
    },
  ]);
});

test('a run saved in the middle of a commit does not blame the program', async () => {
  const program = await OutsideProgram.start();
  await program.ask('s1', prewriteOf(await program.tso(), { ann: '70' }));
  expect(lastExplanation(program)).toContain('the client has not sent the commit');
  expect(lastExplanation(program, true)).toContain('The recording ends before this commit does');
});

test('describes a put sent to a dead leader', async () => {
  const program = await OutsideProgram.start();
  const put = { type: 'raw-put', key: 'a', value: '1' } as const;
  await program.ask('s1', put);
  await program.run('kill s1');
  await program.ask('s1', put);
  await program.ask('s2', put);
  await program.run("wait until {leader('r1')}", 'wait 200ms');
  await program.ask(program.leader, put);
  expect(rows(await program.run('calls'))).toMatchInlineSnapshot(`
    [
      "put a = 1: written",
      "RawPut a to S1: written",
      "S1 was killed.",
      "put a = 1: written",
      "RawPut a to S1: unreachable",
      "RawPut retry to S2: NotLeader: try S1",
      "RawPut retry to S2: written",
      "S2 became the leader.",
    ]
  `);
  expect(lastExplanation(program)).toMatchInlineSnapshot(
    `"One put, three requests. S1 was killed at 2.110 s. It could not be reached, so the client tried two more times, last at S2. Electing S2 took 1.3 s of that time. Your program waited 1.5 s longer."`,
  );
});

test('a client that cannot reach a dead leader shows only its lookups, which count toward the call’s time', async () => {
  const program = await OutsideProgram.start();
  await program.lookUp('a');
  await program.ask('s1', { type: 'raw-get', key: 'a' });
  await program.run('kill s1');
  await program.lookUp('a');
  await program.lookUp('other');
  await program.lookUp('a');
  await program.run("wait until {leader('r1')}", 'wait 500ms');
  await program.lookUp('a');
  await program.ask(program.leader, { type: 'raw-get', key: 'a' });
  expect(rows(await program.run('calls --errors'))).toMatchInlineSnapshot(`
    [
      "S1 was killed.",
      "get a: not found",
      "GetRegion a to PD: Region 1, led by S1",
      "GetRegion retry to PD: Region 1, led by S1",
      "GetRegion retry to PD: Region 1, led by S2",
      "RawGet a to S2: not found",
      "S2 became the leader. The client had last asked another store.",
    ]
  `);
  expect(lastExplanation(program)).toMatchInlineSnapshot(
    `"One get, four requests. S1 was killed at 2.154 s. PD still named it as the leader, so the client kept asking until it found S2. Electing S2 took 1.2 s of that time. Your program waited 1.8 s longer."`,
  );
});

test('a read resolves the lock of a program that died', async () => {
  const program = await OutsideProgram.start();
  const lockTs = await program.tso();
  await program.ask('s1', prewriteOf(lockTs, { a: '1' }));
  await program.run('wait 4s');
  const now = await program.tso();
  await program.ask('s1', getAt('a', now));
  await program.ask('s1', {
    type: 'check-txn-status',
    primary: 'a',
    lockTs,
    callerStartTs: now,
    currentTs: now,
    rollbackIfNotExist: true,
    forceSyncCommit: false,
    resolvingPessimisticLock: false,
    verifyIsPrimary: true,
  });
  await program.ask('s1', getAt('a', now));
  expect(rows(await program.run('calls a'))).toMatchInlineSnapshot(`
    [
      "commit a = 1: not committed yet",
      "KvPrewrite a to S1: the key is locked",
      "get a: not found",
      "KvGet a to S1: KeyIsLocked: a",
      "KvCheckTxnStatus a to S1: expired, and rolled back",
      "KvGet retry to S1: not found",
    ]
  `);
  expect(program.lab.world.transactions.list).toMatchObject([
    { phase: 'rolled-back', met: [{ key: 'a', status: 'rolled-back' }] },
  ]);
});

test('the call list is bounded, but keeps an old call that had a problem', async () => {
  const program = await OutsideProgram.start();
  await program.ask('s2', { type: 'raw-get', key: 'refused' });
  await program.ask('s1', { type: 'raw-get', key: 'a' });
  const log = logOf(program.records);
  const pair = program.records
    .filter(({ event }) => event.type.startsWith('client/outside'))
    .slice(-2);
  for (let i = 0; i < 3 * CALLS_KEPT; i++)
    for (const record of pair) log.take({ ...record, at: 9e6 + i });
  expect(log.calls).toBe(3 * CALLS_KEPT + 2);
  expect(log.items.length).toBeLessThan(2 * CALLS_KEPT);
  expect(JSON.stringify(log.items[0])).toContain('refused');
});
