// Tests the check that the optimized hashing and packing of records lose no field.

import { expect, test } from 'vitest';
import type { RequiredField } from '../../base/all-fields.ts';
import type { JournalRecord, LoomEvent } from '../../sim/record.ts';
import type { Entry } from '../../tikv/raft/entry.ts';
import { EMPTY_CONF_STATE, newMessage, type Message } from '../../tikv/raft/message.ts';
import type { RaftMessage, RequestContext } from '../../tikv/raftstore/message.ts';
import { fastPathProblem } from './fast-paths.ts';

type Sent = Extract<LoomEvent, { type: 'network/sent' }>;

/**
 * Returns a copy of `usual` for each optional field, with that field set. The types require an example for every new
 * optional field.
 */
const variants = <T extends object>(usual: T, optional: Required<Omit<T, RequiredField<T>>>): T[] =>
  Object.entries(optional).map(([name, value]) => ({ ...usual, [name]: value }));

const recordsOf = (events: readonly LoomEvent[]): JournalRecord[] =>
  events.map((event, n) => ({ n, at: 0, id: { node: 's1', n }, cause: null, event }));

const sent = (message: Sent['message']): Sent => ({
  type: 'network/sent',
  from: 's1',
  to: 's2',
  message,
  arrivesAt: 5,
  lostAt: null,
});

const peer = { id: 1, storeId: 1, role: 'Voter' } as const;
const address = { regionId: 1, regionEpoch: { confVer: 1, version: 1 } };
const append = newMessage('MsgAppend', 2);
const envelope: RaftMessage = {
  type: 'raft',
  ...address,
  fromPeer: peer,
  toPeer: peer,
  message: append,
};

test('the fast paths keep each optional field, even when it is the only one set', () => {
  const entries = variants<Entry>(
    { entryType: 'EntryNormal', term: 6, index: 9, data: 'a' },
    { context: 'b' },
  );
  const messages = variants<Message>(append, {
    commitTerm: 0,
    reject: false,
    rejectHint: 0,
    requestSnapshot: 0,
    context: '',
    priority: 0,
    snapshot: { data: '', metadata: { confState: EMPTY_CONF_STATE, index: 5, term: 5 } },
  });
  const envelopes = variants<RaftMessage>(envelope, {
    startKey: '',
    endKey: '',
    checkPeers: [],
    diskUsage: 'AlmostFull',
    extra: 'wake-up',
    isTombstone: true,
    mergeTarget: { id: 2, startKey: '', endKey: '', epoch: address.regionEpoch, peers: [] },
  });
  const contexts = variants<RequestContext>(
    { ...address, peer, term: 0 },
    { read: 'lease', isUnchecked: true },
  );
  const request = { type: 'raw-get', key: 'a' } as const;
  const events = [
    ...[...messages, { ...append, entries }].map((message) => sent({ ...envelope, message })),
    ...envelopes.map(sent),
    ...contexts.map((context) => sent({ type: 'kv-request', id: 1, context, request })),
    ...variants<Extract<LoomEvent, { type: 'raftstore/applied' }>>(
      { type: 'raftstore/applied', region: 1, index: 9, term: 6, digest: 1, state: 2 },
      { refused: true },
    ),
  ];
  expect(fastPathProblem(recordsOf(events))).toBeNull();
});

test('a field that gets past the types is noticed', () => {
  const wider = { ...envelope, unknown: 1 };
  expect(fastPathProblem(recordsOf([sent(envelope), sent(wider)]))).toMatch(
    /^record 1: event-summary/,
  );
  const [record] = recordsOf([sent(envelope)]) as [JournalRecord];
  const id = { ...record.id, unknown: 1 };
  expect(fastPathProblem([{ ...record, id }])).toMatch(/^record 0: packed-records/);
});
