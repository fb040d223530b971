// Tests the invariant checkers on requests from external programs. They must stay silent under faults, and fire when a
// safety rule is off.

// @ci
import { expect, test } from 'vitest';
import { englishOf } from '../../base/phrase.ts';
import {
  getAt,
  OutsideProgram,
  prewriteOf,
} from '../../testing/harness/drivers/outside-program.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import type { RawRequest, RawResponse } from '../../tikv/raftstore/message.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import type { JournalRecord } from '../record.ts';
import { operationHistoryOf } from './operation-history.ts';
import { InvariantMonitor } from './invariant-monitor.ts';
import { checkLinearizable } from './linearizable.ts';
import {
  checkAnswer,
  exemptLoss,
  newRegisters,
  noteCall,
  REGISTERS_MAX,
} from './wire-registers.ts';

const violations = ({ records }: OutsideProgram) => new InvariantMonitor().observe(records);

const put = (key: string, value: string): RawRequest => ({ type: 'raw-put', key, value });
const get = (key: string): RawRequest => ({ type: 'raw-get', key });

/** Simulates calls and responses on the wire, without a cluster. */
function wire() {
  const registers = newRegisters();
  let n = 0;
  const record = (node: string) => ({ n: ++n, id: { node, n } }) as JournalRecord;
  const call = (request: RawRequest) => {
    const id = n;
    noteCall(registers, record('c2'), { id, request } as Parameters<typeof noteCall>[2]);
    return (fields: object = {}) => {
      const result = {
        ok: true,
        response: { type: request.type, ...fields } as RawResponse,
      } as const;
      return checkAnswer(registers, record('s1'), {
        type: 'kv-response',
        id,
        regionId: 1,
        to: 'c2',
        result,
      });
    };
  };
  return { registers, call };
}

test('a recovery excuses only the keys of the range that lost something', () => {
  const { registers, call } = wire();
  for (const key of ['a', 'z']) call(put(key, '1'))();
  const epoch = { version: 1, confVer: 1 };
  const region = { id: 1, startKey: '', endKey: boundOf('raw', 'm'), epoch, peers: [] };
  exemptLoss(registers, { region, since: 0, until: 4, kept: null, isExact: true });
  expect(call(get('a'))({ value: null })).toBeNull();
  expect(call(get('z'))({ value: null })).not.toBeNull();
});

test('a read may return a concurrent write, but never an older value after that', () => {
  const { call } = wire();
  call(put('a', '1'))();
  call(put('a', '2'));
  const early = call(get('a'));
  expect(call(get('a'))({ value: '2' })).toBeNull();
  expect(early({ value: '1' })).toBeNull();
  const stale = call(get('a'))({ value: '1' });
  expect(stale && englishOf(stale.says)).toMatch(/S1 told c2 that a was 1/);
});

test('a key that a range delete has emptied is still checked after further ones', () => {
  const { call } = wire();
  const clear = () => call({ type: 'raw-delete-range', startKey: '', endKey: '' });
  for (const key of ['a', 'b', 'c']) call(put(key, '1'))();
  clear()();
  const endSecond = clear();
  call(put('b', '2'))();
  endSecond();
  call(put('c', '2'))();
  expect(call(get('a'))({ value: '1' })).not.toBeNull();
  expect(call(get('b'))({ value: null })).toBeNull();
  expect(call(get('c'))({ value: null })).not.toBeNull();
  clear()();
  expect(call(get('c'))({ value: '2' })).not.toBeNull();
});

test('only one compare-and-swap can replace a value', () => {
  const { call } = wire();
  call(put('a', '1'))();
  const swap = (value: string) => call({ type: 'raw-cas', key: 'a', previous: '1', value });
  const first = swap('2');
  const second = swap('3');
  expect(first({ succeeded: true, previous: '1' })).toBeNull();
  expect(second({ succeeded: true, previous: '1' })).not.toBeNull();
});

test('memory is bounded, and a forgotten write raises no alarm', () => {
  const { registers, call } = wire();
  call(put('lost', 'late'));
  for (let i = 0; i < REGISTERS_MAX + 10; i++) call(put(`k${i}`, 'v'))();
  for (let i = 0; i < 1000; i++) call(put('k5000', `${i}`))();
  expect(registers.keys.size).toBeLessThanOrEqual(REGISTERS_MAX);
  expect(registers.keys.get('k5000')?.writes.length).toBeLessThan(40);
  call(put('lost', 'new'))();
  expect(call(get('lost'))({ value: 'late' })).toBeNull();
});

// Set `LOOM_SEEDS=100` for a longer run.
test.each(Array.from({ length: Number(process.env['LOOM_SEEDS'] ?? 1) }, (_, i) => i + 1))(
  'raw requests beside Loom’s own client raise no alarm under faults, seed %i',
  async (seed) => {
    const program = await OutsideProgram.start({}, seed);
    let state = seed;
    const below = (bound: number) => (state = (state * 48_271) % 2_147_483_647) % bound;
    const faults = ['kill L', 'restart L', 'isolate L', 'heal', 'pause L', 'resume L'];
    let victim = 's1';
    for (let i = 0; i < 300; i++) {
      const key = `k${below(3)}`;
      const value = `${below(6)}`;
      const requests: RawRequest[] = [
        put(key, value),
        put(key, `${i}`),
        get(key),
        get(key),
        get(key),
        { type: 'raw-cas', key, previous: `${below(6)}`, value },
        {
          type: 'raw-batch-put',
          pairs: [
            ['k0', value],
            [key, `b${i}`],
          ],
        },
        { type: 'raw-batch-get', keys: ['k1', key] },
        { type: 'raw-scan', startKey: '', endKey: '', limit: 2 },
        { type: 'raw-delete-range', startKey: 'k1', endKey: 'k2' },
      ];
      await program.send(below(8) === 0 ? victim : program.leader, requests[below(10)] ?? get(key));
      if (i % 20 === 7) await program.run(below(2) === 0 ? `put ${key} own${i} &` : `get ${key} &`);
      if (i % 100 === 20) victim = program.leader;
      if (i % 50 === 20) await program.run(faults[(i - 20) / 50]?.replace('L', victim) ?? '');
      await program.lab.pass(below(120_000));
    }
    const operationHistory = operationHistoryOf(program.records);
    expect(operationHistory.filter(({ status }) => status === 'ok').length).toBeGreaterThan(100);
    expect(violations(program)).toEqual([]);
    expect(checkLinearizable(operationHistory).verdict).toBe('linearizable');
  },
);

test.each([
  [[], []],
  [['raftstore/lease-valid'], ['inv:R15']],
])('a program reads from a replaced leader, with %j switched off', async (broken, found) => {
  const program = await OutsideProgram.start({
    broken,
    settings: { 'raftstore.check-quorum': false },
  });
  await program.ask('s1', put('a', 'old'));
  await program.run(
    'partition s1,c2|s2,s3,c1,pd1',
    "wait until {leader('r1') && leader('r1') != 's1'}",
  );
  await program.run('put a new', 'wait 3s');
  await program.ask('s1', get('a'), 'lease');
  const ofAnswers = violations(program).filter(({ text }) =>
    text.includes('told c2 that a was old'),
  );
  expect(ofAnswers.map(({ judge }) => judge)).toEqual(found);
  const { verdict } = checkLinearizable(operationHistoryOf(program.records));
  expect(verdict).toBe(found.length === 0 ? 'linearizable' : 'violated');
});

test.each([
  [[], []],
  [['txn/write-conflict'], ['no-lost-update']],
  [['mvcc/lock-blocks-read'], ['commit-after-reads']],
])('transactions of a program, with %j switched off', async (broken, found) => {
  const program = await OutsideProgram.start({ broken });
  const first = await program.tso();
  const second = await program.tso();
  await program.ask('s1', prewriteOf(first, { a: '1' }));
  const commitTs = await program.tso();
  await program.ask('s1', getAt('a', await program.tso()));
  await program.ask('s1', { type: 'commit', keys: ['a'], startTs: first, commitTs });
  await program.ask('s1', prewriteOf(second, { a: '2' }));
  await program.ask('s1', {
    type: 'commit',
    keys: ['a'],
    startTs: second,
    commitTs: await program.tso(),
  });
  expect(violations(program).map(({ name }) => name)).toEqual(found);
});

test('a timestamp from before an acknowledged commit is noticed, but a made-up commit timestamp is not', async () => {
  const program = await OutsideProgram.start();
  const commit = async (key: string, ahead: number) => {
    const startTs = await program.tso();
    await program.ask('s1', prewriteOf(startTs, { [key]: '1' }));
    const commitTs = (await program.tso()) + ahead;
    await program.ask('s1', { type: 'commit', keys: [key], startTs, commitTs });
  };
  await commit('a', 0);
  await commit('b', 2 ** 40);
  const last = await program.tso();
  expect(violations(program)).toEqual([]);
  const forged = JSON.stringify(program.records).replaceAll(`"timestamp":${last}`, '"timestamp":1');
  const found = new InvariantMonitor().observe(JSON.parse(forged) as JournalRecord[]);
  expect(found.map(({ name }) => name)).toContain('sees-acknowledged');
});

test('a read at a timestamp that PD has not issued yet need not be repeatable', async () => {
  const program = await OutsideProgram.start();
  const ahead = composeTs(program.lab.conductor.now / 1000 + 5000, 0);
  await program.ask('s1', getAt('a', ahead));
  const startTs = await program.tso();
  await program.ask('s1', prewriteOf(startTs, { a: '1' }));
  const commitTs = await program.tso();
  await program.ask('s1', { type: 'commit', keys: ['a'], startTs, commitTs });
  expect(commitTs).toBeLessThan(ahead);
  await program.run('begin 1pc', 'put b 1', 'commit', 'begin');
  expect(violations(program)).toEqual([]);
});
