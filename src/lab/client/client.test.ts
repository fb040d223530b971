// Runs the samples from TiKV's documentation step by step: get, put and delete, scans, compare-and-swap, transactions,
// locks and snapshots. It also checks every error and its advice.
import { beforeEach, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';
import type { Answer, ErrorType } from './answer.ts';
import { clientOf } from './send-request.ts';
import type { Client } from './client.ts';

let lab: ClusterLab;
let client: Client;

beforeEach(async () => {
  lab = await startInMemory({ seed: 3 });
  client = clientOf(lab);
  await lab.until("leader('r1')");
});

async function got<T>(answer: Promise<Answer<T>>): Promise<T> {
  const given = await answer;
  if (!given.ok) throw new Error(given.error.message);
  return given.value;
}

async function errorOf(answer: Promise<Answer<unknown>>): Promise<ErrorType | null> {
  const given = await answer;
  return given.ok ? null : given.error.type;
}

test('RawKV: put, get, delete', async () => {
  await got(client.raw.put('Hello', 'RawKV'));
  expect(await got(client.raw.get('Hello'))).toBe('RawKV');
  await got(client.raw.delete('Hello'));
  expect(await got(client.raw.get('Hello'))).toBeNull();
});

test('RawKV: scan with a limit, then page by page', async () => {
  const { raw } = client;
  const keys = [1, 2, 3].flatMap((i) => [1, 2, 3].map((j) => `p${i}${j}`));
  await got(raw.batchPut(keys.map((key) => [key, key.replace('p', 'v')])));
  expect(await got(raw.scan('p12', 'p22', 1000))).toEqual([
    ['p12', 'v12'],
    ['p13', 'v13'],
    ['p21', 'v21'],
  ]);
  const found: string[] = [];
  for (let from = 'p'; ;) {
    const page = await got(raw.scan(from, '', 4));
    found.push(...page.map(([key]) => key));
    if (page.length < 4) break;
    // Continue from the smallest key after the last one returned.
    from = `${page.at(-1)?.[0]}\0`;
  }
  expect(found).toEqual(keys);
  await got(raw.batchDelete(keys.slice(1)));
  expect(await got(raw.batchGet(keys))).toEqual([['p11', 'v11']]);
});

test('RawKV: compare and swap', async () => {
  const { raw } = client;
  expect(await got(raw.compareAndSwap('Hello', null, 'CAS'))).toMatchObject({ swapped: true });
  const swapped = await got(raw.compareAndSwap('Hello', 'CAS', 'NewValue'));
  expect(swapped).toEqual({ swapped: true, previous: 'CAS' });
  const late = await got(raw.compareAndSwap('Hello', 'CAS', 'other'));
  expect(late).toEqual({ swapped: false, previous: 'NewValue' });
  expect(await got(raw.get('Hello'))).toBe('NewValue');
});

test('TxnKV: set, get, scan, delete, each in a transaction of its own', async () => {
  const write = await got(client.begin());
  await got(write.set('key1', 'value1'));
  await got(write.set('key2', 'value2'));
  const { commitTs } = await got(write.commit());
  const read = await got(client.begin());
  expect(await got(read.get('key1'))).toBe('value1');
  expect(await got(read.scan('key', '', 10))).toEqual([
    ['key1', 'value1'],
    ['key2', 'value2'],
  ]);
  const remove = await got(client.begin({ onePc: true }));
  await got(remove.delete('key1'));
  await got(remove.delete('key2'));
  expect(await got(remove.commit())).toMatchObject({ path: '1pc' });
  // The transaction keeps seeing the data as of its start time. A snapshot does the same without a transaction.
  expect(await got(read.batchGet(['key1', 'key3']))).toEqual([['key1', 'value1']]);
  await got(read.rollback());
  const then = client.snapshot(must(commitTs, 'it wrote something'));
  expect(await got(then.get('key2'))).toBe('value2');
  expect(await got(then.scan('key', '', 1))).toEqual([['key1', 'value1']]);
  const now = client.snapshot(await got(client.currentTimestamp()));
  expect(await got(now.batchGet(['key1', 'key2']))).toEqual([]);
});

test('read committed sees later commits, and is always pessimistic', async () => {
  const reader = await got(client.begin({ readCommitted: true }));
  expect(await got(reader.get('fresh'))).toBeNull();
  const writer = await got(client.begin());
  await got(writer.set('fresh', '1'));
  await got(writer.commit());
  expect(await got(reader.get('fresh'))).toBe('1');
  await got(reader.rollback());
  expect(await errorOf(client.begin({ readCommitted: true, pessimistic: false }))).toBe('misuse');
});

test('TxnKV: pessimistic transactions lock before they write', async () => {
  const first = await got(client.begin({ pessimistic: true }));
  await got(first.lockKeys(['k1']));
  await got(first.lockKeys(['k2']));
  const second = await got(client.begin({ pessimistic: true }));
  expect(await errorOf(second.lockKeys(['k2'], { wait: 0 }))).toBe('locked');
  expect(await errorOf(second.lockKeys(['k2'], { wait: 200 }))).toBe('locked');
  await got(first.set('k1', 'one'));
  await got(first.commit());
  expect(await got(second.lockKeys(['k1', 'k2']))).toEqual([
    ['k1', 'one'],
    ['k2', null],
  ]);
  await got(second.set('k2', 'two'));
  await got(second.commit());
});

test('TxnKV: without `wait`, lockKeys waits for the lock’s holder', async () => {
  const holder = await got(client.begin({ pessimistic: true }));
  const waiter = await got(client.begin({ pessimistic: true }));
  await got(holder.lockKeys(['held']));
  await got(holder.set('held', 'new'));

  // Delay the commit with a few reads, so that the waiter's request reaches the lock first.
  const commitLater = async () => {
    for (const key of ['k1', 'k2', 'k3']) await got(holder.get(key));
    await got(holder.commit());
  };
  const [locked] = await Promise.all([got(waiter.lockKeys(['held'])), commitLater()]);
  expect(locked).toEqual([['held', 'new']]);
  await got(waiter.rollback());
});

test('TxnKV: an async commit, and a conflict that begins again', async () => {
  const add = async (txn: Awaited<ReturnType<typeof begin>>) => {
    const count = Number((await got(txn.get('count'))) ?? 0);
    await got(txn.set('count', `${count + 1}`));
  };
  const begin = async () => got(client.begin({ asyncCommit: true }));
  const one = await begin();
  const two = await begin();
  await add(one);
  await add(two);
  expect(await got(one.commit())).toMatchObject({ path: 'async' });
  const lost = await two.commit();
  expect(lost).toMatchObject({
    ok: false,
    error: { type: 'conflict', remedy: 'Begin a new transaction and do everything again.' },
  });
  const again = await begin();
  await add(again);
  await got(again.commit());
  const then = await begin();
  expect(await got(then.get('count'))).toBe('2');
});

test('every other error says what it is', async () => {
  const txn = await got(client.begin());
  await got(txn.set('a', '1'));
  await got(txn.commit());
  expect(await errorOf(txn.get('a'))).toBe('misuse');
  const insert = await got(client.begin());
  await got(insert.insert('a', '2'));
  expect(await errorOf(insert.commit())).toBe('exists');
  expect(await errorOf(client.snapshot(2 ** 50).get('a'))).toBe('no-snapshot');

  const dying = await got(client.begin());
  await lab.run('kill c1');
  expect(await errorOf(dying.get('a'))).toBe('misuse');
  // Another client joins and takes over from the dead one.
  expect(await got(client.raw.get('a'))).toBeNull();
  await lab.run('kill c2 at before-answer');
  const unheard = await got(client.begin());
  await got(unheard.set('a', '3'));
  expect(await errorOf(unheard.commit())).toBe('client-died');

  for (let i = 0; i < 2; i++) await got(client.begin());
  expect(await client.begin()).toMatchObject({
    ok: false,
    error: {
      type: 'misuse',
      message: expect.stringContaining('at most 4 clients'),
      remedy: 'Change the program: the message says why.',
    },
  });
});

test('a write whose answer is lost may have happened; without a cluster it has not', async () => {
  await got(client.raw.put('a', '1'));
  await lab.run('partition s1,s2,s3|c1 --oneway');
  expect(await errorOf(client.raw.put('a', '2'))).toBe('undetermined');
  await lab.run('isolate c1');
  expect(await errorOf(client.raw.put('a', '3'))).toBe('unavailable');
});

test('an option that a method does not have is refused, and nothing is sent', async () => {
  const txn = await got(client.begin({ pessimistic: true }));
  const given = lab.conductor.commands.length;
  const calls: readonly (readonly [object, string, ...unknown[]])[] = [
    [client, 'begin', { pesimistic: true }],
    [client, 'begin', { type: 'rollback' }],
    [client, 'begin', 'pessimistic'],
    [txn, 'lockKeys', ['a'], { nowait: true }],
    [txn, 'lockKeys', ['a'], 0],
    [txn, 'lockKeys', ['a'], { onlyIfExists: 'no' }],
    [txn, 'get', 'a', { store: 's2' }],
    [txn, 'commit', { onePc: true }],
    [client.raw, 'put', 'a', '1', { ttl: 5 }],
    [client.raw, 'scan', 'a', 'z', 5, { reverse: true }],
    [client.snapshot(txn.startTs), 'get', 'a', { store: 's2' }],
  ];
  for (const [on, method, ...args] of calls)
    expect.soft(await Reflect.apply(Reflect.get(on, method), on, args), method).toMatchObject({
      error: { type: 'misuse', message: expect.stringContaining(method) },
    });
  expect(lab.conductor.commands).toHaveLength(given);
  await got(txn.commit());
});

test('an argument of the wrong type is refused instead of thrown, and nothing is sent', async () => {
  const txn = await got(client.begin({ pessimistic: true }));
  const given = lab.conductor.commands.length;
  const calls: readonly (readonly [object, string, ...unknown[]])[] = [
    [client.raw, 'put', 'n', 5],
    [client.raw, 'put', 'n'],
    [client.raw, 'get', null],
    [client.raw, 'delete', new Uint8Array([1])],
    [client.raw, 'scan', 'a', 'z'],
    [client.raw, 'compareAndSwap', 'a', undefined, '1'],
    [
      client.raw,
      'batchPut',
      [
        ['a', '1'],
        ['b', 2],
      ],
    ],
    [client.raw, 'batchPut', { a: '1' }],
    [client.raw, 'batchGet', 'ab'],
    [client.raw, 'batchDelete', ['a', 1]],
    [txn, 'set', 'a', { b: 1 }],
    [txn, 'insert', 1, '1'],
    [txn, 'lockKeys', 'a'],
    [client.snapshot(txn.startTs), 'scan', 1, 2, 3],
  ];
  for (const [on, method, ...args] of calls)
    expect.soft(await Reflect.apply(Reflect.get(on, method), on, args), method).toMatchObject({
      error: {
        type: 'misuse',
        message: expect.stringMatching(`^The argument .* of ${method} must be`),
      },
    });
  expect(lab.conductor.commands).toHaveLength(given);
  for (const at of ['soon', null, undefined, 1n])
    for (const read of ['get', 'scan'] as const)
      expect(await errorOf(client.snapshot(at as never)[read]('a', 'z', 5))).toBe('misuse');
});

test('an option that is false is as good as none', async () => {
  const txn = await got(client.begin({ pessimistic: false, asyncCommit: false, onePc: false }));
  await got(txn.set('a', '1'));
  expect(await got(txn.commit())).toMatchObject({ path: '2pc' });
});

test('a reverse scan, a scan of keys and a deleted range include their start but not their end', async () => {
  await got(client.raw.batchPut(['a', 'b', 'c', 'd'].map((key) => [key, `${key}1`])));
  expect(await got(client.raw.reverseScan('a', 'd', 1))).toEqual([['c', 'c1']]);
  expect(await got(client.raw.scanKeys('b', 'd', 9))).toEqual(['b', 'c']);

  await got(client.raw.deleteRange('b', 'd'));
  expect(await got(client.raw.scanKeys('', '', 9))).toEqual(['a', 'd']);
});
