// An event's summary, for the journal's fingerprint. Nine records in ten are the traffic of Raft, so their fields are added up by
// name here, about twice as fast as `ofPlain` finds them. The result is the same: the test beside this file compares the two.

import {
  mix,
  OF_NULL,
  ofBoolean,
  ofFields,
  ofInteger,
  ofList,
  ofName,
  ofPlain,
  ofText,
  type Summary,
} from '../base/summary.ts';
import { onceForEntry } from '../tikv/raft/entry.ts';
import type { Message } from '../tikv/raft/message.ts';
import type { EntryContent } from '../tikv/raftstore/event.ts';
import type { RaftMessage } from '../tikv/raftstore/message.ts';
import type { Peer } from '../tikv/raftstore/region.ts';
import type { EventOf } from './event.ts';
import type { RecordId } from './record-id.ts';

type LoomEvent = EventOf<unknown>;
type Of<Type> = Extract<LoomEvent, { readonly type: Type }>;

// oxfmt-ignore
const NAMES = [
  'arrivesAt', 'by', 'commit', 'confVer', 'content', 'context', 'data', 'digest', 'durableAt', 'electionElapsed', 'entries', 'entryType',
  'from', 'fromPeer', 'id', 'index', 'inflight', 'key', 'logTerm', 'lostAt', 'matched', 'message', 'msgType', 'n', 'nextIdx', 'node', 'ops',
  'paused', 'peer', 'pendingSnapshot', 'queue', 'randomizedElectionTimeout', 'recentActive', 'refused', 'region', 'regionEpoch',
  'regionId', 'role', 'sent', 'state', 'storeId', 'term', 'to', 'toPeer', 'type', 'value', 'verdicts', 'version', 'write',
] as const;
const N = Object.fromEntries(NAMES.map((name) => [name, ofText(name)])) as Record<
  (typeof NAMES)[number],
  Summary
>;

const int = (name: Summary, value: number): Summary => mix(name, ofInteger(value, 'event'));
const word = (name: Summary, value: string): Summary => mix(name, ofName(value));
const text = (name: Summary, value: string): Summary => mix(name, ofText(value));
const time = (name: Summary, value: number | null): Summary =>
  value === null ? mix(name, OF_NULL) : int(name, value);

export const ofId = ({ node, n }: RecordId): Summary => ofFields(text(N.node, node) + int(N.n, n));

const VOTER = word(N.role, 'Voter');

const ofPeer = ({ id, storeId, role }: Peer): Summary =>
  ofFields(
    int(N.id, id) + int(N.storeId, storeId) + (role === 'Voter' ? VOTER : word(N.role, role)),
  );

const place = (index: number, term: number): number => int(N.index, index) + int(N.term, term);

const ofEntry = onceForEntry((e) =>
  e.context === undefined
    ? ofFields(place(e.index, e.term) + word(N.entryType, e.entryType) + text(N.data, e.data))
    : ofPlain(e, 'entries'),
);

const ofAppended = (e: Of<'raft/appended'>['entries'][number]): Summary =>
  ofFields(place(e.index, e.term) + int(N.digest, e.digest));

const PUT = word(N.type, 'put');

const ofContent = (c: EntryContent): Summary =>
  c.type === 'put'
    ? ofFields(PUT + text(N.key, c.key) + text(N.value, c.value))
    : ofPlain(c, 'content');

const ofTaken = (e: Of<'raftstore/entries-taken'>['entries'][number]): Summary =>
  ofFields(place(e.index, e.term) + int(N.digest, e.digest) + mix(N.content, ofContent(e.content)));

const ofMessage = (m: Message): Summary => {
  const rare =
    m.commitTerm ?? m.snapshot ?? m.reject ?? m.rejectHint ?? m.requestSnapshot ?? m.priority;
  if (rare !== undefined) return ofPlain(m, 'message');
  const head = word(N.msgType, m.msgType) + int(N.to, m.to) + int(N.from, m.from);
  const log = place(m.index, m.term) + int(N.logTerm, m.logTerm) + int(N.commit, m.commit);
  const context = m.context === undefined ? 0 : text(N.context, m.context);
  return ofFields(head + log + context + mix(N.entries, ofList(m.entries, ofEntry, 'entries')));
};

const RAFT = word(N.type, 'raft');

const ofEnvelope = (m: RaftMessage): Summary => {
  const rare = m.startKey ?? m.endKey ?? m.diskUsage ?? m.extra ?? m.checkPeers ?? m.isTombstone;
  if (rare !== undefined) return ofPlain(m, 'message');
  const { confVer, version } = m.regionEpoch;
  const epoch = mix(N.regionEpoch, ofFields(int(N.confVer, confVer) + int(N.version, version)));
  const peers = mix(N.fromPeer, ofPeer(m.fromPeer)) + mix(N.toPeer, ofPeer(m.toPeer));
  return ofFields(
    RAFT + int(N.regionId, m.regionId) + epoch + peers + mix(N.message, ofMessage(m.message)),
  );
};

const SENT = word(N.type, 'network/sent');
const ofSent = ({ from, to, message: m, arrivesAt, lostAt }: Of<'network/sent'>): Summary =>
  ofFields(
    SENT +
      text(N.from, from) +
      text(N.to, to) +
      mix(N.message, m.type === 'raft' ? ofEnvelope(m) : ofPlain(m, 'message')) +
      time(N.arrivesAt, arrivesAt) +
      time(N.lostAt, lostAt),
  );

const DELIVERED = word(N.type, 'network/delivered');
const ofDelivered = (e: Of<'network/delivered'>): Summary =>
  ofFields(DELIVERED + mix(N.sent, ofId(e.sent)) + text(N.to, e.to));

const TIMEOUT_SET = word(N.type, 'raft/timeout-set');
const ofTimeoutSet = (e: Of<'raft/timeout-set'>): Summary =>
  ofFields(
    TIMEOUT_SET +
      int(N.region, e.region) +
      int(N.randomizedElectionTimeout, e.randomizedElectionTimeout) +
      int(N.electionElapsed, e.electionElapsed),
  );

const PROGRESS = word(N.type, 'raft/progress-changed');
const ofProgress = (e: Of<'raft/progress-changed'>): Summary =>
  ofFields(
    PROGRESS +
      int(N.region, e.region) +
      int(N.peer, e.peer) +
      int(N.matched, e.matched) +
      int(N.nextIdx, e.nextIdx) +
      word(N.state, e.state) +
      mix(N.paused, ofBoolean(e.paused)) +
      int(N.inflight, e.inflight) +
      int(N.pendingSnapshot, e.pendingSnapshot) +
      mix(N.recentActive, ofBoolean(e.recentActive)),
  );

const WRITE_STARTED = word(N.type, 'disk/write-started');
const ofWriteStarted = (e: Of<'disk/write-started'>): Summary =>
  ofFields(
    WRITE_STARTED +
      text(N.queue, e.queue) +
      int(N.write, e.write) +
      int(N.ops, e.ops) +
      int(N.durableAt, e.durableAt),
  );

const DURABLE = word(N.type, 'disk/durable');
const ofDurable = (e: Of<'disk/durable'>): Summary =>
  ofFields(DURABLE + text(N.queue, e.queue) + int(N.write, e.write));

const APPEND = word(N.type, 'raft/appended');
const ofAppend = (e: Of<'raft/appended'>): Summary =>
  ofFields(
    APPEND +
      int(N.region, e.region) +
      int(N.from, e.from) +
      mix(N.entries, ofList(e.entries, ofAppended, 'entries')),
  );

const PERSISTED = word(N.type, 'raft/persisted');
const ofPersisted = (e: Of<'raft/persisted'>): Summary =>
  ofFields(PERSISTED + int(N.region, e.region) + place(e.index, e.term));

const COMMITTED = word(N.type, 'raft/committed');
const ofCommitted = (e: Of<'raft/committed'>): Summary =>
  ofFields(
    COMMITTED +
      int(N.region, e.region) +
      place(e.index, e.term) +
      word(N.by, e.by) +
      mix(N.verdicts, ofPlain(e.verdicts, 'verdicts')),
  );

const ENTRIES_TAKEN = word(N.type, 'raftstore/entries-taken');
const ofEntriesTaken = (e: Of<'raftstore/entries-taken'>): Summary =>
  ofFields(
    ENTRIES_TAKEN + int(N.region, e.region) + mix(N.entries, ofList(e.entries, ofTaken, 'entries')),
  );

const STORED = word(N.type, 'raftstore/persisted');
const ofStored = (e: Of<'raftstore/persisted'>): Summary =>
  ofFields(STORED + int(N.region, e.region) + place(e.index, e.term));

const APPLIED = word(N.type, 'raftstore/applied');
const ofApplied = (e: Of<'raftstore/applied'>): Summary =>
  ofFields(
    APPLIED +
      int(N.region, e.region) +
      place(e.index, e.term) +
      int(N.digest, e.digest) +
      int(N.state, e.state) +
      (e.refused === undefined ? 0 : mix(N.refused, ofBoolean(e.refused))),
  );

export const ofEvent = (event: LoomEvent): Summary => {
  switch (event.type) {
    case 'network/sent':
      return ofSent(event);
    case 'network/delivered':
      return ofDelivered(event);
    case 'raft/timeout-set':
      return ofTimeoutSet(event);
    case 'raft/progress-changed':
      return ofProgress(event);
    case 'disk/write-started':
      return ofWriteStarted(event);
    case 'disk/durable':
      return ofDurable(event);
    case 'raft/appended':
      return ofAppend(event);
    case 'raft/persisted':
      return ofPersisted(event);
    case 'raft/committed':
      return ofCommitted(event);
    case 'raftstore/entries-taken':
      return ofEntriesTaken(event);
    case 'raftstore/persisted':
      return ofStored(event);
    case 'raftstore/applied':
      return ofApplied(event);
    default:
      return ofPlain(event, 'event');
  }
};
