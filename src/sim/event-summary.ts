// Computes an event's contribution to the journal hash. The most common events have handwritten fast paths, about twice
// as fast as the generic `ofPlain`. The two must agree, which the randomized tests spot-check. Each fast path lists its
// fields with `AllFields`, so adding a field is a compile error until it is listed. Also add the new field to the sum or,
// if it is rare, fall back to `ofPlain` for that object.

import type { AllFields } from '../base/all-fields.ts';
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
  type FieldHash,
} from '../base/field-hash.ts';
import { onceForEntry } from '../tikv/raft/entry.ts';
import type { EventOf } from './event.ts';
import { WORLD, type RecordId } from './record-id.ts';

type LoomEvent = EventOf<unknown>;
type Of<Type> = Extract<LoomEvent, { readonly type: Type }>;

// Derive the nested types from the events, so that the `AllFields` checks also fail if an event's field type is widened.
type Sent = Of<'network/sent'>['message'];
type Envelope = Extract<Sent, { readonly type: 'raft' }>;
type Call = Extract<Sent, { readonly type: 'kv-request' | 'txn-request' }>;
type Context = Call['context'];
// oxlint-disable-next-line typescript/no-duplicate-type-constituents -- they are the same only until one changes
type Peer = Envelope['fromPeer' | 'toPeer'] | Context['peer'];
type Epoch = (Envelope | Context)['regionEpoch'];
type Message = Envelope['message'];
type Entry = Message['entries'][number];
type Appended = Of<'raft/appended'>['entries'][number];
type Taken = Of<'raftstore/entries-taken'>['entries'][number];
type Put = Extract<Taken['content'], { readonly type: 'put' }>;
// oxlint-disable-next-line typescript/no-duplicate-type-constituents -- as above
type Id = RecordId | Of<'network/delivered'>['sent'];

// oxfmt-ignore
const NAMES = [
  'arrivesAt', 'attempt', 'by', 'cached', 'client', 'commit', 'confVer', 'content', 'context', 'data', 'digest', 'durableAt',
  'electionElapsed', 'entries', 'entryType', 'from', 'fromPeer', 'id', 'index', 'inflight', 'key', 'logTerm', 'lostAt', 'matched',
  'message', 'msgType', 'n', 'nextIdx', 'node', 'op', 'ops', 'paused', 'peer', 'pendingSnapshot', 'queue', 'randomizedElectionTimeout',
  'read', 'recentActive', 'refused', 'region', 'regionEpoch', 'regionId', 'request', 'role', 'sent', 'state', 'storeId', 'term', 'to',
  'toPeer', 'type', 'until', 'value', 'verdicts', 'version', 'write',
] as const;
/** The precomputed hash of each field name. */
const N = Object.fromEntries(NAMES.map((name) => [name, ofText(name)])) as Record<
  (typeof NAMES)[number],
  FieldHash
>;

/** Like `text`, but cached, for the few values that occur very often. */
const cachedText = (name: FieldHash, value: string): FieldHash => mix(name, ofName(value));
const text = (name: FieldHash, value: string): FieldHash => mix(name, ofText(value));
const time = (name: FieldHash, value: number | null): FieldHash =>
  value === null ? mix(name, OF_NULL) : int(name, value);

const OF_WORLD = ofText(WORLD);

const lastNode = { name: WORLD as string, summary: OF_WORLD };

/** Hashes a node name. The last result is cached, because consecutive records usually name the same node. */
export const ofNode = (node: string): FieldHash => {
  if (node === WORLD) return OF_WORLD;
  if (node !== lastNode.name) {
    lastNode.name = node;
    lastNode.summary = ofText(node);
  }
  return lastNode.summary;
};

/** Caches the hash of the last record id, because consecutive records often have the same cause. */
const last = { node: '', n: -1, ofId: 0 };

export const ofId = ({ node, n }: AllFields<Id, 'node n'>): FieldHash => {
  if (n !== last.n || node !== last.node) {
    last.ofId = ofFields(text(N.node, node) + int(N.n, n));
    last.node = node;
    last.n = n;
  }
  return last.ofId;
};

const VOTER = cachedText(N.role, 'Voter');

const ofPeer = ({ id, storeId, role }: AllFields<Peer, 'id storeId role'>): FieldHash =>
  ofFields(
    int(N.id, id) + int(N.storeId, storeId) + (role === 'Voter' ? VOTER : cachedText(N.role, role)),
  );

const position = (index: number, term: number): number => int(N.index, index) + int(N.term, term);

const ofEntry = onceForEntry((e: AllFields<Entry, 'index term entryType data context'>) =>
  e.context === undefined
    ? ofFields(
        position(e.index, e.term) + cachedText(N.entryType, e.entryType) + text(N.data, e.data),
      )
    : ofPlain(e, 'entries'),
);

const ofAppended = onceForEntry((e: AllFields<Appended, 'index term digest'>) =>
  ofFields(position(e.index, e.term) + int(N.digest, e.digest)),
);

const PUT = cachedText(N.type, 'put');

const ofPut = ({ key, value }: AllFields<Put, 'type key value'>): FieldHash =>
  ofFields(PUT + text(N.key, key) + text(N.value, value));

const ofContent = (c: Taken['content']): FieldHash =>
  c.type === 'put' ? ofPut(c) : ofPlain(c, 'content');

const ofTaken = onceForEntry((e: AllFields<Taken, 'index term digest content'>) =>
  ofFields(
    position(e.index, e.term) + int(N.digest, e.digest) + mix(N.content, ofContent(e.content)),
  ),
);

type CommonMessageFields = 'msgType to from index term logTerm commit context entries';
type RareMessageFields = 'commitTerm snapshot reject rejectHint requestSnapshot priority';

const ofMessage = (m: AllFields<Message, CommonMessageFields | RareMessageFields>): FieldHash => {
  const rare =
    m.commitTerm ?? m.snapshot ?? m.reject ?? m.rejectHint ?? m.requestSnapshot ?? m.priority;
  if (rare !== undefined) return ofPlain(m, 'message');
  const head = cachedText(N.msgType, m.msgType) + int(N.to, m.to) + int(N.from, m.from);
  const log = position(m.index, m.term) + int(N.logTerm, m.logTerm) + int(N.commit, m.commit);
  const context = m.context === undefined ? 0 : text(N.context, m.context);
  return ofFields(head + log + context + mix(N.entries, ofList(m.entries, ofEntry, 'entries')));
};

const RAFT = cachedText(N.type, 'raft');

type Address = Pick<Envelope, 'regionId' | 'regionEpoch' | 'fromPeer' | 'toPeer'>;

const SLOTS = 512;
const addresses = Array.from({ length: SLOTS }, (): (Address & { sum: number }) | null => null);

/** Hashes a Raft message's Region, epoch and peers. Cached by identity, as these objects are reused until the Region changes. */
const sumOfAddress = ({ regionId, regionEpoch, fromPeer, toPeer }: Address): number => {
  const slot = (fromPeer.id * 23 + toPeer.id) % SLOTS;
  const cached = addresses[slot];
  if (
    cached?.fromPeer === fromPeer &&
    cached.toPeer === toPeer &&
    cached.regionEpoch === regionEpoch &&
    cached.regionId === regionId
  )
    return cached.sum;
  const epoch = mix(N.regionEpoch, ofEpoch(regionEpoch));
  const peers = mix(N.fromPeer, ofPeer(fromPeer)) + mix(N.toPeer, ofPeer(toPeer));
  const sum = (RAFT + int(N.regionId, regionId) + epoch + peers) | 0;
  addresses[slot] = { regionId, regionEpoch, fromPeer, toPeer, sum };
  return sum;
};

type CommonEnvelopeFields = 'type regionId regionEpoch fromPeer toPeer message';
type RareEnvelopeFields = 'startKey endKey diskUsage extra checkPeers isTombstone mergeTarget';

const ofEnvelope = (
  m: AllFields<Envelope, CommonEnvelopeFields | RareEnvelopeFields>,
): FieldHash => {
  const rare =
    m.startKey ??
    m.endKey ??
    m.diskUsage ??
    m.extra ??
    m.checkPeers ??
    m.isTombstone ??
    m.mergeTarget;
  if (rare !== undefined) return ofPlain(m, 'message');
  return ofFields(sumOfAddress(m) + mix(N.message, ofMessage(m.message)));
};

const ofEpoch = ({ confVer, version }: AllFields<Epoch, 'confVer version'>): FieldHash =>
  ofFields(int(N.confVer, confVer) + int(N.version, version));

const ofContext = (
  c: AllFields<Context, 'regionId regionEpoch peer term read isUnchecked'>,
): FieldHash =>
  c.isUnchecked
    ? ofPlain(c, 'context')
    : ofFields(
        int(N.regionId, c.regionId) +
          mix(N.regionEpoch, ofEpoch(c.regionEpoch)) +
          mix(N.peer, ofPeer(c.peer)) +
          int(N.term, c.term) +
          (c.read === undefined ? 0 : cachedText(N.read, c.read)),
      );

const ofCall = (m: AllFields<Call, 'type id context request'>): FieldHash =>
  ofFields(
    cachedText(N.type, m.type) +
      int(N.id, m.id) +
      mix(N.context, ofContext(m.context)) +
      mix(N.request, ofPlain(m.request, 'request')),
  );

const ofOther = (m: Sent): FieldHash =>
  m.type === 'kv-request' || m.type === 'txn-request' ? ofCall(m) : ofPlain(m, 'message');

const SENT = cachedText(N.type, 'network/sent');
const ofSent = (
  e: AllFields<Of<'network/sent'>, 'type from to message arrivesAt lostAt'>,
): FieldHash =>
  ofFields(
    SENT +
      mix(N.from, ofNode(e.from)) +
      text(N.to, e.to) +
      mix(N.message, e.message.type === 'raft' ? ofEnvelope(e.message) : ofOther(e.message)) +
      time(N.arrivesAt, e.arrivesAt) +
      time(N.lostAt, e.lostAt),
  );

const DELIVERED = cachedText(N.type, 'network/delivered');
const ofDelivered = (e: AllFields<Of<'network/delivered'>, 'type sent to'>): FieldHash =>
  ofFields(DELIVERED + mix(N.sent, ofId(e.sent)) + mix(N.to, ofNode(e.to)));

const TIMEOUT_SET = cachedText(N.type, 'raft/timeout-set');
const ofTimeoutSet = (
  e: AllFields<Of<'raft/timeout-set'>, 'type region randomizedElectionTimeout electionElapsed'>,
): FieldHash =>
  ofFields(
    TIMEOUT_SET +
      int(N.region, e.region) +
      int(N.randomizedElectionTimeout, e.randomizedElectionTimeout) +
      int(N.electionElapsed, e.electionElapsed),
  );

const PROGRESS = cachedText(N.type, 'raft/progress-changed');
const ofProgress = (
  e: AllFields<
    Of<'raft/progress-changed'>,
    'type region peer matched nextIdx state paused inflight pendingSnapshot recentActive'
  >,
): FieldHash =>
  ofFields(
    PROGRESS +
      int(N.region, e.region) +
      int(N.peer, e.peer) +
      int(N.matched, e.matched) +
      int(N.nextIdx, e.nextIdx) +
      cachedText(N.state, e.state) +
      mix(N.paused, ofBoolean(e.paused)) +
      int(N.inflight, e.inflight) +
      int(N.pendingSnapshot, e.pendingSnapshot) +
      mix(N.recentActive, ofBoolean(e.recentActive)),
  );

const WRITE_STARTED = cachedText(N.type, 'disk/write-started');
const ofWriteStarted = (
  e: AllFields<Of<'disk/write-started'>, 'type queue write ops durableAt'>,
): FieldHash =>
  ofFields(
    WRITE_STARTED +
      text(N.queue, e.queue) +
      int(N.write, e.write) +
      int(N.ops, e.ops) +
      int(N.durableAt, e.durableAt),
  );

const DURABLE = cachedText(N.type, 'disk/durable');
const ofDurable = (e: AllFields<Of<'disk/durable'>, 'type queue write'>): FieldHash =>
  ofFields(DURABLE + text(N.queue, e.queue) + int(N.write, e.write));

const APPEND = cachedText(N.type, 'raft/appended');
const ofAppend = (e: AllFields<Of<'raft/appended'>, 'type region from entries'>): FieldHash =>
  ofFields(
    APPEND +
      int(N.region, e.region) +
      int(N.from, e.from) +
      mix(N.entries, ofList(e.entries, ofAppended, 'entries')),
  );

const PERSISTED = cachedText(N.type, 'raft/persisted');
const ofPersisted = (e: AllFields<Of<'raft/persisted'>, 'type region index term'>): FieldHash =>
  ofFields(PERSISTED + int(N.region, e.region) + position(e.index, e.term));

const COMMITTED = cachedText(N.type, 'raft/committed');
const ofCommitted = (
  e: AllFields<Of<'raft/committed'>, 'type region index term by verdicts'>,
): FieldHash =>
  ofFields(
    COMMITTED +
      int(N.region, e.region) +
      position(e.index, e.term) +
      cachedText(N.by, e.by) +
      mix(N.verdicts, ofPlain(e.verdicts, 'verdicts')),
  );

const ENTRIES_TAKEN = cachedText(N.type, 'raftstore/entries-taken');
const ofEntriesTaken = (
  e: AllFields<Of<'raftstore/entries-taken'>, 'type region entries'>,
): FieldHash =>
  ofFields(
    ENTRIES_TAKEN + int(N.region, e.region) + mix(N.entries, ofList(e.entries, ofTaken, 'entries')),
  );

const STORED = cachedText(N.type, 'raftstore/persisted');
const ofStored = (e: AllFields<Of<'raftstore/persisted'>, 'type region index term'>): FieldHash =>
  ofFields(STORED + int(N.region, e.region) + position(e.index, e.term));

const APPLIED = cachedText(N.type, 'raftstore/applied');
const ofApplied = (
  e: AllFields<Of<'raftstore/applied'>, 'type region index term digest state refused'>,
): FieldHash =>
  ofFields(
    APPLIED +
      int(N.region, e.region) +
      position(e.index, e.term) +
      int(N.digest, e.digest) +
      int(N.state, e.state) +
      (e.refused === undefined ? 0 : mix(N.refused, ofBoolean(e.refused))),
  );

const ROUTED = cachedText(N.type, 'client/routed');
const ofRouted = (
  e: AllFields<Of<'client/routed'>, 'type op regionId to attempt cached'>,
): FieldHash =>
  ofFields(
    ROUTED +
      int(N.op, e.op) +
      int(N.regionId, e.regionId) +
      text(N.to, e.to) +
      int(N.attempt, e.attempt) +
      mix(N.cached, ofBoolean(e.cached)),
  );

const PROPOSED = cachedText(N.type, 'raftstore/proposed');
const ofProposed = (
  e: AllFields<Of<'raftstore/proposed'>, 'type region index term client request'>,
): FieldHash =>
  ofFields(
    PROPOSED +
      int(N.region, e.region) +
      position(e.index, e.term) +
      text(N.client, e.client) +
      int(N.request, e.request),
  );

const LEASE = cachedText(N.type, 'raftstore/lease-changed');
const ofLease = (
  e: AllFields<Of<'raftstore/lease-changed'>, 'type region state until'>,
): FieldHash =>
  ofFields(LEASE + int(N.region, e.region) + cachedText(N.state, e.state) + time(N.until, e.until));

export const ofEvent = (event: LoomEvent): FieldHash => {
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
