// Tests that the optimized, cached hashes of events equal a generic hash of all their fields.

// @ci
import { expect, test } from 'vitest';
import { mix, ofInteger, ofIntegerField, ofName, ofPlain, ofText } from '../base/field-hash.ts';
import { recorded } from '../testing/harness/drivers/lab-of.ts';
import { onceForEntry } from '../tikv/raft/entry.ts';
import { newMessage } from '../tikv/raft/message.ts';
import type { RaftMessage } from '../tikv/raftstore/message.ts';
import { ofEvent, ofId } from './event-summary.ts';

test('the specialized hash of each event equals the generic hash of its fields', async () => {
  const cluster = { stores: 5, settings: { 'raftstore.hibernate-regions': true } };
  const records = await recorded(7, cluster, [
    4,
    'load hot 20/s',
    'kill s2',
    'cut s3 s4',
    12,
    'restart s2',
    'heal',
    'disk s5 almost-full',
    16,
    'isolate s1',
    20,
    'heal',
    'config set max-replicas 3',
    28,
    'load stop',
    36,
    'config set client.lease-reads true',
    'get a',
    'begin',
    'put b 1',
    'commit',
    38,
  ]);
  const all = JSON.stringify(records);
  for (const rare of [
    'reject',
    'commitTerm',
    'context',
    'diskUsage',
    'extra',
    'snapshot',
    'Learner',
    'read',
    'txn-request',
  ])
    expect(all.includes(`"${rare}"`), rare).toBe(true);
  const differs = records.find(
    ({ id, event }) => ofEvent(event) !== ofPlain(event, 'event') || ofId(id) !== ofPlain(id, 'id'),
  );
  expect(differs).toBeUndefined();
});

test('a cached result is never reused for another name or entry', () => {
  for (const name of ['term', 'form', '', 'term', 'form']) expect(ofName(name)).toBe(ofText(name));
  const entry = { entryType: 'EntryNormal', term: 6, index: 9, data: 'a' } as const;
  const dataOf = onceForEntry(({ data }) => data);
  expect([entry, { ...entry, data: 'b' }, entry].map(dataOf)).toEqual(['a', 'b', 'a']);
});

test('the cached hash of a message’s address is never reused for another address', () => {
  const usual: RaftMessage = {
    type: 'raft',
    regionId: 1,
    regionEpoch: { confVer: 1, version: 1 },
    fromPeer: { id: 1, storeId: 1, role: 'Voter' },
    toPeer: { id: 2, storeId: 2, role: 'Voter' },
    message: newMessage('MsgHeartbeat', 2),
  };
  const others: RaftMessage[] = [
    { ...usual, regionId: 2 },
    { ...usual, regionEpoch: { confVer: 1, version: 2 } },
    { ...usual, fromPeer: { ...usual.fromPeer, role: 'DemotingVoter' } },
    { ...usual, toPeer: { ...usual.toPeer, role: 'Learner' } },
  ];
  for (const message of others.flatMap((other) => [usual, other])) {
    const event = {
      type: 'network/sent',
      from: 's1',
      to: 's2',
      message,
      arrivesAt: 5,
      lostAt: null,
    } as const;
    expect(ofEvent(event)).toBe(ofPlain(event, 'event'));
  }
});

test('the shortcut for hashing an integer field equals the general method', () => {
  for (const value of [0, 1, -1, 2 ** 31 - 1, -(2 ** 31), 2 ** 31, 2 ** 53 - 1])
    expect(ofIntegerField(-7, value)).toBe(mix(-7, ofInteger(value, 'value')));
});
