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
import type { Entry } from '../tikv/raft/entry.ts';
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

const ofEntry = (e: Entry): Summary =>
  e.context === undefined
    ? ofFields(place(e.index, e.term) + word(N.entryType, e.entryType) + text(N.data, e.data))
    : ofPlain(e, 'entries');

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

/** The sum of all fields but `type`. */
const FIELDS: { readonly [Type in LoomEvent['type']]?: (event: Of<Type>) => number } = {
  'network/sent': ({ from, to, message: m, arrivesAt, lostAt }) =>
    text(N.from, from) +
    text(N.to, to) +
    mix(N.message, m.type === 'raft' ? ofEnvelope(m) : ofPlain(m, 'message')) +
    time(N.arrivesAt, arrivesAt) +
    time(N.lostAt, lostAt),
  'network/delivered': (e) => mix(N.sent, ofId(e.sent)) + text(N.to, e.to),
  'disk/write-started': (e) =>
    text(N.queue, e.queue) +
    int(N.write, e.write) +
    int(N.ops, e.ops) +
    int(N.durableAt, e.durableAt),
  'disk/durable': (e) => text(N.queue, e.queue) + int(N.write, e.write),
  'raft/timeout-set': (e) =>
    int(N.region, e.region) +
    int(N.randomizedElectionTimeout, e.randomizedElectionTimeout) +
    int(N.electionElapsed, e.electionElapsed),
  'raft/progress-changed': (e) =>
    int(N.region, e.region) +
    int(N.peer, e.peer) +
    int(N.matched, e.matched) +
    int(N.nextIdx, e.nextIdx) +
    word(N.state, e.state) +
    mix(N.paused, ofBoolean(e.paused)) +
    int(N.inflight, e.inflight) +
    int(N.pendingSnapshot, e.pendingSnapshot) +
    mix(N.recentActive, ofBoolean(e.recentActive)),
  'raft/appended': (e) =>
    int(N.region, e.region) +
    int(N.from, e.from) +
    mix(N.entries, ofList(e.entries, ofAppended, 'entries')),
  'raft/persisted': (e) => int(N.region, e.region) + place(e.index, e.term),
  'raft/committed': (e) =>
    int(N.region, e.region) +
    place(e.index, e.term) +
    word(N.by, e.by) +
    mix(N.verdicts, ofPlain(e.verdicts, 'verdicts')),
  'raftstore/entries-taken': (e) =>
    int(N.region, e.region) + mix(N.entries, ofList(e.entries, ofTaken, 'entries')),
  'raftstore/persisted': (e) => int(N.region, e.region) + place(e.index, e.term),
  'raftstore/applied': (e) =>
    int(N.region, e.region) +
    place(e.index, e.term) +
    int(N.digest, e.digest) +
    int(N.state, e.state) +
    (e.refused === undefined ? 0 : mix(N.refused, ofBoolean(e.refused))),
};

const FREQUENT = new Map(
  Object.entries(FIELDS).map(([type, fields]) => [
    type,
    { type: word(N.type, type), fields: fields as (event: LoomEvent) => number },
  ]),
);

export const ofEvent = (event: LoomEvent): Summary => {
  const known = FREQUENT.get(event.type);
  return known === undefined ? ofPlain(event, 'event') : ofFields(known.type + known.fields(event));
};
