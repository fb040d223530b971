// An event's summary, for the journal's fingerprint. Nearly all records are the traffic of Raft and of clients, so their fields
// are added up by name here, about twice as fast as `ofPlain` finds them. The test beside this file checks that both agree.

import {
  mix,
  OF_NULL,
  ofBoolean,
  ofFields,
  ofIntegerField as int,
  ofList,
  ofName,
  ofPlain,
  ofText,
  type Summary,
} from '../base/summary.ts';
import { onceForEntry } from '../tikv/raft/entry.ts';
import type { LoggedEntry } from '../tikv/raft/event.ts';
import type { Message } from '../tikv/raft/message.ts';
import type { DescribedEntry, EntryContent } from '../tikv/raftstore/event.ts';
import type { RaftMessage, RequestContext } from '../tikv/raftstore/message.ts';
import type { Peer, RegionEpoch } from '../tikv/raftstore/region.ts';
import type { EventOf } from './event.ts';
import { WORLD, type RecordId } from './record-id.ts';

type LoomEvent = EventOf<unknown>;
type Of<Type> = Extract<LoomEvent, { readonly type: Type }>;

// oxfmt-ignore
const NAMES = [
  'arrivesAt', 'attempt', 'by', 'cached', 'client', 'commit', 'confVer', 'content', 'context', 'data', 'digest', 'durableAt',
  'electionElapsed', 'entries', 'entryType', 'from', 'fromPeer', 'id', 'index', 'inflight', 'key', 'logTerm', 'lostAt', 'matched',
  'message', 'msgType', 'n', 'nextIdx', 'node', 'op', 'ops', 'paused', 'peer', 'pendingSnapshot', 'queue', 'randomizedElectionTimeout',
  'read', 'recentActive', 'refused', 'region', 'regionEpoch', 'regionId', 'request', 'role', 'sent', 'state', 'storeId', 'term', 'to',
  'toPeer', 'type', 'until', 'value', 'verdicts', 'version', 'write',
] as const;
const N = Object.fromEntries(NAMES.map((name) => [name, ofText(name)])) as Record<
  (typeof NAMES)[number],
  Summary
>;

const word = (name: Summary, value: string): Summary => mix(name, ofName(value));
const text = (name: Summary, value: string): Summary => mix(name, ofText(value));
const time = (name: Summary, value: number | null): Summary =>
  value === null ? mix(name, OF_NULL) : int(name, value);

const OF_WORLD = ofText(WORLD);

const lastNode = { name: WORLD as string, summary: OF_WORLD };

/** A delivery and all records of the step that follows name the same node. */
export const ofNode = (node: string): Summary => {
  if (node === WORLD) return OF_WORLD;
  if (node !== lastNode.name) {
    lastNode.name = node;
    lastNode.summary = ofText(node);
  }
  return lastNode.summary;
};

/** The last id, and its summary: a delivery and all records of the step that follows name the same one. */
const last = { node: '', n: -1, ofId: 0 };

export const ofId = ({ node, n }: RecordId): Summary => {
  if (n !== last.n || node !== last.node) {
    last.ofId = ofFields(text(N.node, node) + int(N.n, n));
    last.node = node;
    last.n = n;
  }
  return last.ofId;
};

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

const ofAppended = onceForEntry((e: LoggedEntry) =>
  ofFields(place(e.index, e.term) + int(N.digest, e.digest)),
);

const PUT = word(N.type, 'put');

const ofContent = (c: EntryContent): Summary =>
  c.type === 'put'
    ? ofFields(PUT + text(N.key, c.key) + text(N.value, c.value))
    : ofPlain(c, 'content');

const ofTaken = onceForEntry((e: DescribedEntry) =>
  ofFields(place(e.index, e.term) + int(N.digest, e.digest) + mix(N.content, ofContent(e.content))),
);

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

type Address = Pick<RaftMessage, 'regionId' | 'regionEpoch' | 'fromPeer' | 'toPeer'>;

const SLOTS = 512;
const addresses = Array.from({ length: SLOTS }, (): (Address & { sum: number }) | null => null);

/** The fields around a message, added up. Between two peers they stay the very same objects until the Region changes. */
const sumOfAddress = ({ regionId, regionEpoch, fromPeer, toPeer }: Address): number => {
  const slot = (fromPeer.id * 23 + toPeer.id) % SLOTS;
  const known = addresses[slot];
  if (
    known?.fromPeer === fromPeer &&
    known.toPeer === toPeer &&
    known.regionEpoch === regionEpoch &&
    known.regionId === regionId
  )
    return known.sum;
  const epoch = mix(N.regionEpoch, ofEpoch(regionEpoch));
  const peers = mix(N.fromPeer, ofPeer(fromPeer)) + mix(N.toPeer, ofPeer(toPeer));
  const sum = (RAFT + int(N.regionId, regionId) + epoch + peers) | 0;
  addresses[slot] = { regionId, regionEpoch, fromPeer, toPeer, sum };
  return sum;
};

const ofEnvelope = (m: RaftMessage): Summary => {
  const rare = m.startKey ?? m.endKey ?? m.diskUsage ?? m.extra ?? m.checkPeers ?? m.isTombstone;
  if (rare !== undefined) return ofPlain(m, 'message');
  return ofFields(sumOfAddress(m) + mix(N.message, ofMessage(m.message)));
};

const ofEpoch = ({ confVer, version }: RegionEpoch): Summary =>
  ofFields(int(N.confVer, confVer) + int(N.version, version));

const ofContext = (c: RequestContext): Summary =>
  ofFields(
    int(N.regionId, c.regionId) +
      mix(N.regionEpoch, ofEpoch(c.regionEpoch)) +
      mix(N.peer, ofPeer(c.peer)) +
      int(N.term, c.term) +
      (c.read === undefined ? 0 : word(N.read, c.read)),
  );

const ofOther = (m: Of<'network/sent'>['message']): Summary =>
  m.type === 'kv-request' || m.type === 'txn-request'
    ? ofFields(
        word(N.type, m.type) +
          int(N.id, m.id) +
          mix(N.context, ofContext(m.context)) +
          mix(N.request, ofPlain(m.request, 'request')),
      )
    : ofPlain(m, 'message');

const SENT = word(N.type, 'network/sent');
const ofSent = ({ from, to, message: m, arrivesAt, lostAt }: Of<'network/sent'>): Summary =>
  ofFields(
    SENT +
      mix(N.from, ofNode(from)) +
      text(N.to, to) +
      mix(N.message, m.type === 'raft' ? ofEnvelope(m) : ofOther(m)) +
      time(N.arrivesAt, arrivesAt) +
      time(N.lostAt, lostAt),
  );

const DELIVERED = word(N.type, 'network/delivered');
const ofDelivered = (e: Of<'network/delivered'>): Summary =>
  ofFields(DELIVERED + mix(N.sent, ofId(e.sent)) + mix(N.to, ofNode(e.to)));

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

const ROUTED = word(N.type, 'client/routed');
const ofRouted = (e: Of<'client/routed'>): Summary =>
  ofFields(
    ROUTED +
      int(N.op, e.op) +
      int(N.regionId, e.regionId) +
      text(N.to, e.to) +
      int(N.attempt, e.attempt) +
      mix(N.cached, ofBoolean(e.cached)),
  );

const PROPOSED = word(N.type, 'raftstore/proposed');
const ofProposed = (e: Of<'raftstore/proposed'>): Summary =>
  ofFields(
    PROPOSED +
      int(N.region, e.region) +
      place(e.index, e.term) +
      text(N.client, e.client) +
      int(N.request, e.request),
  );

const LEASE = word(N.type, 'raftstore/lease-changed');
const ofLease = (e: Of<'raftstore/lease-changed'>): Summary =>
  ofFields(LEASE + int(N.region, e.region) + word(N.state, e.state) + time(N.until, e.until));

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
    case 'client/routed':
      return ofRouted(event);
    case 'raftstore/proposed':
      return ofProposed(event);
    case 'raftstore/lease-changed':
      return ofLease(event);
    default:
      return ofPlain(event, 'event');
  }
};
