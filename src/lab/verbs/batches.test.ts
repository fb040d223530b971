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

async function cluster() {
  const records: JournalRecord[] = [];
  const lab = await labOf(1, {}, (more) => void records.push(...more));
  await runAll(lab, ['put z 0', 'wait 3s', 'split c', 'wait 1s', 'split e', 'wait 2s']);
  const say = async (line: string, wait = '2s'): Promise<string> => {
    await runAll(lab, [line, `wait ${wait}`]);
    const ended = records.findLast(({ event }) => event.type === 'client/op-ended')?.event;
    return ended?.type === 'client/op-ended' ? endedWords('c1', { ...ended, unseen: [] }) : '';
  };
  const judged = () => [
    new InvariantMonitor().observe(records),
    checkLinearizable(operationHistoryOf(records)),
  ];
  return { lab, records, say, judged };
}

const FINE = [[], { verdict: 'linearizable' }];

test('each command works across Regions, and the projection follows', async () => {
  const { lab, records, say, judged } = await cluster();
  expect(await say('batch-put f 6 a 0 b 2 c 3 d 4 e 5 a 1')).toBe('c1 wrote 7 keys');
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
  expect(await say('batch-get f x a')).toBe('c1 read f = 6, a = 1');
  expect(await say('scan b e --reverse')).toBe('c1 scanned: d = 4, c = 3, b = 2');
  expect(await say("scan '' '' limit 4 --reverse --keys-only")).toBe('c1 scanned: z, f, e, d');
  expect(await say('scan d limit 2 --keys-only')).toBe('c1 scanned: d, e');
  expect(await say('batch-delete z a')).toBe('c1 deleted z and a');
  await runAll(lab, ['begin', 'put d 9', 'put x 8', 'commit', 'wait 2s']);
  expect(await say('delete-range d f')).toBe('c1 deleted all raw keys from d up to f');
  expect(await say("scan ''")).toBe('c1 scanned: b = 2, c = 3, f = 6');
  expect(['b', 'd', 'e'].map((key) => valueIn(lab.world, 'raw', key))).toEqual(['2', null, null]);
  expect(await say("delete-range '' e --txn")).toBe('c1 deleted all transactional keys up to e');
  await runAll(lab, ['kill s1', 'restart s1', 'wait 4s']);
  expect(await say('read d x')).toBe('c1 read x = 8');
  expect(['d', 'x'].map((key) => valueIn(lab.world, 'txn', key))).toEqual([null, '8']);
  await runAll(lab, ['begin']);
  for (const line of ['batch-put a 1', 'scan a --reverse', 'delete-range a b'])
    expect(await say(line, '500ms')).toContain('is open');
  expect(judged()).toEqual(FINE);
});

test('a batch that is written in part does not say that it failed', async () => {
  const { say, judged } = await cluster();
  await say('config set raftstore.raft-entry-max-size 1024');
  expect(await say(`batch-put a 1 f ${'x'.repeat(1020)}`)).toMatch(
    /^Outcome unknown: .* only a part was done/,
  );
  expect(await say('batch-get a f')).toBe('c1 read a = 1');
  expect(judged()).toEqual(FINE);
});

test('they are linearizable beside single writes, while Regions split and a store dies', async () => {
  const { lab, judged } = await cluster();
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
  expect(judged()).toEqual(FINE);
});
