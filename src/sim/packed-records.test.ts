// Tests that journal records survive being packed for transfer between threads.

import { expect, test } from 'vitest';
import { equalPlain } from '../base/plain.ts';
import type { JournalRecord } from './record.ts';
import { labOf, recorded } from '../testing/harness/drivers/lab-of.ts';
import { packRecords, unpackRecords } from './packed-records.ts';
import { Packer, Unpacker } from './packing.ts';

test('any range of records survives packing and unpacking', async () => {
  const records = await recorded(7, {}, [3, 'put größe 🧵', 'begin', 'put a 1', 'commit', 4]);
  for (const batch of [records, records.slice(101, 140), []])
    expect(unpackRecords(packRecords(batch))).toStrictEqual(batch);
});

test('the records of a run with faults survive too, with times beyond 32 bits', async () => {
  const records: JournalRecord[] = [];
  const cluster = {
    stores: 5,
    begins: 2 ** 32 - 9_000_000,
    settings: { 'raftstore.hibernate-regions': true },
  };
  const lab = await labOf(7, cluster, (batch) => records.push(...batch));
  const script =
    'wait 6s; load hot 20/s; kill s2; cut s3 s4; wait 5s; restart s2; heal; disk s5 almost-full; disk s4 stuck; wait 2s; isolate s1; wait 3s';
  for (const line of script.split('; ')) expect((await lab.run(line)).ok, line).toBe(true);
  const all = JSON.stringify(records);
  for (const rare of ['"commitTerm"', '"diskUsage"', '"extra"', '"arrivesAt":null', `${2 ** 52}`])
    expect(all.includes(rare), rare).toBe(true);
  const arrived = unpackRecords(packRecords(records));
  expect(records.find((record, i) => !equalPlain(record, arrived[i]))).toBeUndefined();
});

test('equal heartbeats between two peers arrive as one object, also in different batches', async () => {
  const records = await recorded(7, {}, [8]);
  const heartbeats = records.flatMap((record) => {
    const { event } = unpackRecords(packRecords([record]))[0]!;
    const envelope = event.type === 'network/sent' && event.message;
    return envelope && envelope.type === 'raft' && envelope.message.msgType === 'MsgHeartbeat'
      ? envelope
      : [];
  });
  expect(heartbeats.some(({ message }) => message.context !== undefined)).toBe(true);
  expect(new Set(heartbeats).size).toBeLessThan(heartbeats.length * 0.75);
});

test('every safe integer survives, even if the buffer starts empty', () => {
  const edges = [30, 31, 32, 52].flatMap((bits) => [-1, 0, 1].map((by) => 2 ** bits + by));
  const numbers = [0, ...[1, ...edges, Number.MAX_SAFE_INTEGER].flatMap((n) => [n, -n])];
  const packed = new Packer(0).list(numbers, (out, n) => out.int(n)).finish();
  expect(new Unpacker(packed).list((from) => from.int())).toEqual(numbers);
});
