// Tests UnsafeDestroyRange and RawChecksum: what the stores do, and how the invariant checkers and the views handle it.

// @ci
import { expect, test } from 'vitest';
import { txnAnswerIn } from '../../projections/topics/programs/wire.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import {
  getAt,
  OutsideProgram,
  prewriteOf,
} from '../../testing/harness/drivers/outside-program.ts';

const STORES = ['s1', 's2', 's3'];
const DESTROY = { type: 'unsafe-destroy-range', startKey: 'b', endKey: 'd' } as const;

async function commit(program: OutsideProgram, pairs: Record<string, string>): Promise<void> {
  const startTs = await program.tso();
  await program.ask(program.leader, prewriteOf(startTs, pairs));
  const commitTs = await program.tso();
  await program.ask(program.leader, {
    type: 'commit',
    keys: Object.keys(pairs),
    startTs,
    commitTs,
  });
  await program.run('wait 500ms');
}

const read = async (program: OutsideProgram, key: string): Promise<unknown> =>
  txnAnswerIn(await program.ask(program.leader, getAt(key, await program.tso())));

const violationsIn = (records: readonly JournalRecord[]): string[] =>
  new InvariantMonitor().observe(records).map(({ judge }) => judge);

const keysShown = ({ lab }: OutsideProgram): string[] =>
  STORES.map((store) =>
    (lab.world.transactions.versions[store] ?? [])
      .map(({ key }) => key)
      .toSorted()
      .join(''),
  );

test('each store permanently destroys its own copy of the range, including locks', async () => {
  const program = await OutsideProgram.start({ accounts: ['a', 'b'] });
  await commit(program, { a: '1', b: '2', d: '4' });
  const startTs = await program.tso();
  await program.ask('s1', prewriteOf(startTs, { c: 'long'.repeat(100) }));
  await program.run('wait 500ms');
  await program.ask('s2', DESTROY);
  expect(keysShown(program)).toEqual(['abcd', 'ad', 'abcd']);
  expect(await read(program, 'b')).toMatchObject({ value: '2' });
  await commit(program, { d: '5' });

  for (const store of ['s1', 's3']) {
    await program.ask(store, DESTROY);
    await program.run(`kill ${store}`);
  }
  await program.run('restart s1', 'restart s3', 'wait 8s');
  expect(keysShown(program)).toEqual(['ad', 'ad', 'ad']);
  for (const [key, value] of Object.entries({ a: '1', b: null, c: null, d: '5' }))
    expect(await read(program, key), key).toMatchObject({ value });
  await commit(program, { b: '70', c: '3' });
  expect(await read(program, 'b')).toMatchObject({ value: '70' });
  expect(violationsIn(program.records)).toEqual([]);
});

test.each([
  ['stuck', 'abd'],
  ['lying', 'abd'],
  ['ok', 'ad'],
])('after a power loss on a disk that is %s, the views show the keys %s', async (disk, keys) => {
  const program = await OutsideProgram.start({ stores: 1 });
  await commit(program, { a: '1', b: '2', d: '4' });
  await program.run('wait 1s');
  if (disk !== 'ok') await program.run(`disk s1 ${disk}`);
  await program.send('s1', DESTROY);
  await program.run('wait 200ms');
  expect(keysShown(program)[0]).toBe('ad');
  await program.run('kill s1');
  if (disk !== 'ok') await program.run('disk s1 ok');
  await program.run('restart s1', 'wait 8s');
  expect(await read(program, 'b')).toMatchObject({ value: keys.includes('b') ? '2' : null });
  expect(keysShown(program)[0]).toBe(keys);
  expect(violationsIn(program.records)).toEqual([]);
});

test('the requests to all stores count as one call, and the stores report the freed space', async () => {
  const program = await OutsideProgram.start();
  await commit(program, { b: 'v'.repeat(300) });
  for (const store of STORES) await program.ask(store, DESTROY);
  await program.run('wait 5s');
  const calls = await program.run('calls');
  expect(calls).toContain('unsafe-destroy-range from b: answered by 3 stores');
  expect(calls).toContain('UnsafeDestroyRange from b to S2: deleted');
  expect(Object.values(program.lab.world.pd.stats).map(({ usedBytes }) => usedBytes)).toEqual([
    0, 0, 0,
  ]);
});

test('replicas far from a destroyed range must still agree', async () => {
  const program = await OutsideProgram.start();
  await program.run('split-at-leader r1 f m', 'wait 3s');
  await program.ask('s2', DESTROY);
  const before = program.records.length;
  await program.run('put a 1', 'wait 2s');
  const damaged = program.records.map((record, n) =>
    n >= before && record.id.node === 's2' && record.event.type === 'raftstore/applied'
      ? { ...record, event: { ...record.event, state: 7 } }
      : record,
  );
  expect([violationsIn(program.records), violationsIn(damaged)]).toEqual([[], ['inv:S8']]);
});

test('a checksum covers the pairs in its range, and no deleted ones', async () => {
  const program = await OutsideProgram.start();
  const pairs = Object.entries({ 0: 'before', 1234: '56789', 15: 'deleted', 2: 'after' });
  await program.ask('s1', { type: 'raw-batch-put', pairs });
  await program.ask('s1', { type: 'raw-delete', key: '15' });
  await program.ask('s1', { type: 'raw-checksum', startKey: '1', endKey: '2' });
  // This is the standard CRC-64/XZ check value, the checksum of "123456789".
  expect(await program.run('calls')).toContain('checksum from 1: 1 key, checksum 995dc9bbdf1939fa');
  expect(violationsIn(program.records)).toEqual([]);
});
