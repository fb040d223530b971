// Tests request options inside a transaction, and what a pessimistic transaction reports for a key that it has not
// locked.
import { expect, test } from 'vitest';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import { endedWords } from '../../projections/topics/clients/outcome-words.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

/** Starts a cluster in which S1 is the leader, and operations 2 to 4 have committed a = 1. */
async function startCluster() {
  const records: JournalRecord[] = [];
  const lab = await labOf(1, {}, (more) => void records.push(...more));
  await runAll(lab, [
    'config set schedule.leader-schedule-limit 0',
    'put raw 0',
    'wait 200ms',
    'set-timer r1 s1 1100ms s2 1900ms s3 1900ms',
    "wait until {leader('r1') == 's1' && quiet()}",
    'begin',
    'put a 1',
    'commit',
    'wait 1s',
  ]);
  const outcomeOf = (op: number): string => {
    const found = operation(lab.world, op);
    return found?.outcome ? endedWords(found.client, { ...found, outcome: found.outcome }) : '';
  };
  const served = (): string[] =>
    records.flatMap(({ id, event }) =>
      event.type === 'raftstore/read-served' ? [`${id.node} ${event.path}`] : [],
    );
  const run = (...lines: string[]) => runAll(lab, lines);
  return {
    lab,
    run,
    outcomeOf,
    served,
    records,
    violations: () => new InvariantMonitor().observe(records),
  };
}

test('get and scan use the requested read path, even for a key that was already read', async () => {
  const { run, outcomeOf, served } = await startCluster();
  const before = served().length;
  await run('config set client.lease-reads true');
  await run('begin', 'get a --store s3', 'get a --path read-index');
  await run('txn-scan a --path replica --store s2', 'wait 2s');
  expect(served().slice(before)).toEqual(['s3 replica', 's1 read-index', 's2 replica']);
  for (const op of [6, 7, 8]) expect(outcomeOf(op)).toContain('a = 1');
  await run('rollback', 'mutate client/options-in-transactions on', 'begin', 'get a --store s3');
  await run('wait 1s');
  expect(served().at(-1)).toMatch(/^s1/);
});

test('a follower read sees a commit that is still in the leader’s memory', async () => {
  const { run, outcomeOf, records, violations } = await startCluster();
  await run('begin 1pc', 'put a 2', 'wait 500ms', 'hold MsgAppend from s1', 'commit', 'wait 300ms');
  await run('c2: begin', 'c2: get a --store s3', 'wait 400ms');
  const rejected = records.find(({ event }) => event.type === 'txn/read-rejected');
  expect(rejected?.id.node).toBe('s3');
  await run('release all', 'wait until {op(9).ended}');
  expect(outcomeOf(9)).toContain('a = 2');
  expect(violations()).toEqual([]);
});

test('a commit after a follower read gets a later timestamp than the read', async () => {
  const { run, outcomeOf, violations } = await startCluster();
  await run('begin 1pc', 'put a 2', 'hold kv-prewrite from c1', 'commit', 'wait 500ms');
  await run('c2: begin', 'c2: get a --store s3', 'wait until {op(9).ended}', 'release all');
  await run('wait until {op(7).ended}', 'c2: get a --store s2', 'wait until {op(10).ended}');
  for (const op of [9, 10]) expect(outcomeOf(op)).toContain('a = 1');
  expect(violations()).toEqual([]);
});

test('an option that cannot be honored is rejected', async () => {
  const { lab, run, outcomeOf } = await startCluster();
  for (const line of [
    'read a --path lease --store s3',
    'lock a --path lease',
    'lock a --nowait --wait 1s',
  ])
    expect(await lab.run(line)).toMatchObject({ ok: false });
  await run('begin', 'lock a --if-exists', 'wait 1s');
  expect(outcomeOf(6)).toContain('only a pessimistic transaction');
});

test('an unlocked write in a pessimistic transaction gets a warning, and the violation names the lock', async () => {
  const { run, outcomeOf, violations } = await startCluster();
  await run('begin pessimistic', 'lock b', 'put b 1', 'put a 2', 'wait 1s');
  expect(outcomeOf(7)).not.toContain('not locked');
  expect(outcomeOf(8)).toContain('a is not locked');
  await run('c2: begin', 'c2: put a 3', 'c2: commit', 'wait 1s', 'commit', 'wait 1s');
  expect(violations()).toMatchObject([{ judge: 'inv:M8', facts: { key: 'a', missingLock: true } }]);
});

test('a flag that would be ignored or parsed as a key is rejected with its position', async () => {
  const { lab, run } = await startCluster();
  for (const [line, word] of [
    ['split r1 --txn', 'r1'],
    ['split --txn', ''],
    ['operator add split-region r1 --keys m --policy scan', 'scan'],
    ['operator add split-region r1 --policy approximate --keys m', 'approximate'],
    ['operator add split-region r1 --txn', ''],
    ['config placement-rules set all voter=3 --txn', 'voter=3'],
    ['split-at-leader r1 --space txn', 'txn'],
    ['split-at-leader r1 m --txn', '--txn'],
    ['get a --path lease --store s2', 's2'],
    ['scan a --path read-index --store s2', 's2'],
    ['scan a --backward', '--backward'],
    ['lock a --no-wait', '--no-wait'],
    ['lock a --wait 1s --wait 2s', '--wait'],
    ['read a --nowait', '--nowait'],
    ['locks --all', '--all'],
    ['history --txn', '--txn'],
    ['region keys a --hex', '--hex'],
  ] as const) {
    const answer = await lab.run(line);
    expect.soft(answer.ok || line.slice(answer.from ?? 0, answer.to ?? 0), line).toBe(word);
  }
  await run(
    'put --a --b',
    'put --raw --txn',
    'get --txn',
    'get --a',
    "scan a '--z'",
    'region key --txn a',
    'split --txn m',
  );
});

test('a read that falls back to another path reports who served it and why', async () => {
  const { run, outcomeOf } = await startCluster();
  await run('config set schedule.region-schedule-limit 0', 'join s4', 'wait 1s');
  await run('get b --store s4', 'get b --store s3', 'get b --store s1', 'wait 1s');
  expect(outcomeOf(5)).toContain('S1 served this read, because S4 has no replica of Region 1');
  for (const op of [6, 7]) expect(outcomeOf(op)).not.toContain('served');
  await run('kill s2', 'begin', 'scan a --store s2', 'wait until {op(9).ended}');
  expect(outcomeOf(9)).toContain(
    'S1 served this read, because the replica on S2 was not available',
  );
  await run('rollback', 'wait 1s', 'skew s1 950ms', 'get b --path lease', 'wait 1s');
  expect(outcomeOf(11)).toContain('S1 used a read index, because it could not use its lease');
});

test('a lock that the leader resolves does not count as a read at the leader', async () => {
  const { run, outcomeOf } = await startCluster();
  await run('kill c1 at before-primary-commit', 'begin', 'put a 2', 'commit', 'wait 1s');
  await run('c2: begin', 'c2: get a --store s3', 'wait until {op(9).ended}');
  expect(outcomeOf(9)).toBe('c2 read a = 1');
});

test('an optimistic transaction reports that it does not wait for locks', async () => {
  const { run, outcomeOf } = await startCluster();
  await run('begin', 'lock a --nowait', 'rollback', 'begin pessimistic', 'lock b --nowait');
  await run('wait 1s');
  expect(outcomeOf(6)).toContain('--nowait has no effect');
  expect(outcomeOf(9)).toBe('c1 locked b');
});
