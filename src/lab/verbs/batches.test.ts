// Tests batch commands, delete-range, and reverse and keys-only scans from the console, across Regions.
import { expect, test } from 'vitest';
import { between, newRng } from '../../base/rng.ts';
import { valueIn } from '../../projections/topics/clients/other-key-space.ts';
import { endedWords } from '../../projections/topics/clients/outcome-words.ts';
import { operationHistoryOf } from '../../sim/judges/operation-history.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { checkLinearizable } from '../../sim/judges/linearizable.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

async function startCluster() {
  const records: JournalRecord[] = [];
  const lab = await labOf(1, {}, (more) => void records.push(...more));
  await runAll(lab, ['put z 0', 'wait 3s', 'split c', 'wait 1s', 'split e', 'wait 2s']);
  const run = async (line: string, wait = '2s'): Promise<string> => {
    await runAll(lab, [line, `wait ${wait}`]);
    const ended = records.findLast(({ event }) => event.type === 'client/op-ended')?.event;
    return ended?.type === 'client/op-ended' ? endedWords('c1', { ...ended, unseen: [] }) : '';
  };
  const checkHistory = () => [
    new InvariantMonitor().observe(records),
    checkLinearizable(operationHistoryOf(records)),
  ];
  return { lab, records, run, checkHistory };
}

const NO_VIOLATIONS = [[], { verdict: 'linearizable' }];

test('each command works across Regions and updates the projected state', async () => {
  const { lab, records, run, checkHistory } = await startCluster();
  expect(await run('batch-put f 6 a 0 b 2 c 3 d 4 e 5 a 1')).toBe('c1 wrote 7 keys');
  const entries = records.flatMap(({ event }) =>
    event.type === 'raftstore/entries-taken' ? event.entries : [],
  );
  expect(entries.map(({ content }) => content)).toContainEqual({
    type: 'batch',
    writes: [
      ['c', '3'],
      ['d', '4'],
    ],
  });
  expect(await run('batch-get f x a')).toBe('c1 read f = 6, a = 1');
  expect(await run('scan b e --reverse')).toBe('c1 scanned: d = 4, c = 3, b = 2');
  expect(await run("scan '' '' limit 4 --reverse --keys-only")).toBe('c1 scanned: z, f, e, d');
  expect(await run('scan d limit 2 --keys-only')).toBe('c1 scanned: d, e');
  expect(await run('batch-delete z a')).toBe('c1 deleted z and a');
  await runAll(lab, ['begin', 'put d 9', 'put x 8', 'commit', 'wait 2s']);
  expect(await run('delete-range d f')).toBe('c1 deleted all raw keys from d up to f');
  expect(await run("scan ''")).toBe('c1 scanned: b = 2, c = 3, f = 6');
  expect(['b', 'd', 'e'].map((key) => valueIn(lab.world, 'raw', key))).toEqual(['2', null, null]);
  expect(await run("delete-range '' e --txn")).toBe('c1 deleted all transactional keys up to e');
  await runAll(lab, ['kill s1', 'restart s1', 'wait 4s']);
  expect(await run('read d x')).toBe('c1 read x = 8');
  expect(['d', 'x'].map((key) => valueIn(lab.world, 'txn', key))).toEqual([null, '8']);
  await runAll(lab, ['begin']);
  for (const line of ['batch-put a 1', 'scan a --reverse', 'delete-range a b'])
    expect(await run(line, '500ms')).toContain('is open');
  expect(checkHistory()).toEqual(NO_VIOLATIONS);
});

test('a partially written batch is not reported as failed', async () => {
  const { run, checkHistory } = await startCluster();
  await run('config set raftstore.raft-entry-max-size 1024');
  expect(await run(`batch-put a 1 f ${'x'.repeat(1020)}`)).toMatch(
    /^Outcome unknown: .* only a part was done/,
  );
  expect(await run('batch-get a f')).toBe('c1 read a = 1');
  expect(checkHistory()).toEqual(NO_VIOLATIONS);
});

test('batches and single writes stay linearizable while Regions split and a store dies', async () => {
  const { lab, checkHistory } = await startCluster();
  const rng = newRng(1, 'raw batches');
  const key = () => 'abcdef'[between(rng, 0, 5)];
  const faults = new Map([
    [15, 'split b'],
    [30, 'kill s1'],
    [50, 'restart s1'],
    [65, 'split f'],
  ]);
  for (let i = 0; i < 80; i++) {
    const lines = [
      `batch-put ${key()} ${i} ${key()} ${i}`,
      `batch-put ${key()} ${i} ${key()} ${i}`,
      `batch-delete ${key()} ${key()}`,
      `batch-get ${key()} ${key()}`,
      `delete-range ${key()} ''`,
      `cas ${key()} --absent ${i}`,
      `scan ${key()} limit 2 --reverse`,
    ];
    await lab.run(faults.get(i) ?? lines[between(rng, 0, 6)] ?? '');
    await lab.run(`wait ${between(rng, 1, 200)}ms`);
  }
  await runAll(lab, ['wait 5s', "scan ''", 'wait 2s']);
  expect(checkHistory()).toEqual(NO_VIOLATIONS);
});
