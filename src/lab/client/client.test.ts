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

async function unwrap<T>(answer: Promise<Answer<T>>): Promise<T> {
  const given = await answer;
  if (!given.ok) throw new Error(given.error.message);
  return given.value;
}

async function errorOf(answer: Promise<Answer<unknown>>): Promise<ErrorType | null> {
  const given = await answer;
  return given.ok ? null : given.error.type;
}

test('RawKV: put, get, delete', async () => {
  await unwrap(client.raw.put('Hello', 'RawKV'));
  expect(await unwrap(client.raw.get('Hello'))).toBe('RawKV');
  await unwrap(client.raw.delete('Hello'));
  expect(await unwrap(client.raw.get('Hello'))).toBeNull();
});

test('RawKV: scan with a limit, then page by page', async () => {
  const { raw } = client;
  const keys = [1, 2, 3].flatMap((i) => [1, 2, 3].map((j) => `p${i}${j}`));
  await unwrap(raw.batchPut(keys.map((key) => [key, key.replace('p', 'v')])));
  expect(await unwrap(raw.scan('p12', 'p22', 1000))).toEqual([
    ['p12', 'v12'],
    ['p13', 'v13'],
    ['p21', 'v21'],
  ]);
  const found: string[] = [];
  for (let from = 'p'; ;) {
    const page = await unwrap(raw.scan(from, '', 4));
    found.push(...page.map(([key]) => key));
    if (page.length < 4) break;
    // Continue from the smallest key after the last one returned.
    from = `${page.at(-1)?.[0]}\0`;
  }
  expect(found).toEqual(keys);
  await unwrap(raw.batchDelete(keys.slice(1)));
  expect(await unwrap(raw.batchGet(keys))).toEqual([['p11', 'v11']]);
});

test('RawKV: compare and swap', async () => {
  const { raw } = client;
  expect(await unwrap(raw.compareAndSwap('Hello', null, 'CAS'))).toMatchObject({ swapped: true });
  const swapped = await unwrap(raw.compareAndSwap('Hello', 'CAS', 'NewValue'));
  expect(swapped).toEqual({ swapped: true, previous: 'CAS' });
  const late = await unwrap(raw.compareAndSwap('Hello', 'CAS', 'other'));
  expect(late).toEqual({ swapped: false, previous: 'NewValue' });
  expect(await unwrap(raw.get('Hello'))).toBe('NewValue');
});

test('TxnKV: set, get, scan, delete, each in a transaction of its own', async () => {
  const write = await unwrap(client.begin());
  await unwrap(write.set('key1', 'value1'));
  await unwrap(write.set('key2', 'value2'));
  const { commitTs } = await unwrap(write.commit());
  const read = await unwrap(client.begin());
  expect(await unwrap(read.get('key1'))).toBe('value1');
  expect(await unwrap(read.scan('key', '', 10))).toEqual([
    ['key1', 'value1'],
    ['key2', 'value2'],
  ]);
  const remove = await unwrap(client.begin({ onePc: true }));
  await unwrap(remove.delete('key1'));
  await unwrap(remove.delete('key2'));
  expect(await unwrap(remove.commit())).toMatchObject({ path: '1pc' });
  // The transaction keeps seeing the data as of its start time. A snapshot does the same without a transaction.
  expect(await unwrap(read.batchGet(['key1', 'key3']))).toEqual([['key1', 'value1']]);
  await unwrap(read.rollback());
  const then = client.snapshot(must(commitTs, 'it wrote something'));
  expect(await unwrap(then.get('key2'))).toBe('value2');
  expect(await unwrap(then.scan('key', '', 1))).toEqual([['key1', 'value1']]);
  const now = client.snapshot(await unwrap(client.currentTimestamp()));
  expect(await unwrap(now.batchGet(['key1', 'key2']))).toEqual([]);
});

test('read committed sees later commits, and is always pessimistic', async () => {
  const reader = await unwrap(client.begin({ readCommitted: true }));
  expect(await unwrap(reader.get('fresh'))).toBeNull();
  const writer = await unwrap(client.begin());
  await unwrap(writer.set('fresh', '1'));
  await unwrap(writer.commit());
  expect(await unwrap(reader.get('fresh'))).toBe('1');
  await unwrap(reader.rollback());
  expect(await errorOf(client.begin({ readCommitted: true, pessimistic: false }))).toBe('misuse');
});

test('TxnKV: pessimistic transactions lock before they write', async () => {
  const first = await unwrap(client.begin({ pessimistic: true }));
  await unwrap(first.lockKeys(['k1']));
  await unwrap(first.lockKeys(['k2']));
  const second = await unwrap(client.begin({ pessimistic: true }));
  expect(await errorOf(second.lockKeys(['k2'], { wait: 0 }))).toBe('locked');
  expect(await errorOf(second.lockKeys(['k2'], { wait: 200 }))).toBe('locked');
  await unwrap(first.set('k1', 'one'));
  await unwrap(first.commit());
  expect(await unwrap(second.lockKeys(['k1', 'k2']))).toEqual([
    ['k1', 'one'],
    ['k2', null],
  ]);
  await unwrap(second.set('k2', 'two'));
  await unwrap(second.commit());
});

test('TxnKV: without `wait`, lockKeys waits for the lock’s holder', async () => {
  const holder = await unwrap(client.begin({ pessimistic: true }));
  const waiter = await unwrap(client.begin({ pessimistic: true }));
  await unwrap(holder.lockKeys(['held']));
  await unwrap(holder.set('held', 'new'));

  // Delay the commit with a few reads, so that the waiter's request reaches the lock first.
  const commitLater = async () => {
    for (const key of ['k1', 'k2', 'k3']) await unwrap(holder.get(key));
    await unwrap(holder.commit());
  };
  const [locked] = await Promise.all([unwrap(waiter.lockKeys(['held'])), commitLater()]);
  expect(locked).toEqual([['held', 'new']]);
  await unwrap(waiter.rollback());
});

test('TxnKV: an async commit, and a conflict that begins again', async () => {
  const add = async (txn: Awaited<ReturnType<typeof begin>>) => {
    const count = Number((await unwrap(txn.get('count'))) ?? 0);
    await unwrap(txn.set('count', `${count + 1}`));
  };
  const begin = async () => unwrap(client.begin({ asyncCommit: true }));
  const one = await begin();
  const two = await begin();
  await add(one);
  await add(two);
  expect(await unwrap(one.commit())).toMatchObject({ path: 'async' });
  const lost = await two.commit();
  expect(lost).toMatchObject({
    ok: false,
    error: { type: 'conflict', remedy: 'Begin a new transaction and do everything again.' },
  });
  const again = await begin();
  await add(again);
  await unwrap(again.commit());
  const then = await begin();
  expect(await unwrap(then.get('count'))).toBe('2');
});

test('other failures have the right error type', async () => {
  const txn = await unwrap(client.begin());
  await unwrap(txn.set('a', '1'));
  await unwrap(txn.commit());
  expect(await errorOf(txn.get('a'))).toBe('misuse');
  const insert = await unwrap(client.begin());
  await unwrap(insert.insert('a', '2'));
  expect(await errorOf(insert.commit())).toBe('exists');
  expect(await errorOf(client.snapshot(2 ** 50).get('a'))).toBe('no-snapshot');

  const dying = await unwrap(client.begin());
  await lab.run('kill c1');
  expect(await errorOf(dying.get('a'))).toBe('misuse');
  // Another client joins and takes over from the dead one.
  expect(await unwrap(client.raw.get('a'))).toBeNull();
  await lab.run('kill c2 at before-answer');
  const unheard = await unwrap(client.begin());
  await unwrap(unheard.set('a', '3'));
  expect(await errorOf(unheard.commit())).toBe('client-died');

  for (let i = 0; i < 2; i++) await unwrap(client.begin());
  expect(await client.begin()).toMatchObject({
    ok: false,
    error: {
      type: 'misuse',
      message: expect.stringContaining('at most 4 clients'),
      remedy: 'Change the program: the message says why.',
    },
  });
});

test('a write whose response is lost is undetermined, and one that reaches no store is unavailable', async () => {
  await unwrap(client.raw.put('a', '1'));
  await lab.run('partition s1,s2,s3|c1 --oneway');
  expect(await errorOf(client.raw.put('a', '2'))).toBe('undetermined');
  await lab.run('isolate c1');
  expect(await errorOf(client.raw.put('a', '3'))).toBe('unavailable');
});

test('an option that a method does not have is refused, and nothing is sent', async () => {
  const txn = await unwrap(client.begin({ pessimistic: true }));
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
  await unwrap(txn.commit());
});

test('an argument of the wrong type is refused instead of thrown, and nothing is sent', async () => {
  const txn = await unwrap(client.begin({ pessimistic: true }));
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

test('an option set to false is the same as an omitted one', async () => {
  const txn = await unwrap(client.begin({ pessimistic: false, asyncCommit: false, onePc: false }));
  await unwrap(txn.set('a', '1'));
  expect(await unwrap(txn.commit())).toMatchObject({ path: '2pc' });
});

test('a reverse scan, a scan of keys and a deleted range include their start but not their end', async () => {
  await unwrap(client.raw.batchPut(['a', 'b', 'c', 'd'].map((key) => [key, `${key}1`])));
  expect(await unwrap(client.raw.reverseScan('a', 'd', 1))).toEqual([['c', 'c1']]);
  expect(await unwrap(client.raw.scanKeys('b', 'd', 9))).toEqual(['b', 'c']);

  await unwrap(client.raw.deleteRange('b', 'd'));
  expect(await unwrap(client.raw.scanKeys('', '', 9))).toEqual(['a', 'd']);
});
