// Tests that `why` and client errors name a recovery, a hung disk or a gap in PD's routes when that is the cause.
// @ci
import { expect, test } from 'vitest';
import { listRecord, newEventList } from '../events/event-list.ts';
import { foldRecord } from '../../fold/fold.ts';
import { newWorld } from '../../state/world.ts';
import { lineText } from '../../topics/wording/line.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';

const SETTINGS = {
  'schedule.leader-schedule-limit': 0,
  'schedule.region-schedule-limit': 0,
  'replication.max-replicas': 3,
};
const RECOVER = 'unsafe remove-failed-stores s1,s2';
const DISASTER = 'destroy s1; destroy s2; wait 4s';

/** Runs the lines on a cluster in which S1 leads the only Region, and every replica has ann = 1. */
async function labAfter(lines: string, stores = 3, edition?: number) {
  const cluster = { stores, clients: 2, settings: SETTINGS };
  const lab = await startInMemory({ cluster, ...(edition && { edition }) });
  const run = (more: string) => runAll(lab, more.split('; '));
  await run(`wait 200ms; set-timer s1 1s s2 2s s3 2s; wait 2s; put ann 1; wait 500ms; ${lines}`);
  const ask = async (line: string): Promise<string> => {
    const answer = await lab.run(line);
    if (!answer.ok || answer.kind !== 'text') throw new Error(JSON.stringify(answer));
    return answer.text.replaceAll('\u00a0', ' ');
  };
  const value = (expression: string) => {
    const found = lab.evaluate(expression);
    return found.ok ? found.value : found.reason;
  };
  return { lab, run, ask, value };
}

test.each([
  ['voter', 'wait 1ms'],
  ['learner', 'config set max-replicas 2; demote s3; wait 300ms'],
])('traces the election of a surviving %s back to the recovery', async (role, before) => {
  const { lab, run, ask, value } = await labAfter(`${before}; ${DISASTER}`);
  expect(value("region('r1').voters.includes('s3')")).toBe(role === 'voter');
  expect(/^S3 is a learner/m.test(await ask('why s3'))).toBe(role === 'learner');
  await run(`${RECOVER}; wait until {seen('raftstore/leader-forced')}`);
  expect(await ask('why s3')).toMatch(/^S3 .* an unsafe recovery made it lead without a majority/m);
  expect(await ask('why pd')).toContain('PD moves nothing until the unsafe recovery is over.');
  await run('wait 2s');
  const answer = await ask('why r1');
  expect(answer).toMatch(
    /it got 1 vote, its own, and needed 1 of 1[^]*forced leadership had ended[^]*You asked PD to give up S1 and S2/,
  );
  expect(answer).not.toMatch(/no longer a voter|heard from no leader/);

  const world = newWorld();
  const list = newEventList();
  for (const record of lab.events().records) {
    listRecord(list, world, record);
    foldRecord(world, record);
  }
  expect(list.lines.map(lineText)).toContain('S3 stepped down: its forced leadership is over');
});

test('an operation names the recovery that it waits for, and the disk that holds that up', async () => {
  const { run, ask, value } = await labAfter(
    `disk s3 stuck; ${DISASTER}; ${RECOVER} --timeout 5s; wait 2s; get ann; wait 1s`,
  );
  expect(await ask('why op 2')).toMatch(
    /unsafe recovery.* under way[^]*S3 had to wait for its own disk[^]*You blocked the disk of S3/,
  );
  await run('wait until {op(2).ended} within 60s');
  expect(value('op(2).reason')).toContain('the unsafe recovery did not finish');
  expect(await ask('why r1')).toMatch(/Unsafe recovery failed[^]*You blocked the disk of S3/);
});

test('a read names the recovery that lost the last write, until the key is written again', async () => {
  const { run, ask } = await labAfter(
    `isolate s3; put ann 2; wait 1s; ${DISASTER}; heal; wait 2s; ${RECOVER}; wait 3s; ${RECOVER}; wait 2s; get ann; wait 1s`,
  );
  expect(await ask('history ann')).toContain(
    'read ann = 1. An unsafe recovery lost the last write of ann.',
  );
  for (const line of ['why op 3', 'why key ann', 'why entry 8'])
    expect(await ask(line)).toContain('An unsafe recovery lost entry 8 of Region 1');
  await run('put ann 3; wait 1s; get ann; wait 1s');
  expect(await ask('why op 5')).not.toContain('lost');
});

test.each([
  ['pd-response', /^an unsafe recovery lost its lock on bob \(TxnLockNotFound\)$/],
  ['kv-commit', /^no answer came .*\. An unsafe recovery lost its lock on bob$/],
])('a lock that a recovery lost is named, with %s held back', async (kind, reason) => {
  const prewritten = `isolate s3; begin as T; put bob 5; wait 200ms; hold ${kind}; commit; wait 300ms`;
  const { ask, value } = await labAfter(
    `${prewritten}; ${DISASTER}; release all; heal; wait 2s; ${RECOVER}; wait until {op(4).ended}`,
  );
  expect(value('op(4).reason')).toMatch(reason);
  expect(await ask('why txn T')).toMatch(/An unsafe recovery lost entry 8 .* which locked bob/);
});

test('a lock that the client wrote again after the recovery is not called lost', async () => {
  const prewritten =
    'isolate s3; begin async as T; put bob 5; wait 200ms; hold txn-response; commit; wait 300ms';
  const { ask, value } = await labAfter(
    `${prewritten}; ${DISASTER}; heal; wait 2s; ${RECOVER}; wait 6s; release all; wait until {op(4).ended}`,
  );
  expect(value("count('client/txn-fell-back')")).toBe(1);
  expect(value('op(4).ok')).toBe(true);
  expect(await ask('why op 4')).not.toMatch(/lost its lock/);
});

test('traces a missing route to the split, and to the new Region’s missing leader', async () => {
  const { ask } = await labAfter(
    'hold MsgRequestPreVote; hold MsgTimeoutNow; split m; wait 1s; c2: put bob 1; wait 1s',
  );
  expect(await ask('why op 2')).toMatch(
    /PD knew no Region for the key[^]*Region 1 had split[^]*only a leader reports[^]*hold back MsgRequestPreVote/,
  );
});

const TWO_LEADERS = 'split m; wait 1s; transfer-leader r1 s2; wait 1s';

test('traces an outdated route to the merge that PD does not know of', async () => {
  const { ask } = await labAfter(
    `${TWO_LEADERS}; merge r1001 r1; wait until {seen('raftstore/merge-prepared')}; cut s2 pd; wait 1s; c2: get ann; wait 1s`,
  );
  expect(await ask('why op 2')).toMatch(
    /it had not heard of the merge[^]*You cut the link S2 to PD/,
  );
});

test.each([
  ['the split', 's1', 'disk s1 stuck; split m'],
  ['the membership change', 's1', 'disk s1 stuck; add-peer s4'],
  ['PrepareMerge', 's2', `${TWO_LEADERS}; disk s2 stuck; merge r1001 r1`],
  [
    'CommitMerge',
    's2',
    `${TWO_LEADERS}; merge r1001 r1; wait until {seen('raftstore/admin-proposed', e => e.command == 'commit-merge')}; disk s2 stuck`,
  ],
])('a write that waits for %s names the hung disk', async (change, store, lines) => {
  const key = change === 'CommitMerge' ? 'zed' : 'ann';
  const { ask } = await labAfter(`${lines}; wait 1s; put ${key} 2; wait 3s`, 4);
  const name = store.toUpperCase();
  const answer = await ask('why op 2');
  expect(answer).toContain(`The disk of ${name} hangs`);
  expect(answer).toMatch(
    new RegExp(`${name} could not finish ${change} .*\\n.*You blocked the disk of ${name}`),
  );
});

test('a snapshot that waits for a disk is named, and a hung disk that stops nothing is not', async () => {
  const { ask } = await labAfter(
    'disk s4 stuck; operator add add-learner r1 s4; wait 2s; put ann 2; wait 1s',
    4,
  );
  for (const line of ['why s4', 'why pd'])
    expect(await ask(line)).toMatch(/S4 could not install a snapshot.*\n.*blocked the disk of S4/);
  for (const line of ['why op 2', 'why r1']) expect(await ask(line)).not.toContain('disk of S4');
});

test('a destroyed store counts among a Region’s stores until its replica is removed', async () => {
  const replace = 'destroy s3; operator add transfer-peer r1 s3 s4; wait 3s';
  const stores = async (lines: string, edition?: number) =>
    (await labAfter(lines, 4, edition)).value("region('r1').stores");
  expect(await stores('destroy s3')).toEqual(['s1', 's2', 's3']);
  expect(await stores(replace)).toEqual(['s1', 's2', 's4']);
  expect(await stores(replace, 2)).toEqual(['s1', 's2', 's4']);
});
