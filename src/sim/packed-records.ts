// Serializes journal records for transfer between threads. About 90% are Raft traffic, which is packed field by field,
// much faster than JSON or a structured clone. Other events are sent as JSON, so new ones need no change here. Adding a
// field to a packed event is a compile error until `unpack` restores it, or `fits` falls back to JSON and `PackedFields`
// omits it.

import type { RequiredField, DeepRequired } from '../base/all-fields.ts';
import type { Bytes } from '../base/bytes.ts';
import { interned } from '../base/memoize.ts';
import type { RecordId } from './record-id.ts';
import type { EventOfType, JournalRecord, LoomEvent } from './record.ts';
import type { NodeId } from '../tikv/ids.ts';
import type { Peer } from '../tikv/raftstore/region.ts';
import { withSharedParts, type Envelope } from './recent-envelopes.ts';
import { Packer, Unpacker, type Packed } from './packing.ts';

/** A Raft message or envelope with only its required fields. Optional fields are detected at run time by counting keys. */
type RequiredPart<T> = Pick<T, RequiredField<T>>;
type Message = Envelope['message'];
type RequiredEnvelope = Omit<RequiredPart<Envelope>, 'message'> & {
  readonly message: RequiredPart<Message>;
};

/** The fields that an event's codec must carry: all except those that make it fall back to JSON. */
type PackedFields<Event> =
  Event extends EventOfType<'network/sent'>
    ? Omit<Event, 'message'> & { readonly message: RequiredEnvelope }
    : Event extends EventOfType<'raftstore/applied'>
      ? Omit<Event, 'refused'>
      : Event;

/** Packs and unpacks the events of one type. */
interface EventCodec<Event extends LoomEvent, Restored = DeepRequired<PackedFields<Event>>> {
  /** Returns false if the event has fields that the codec does not carry, in which case it is sent as JSON. */
  readonly fits?: (event: Event, record: JournalRecord) => boolean;
  readonly pack: (out: Packer, event: Event) => void;
  readonly unpack: (
    from: Unpacker,
    type: Event['type'],
    node: NodeId,
    cause: RecordId | null,
  ) => Restored;
}

const countFields = <T>(fields: Record<RequiredField<T>, true>): number =>
  Object.keys(fields).length;

// oxfmt-ignore
const MESSAGE_FIELDS = countFields<Message>({
  msgType: true, to: true, from: true, term: true, logTerm: true, index: true, entries: true, commit: true,
});
// oxfmt-ignore
const ENVELOPE_FIELDS = countFields<Envelope>({
  type: true, regionId: true, fromPeer: true, toPeer: true, regionEpoch: true, message: true,
});

const packShared = (out: Packer, item: unknown) => out.shared(item);
const unpackPart = (from: Unpacker) => from.part();

const packPeer = (out: Packer, { id, storeId, role }: Peer) =>
  out.int(id).int(storeId).shared(role);
const unpackPeer = (from: Unpacker): Required<Peer> => ({
  id: from.int(),
  storeId: from.int(),
  role: from.part(),
});

function packMessage(out: Packer, m: Message): void {
  // A leader's heartbeats carry a context while it confirms a read or renews its lease.
  const context = m.context ?? null;
  const packedFields = MESSAGE_FIELDS + (context === null ? 0 : 1);
  if (Object.keys(m).length > packedFields) return void out.flag(true).part(m);
  out.flag(false).shared(m.msgType).int(m.to).int(m.from).int(m.term).int(m.logTerm);
  out.int(m.index).list(m.entries, packShared).int(m.commit).shared(context);
}

function unpackMessage(from: Unpacker): DeepRequired<RequiredPart<Message>> {
  if (from.flag()) return from.part();
  const message = {
    msgType: from.part(),
    to: from.int(),
    from: from.int(),
    term: from.int(),
    logTerm: from.int(),
    index: from.int(),
    entries: from.list(unpackPart),
    commit: from.int(),
  };
  const context: Bytes | null = from.part();
  return context === null ? message : Object.assign(message, { context });
}

const PERSISTED = {
  pack: (out: Packer, e: { region: number; index: number; term: number }) =>
    out.int(e.region).int(e.index).int(e.term),
  unpack: <Type>(from: Unpacker, type: Type) => ({
    type,
    region: from.int(),
    index: from.int(),
    term: from.int(),
  }),
};

const CODECS: { readonly [Event in LoomEvent as Event['type']]?: EventCodec<Event> } = {
  'network/sent': {
    fits: ({ from, message, arrivesAt, lostAt }, { id }) =>
      from === id.node &&
      arrivesAt !== null &&
      lostAt === null &&
      message.type === 'raft' &&
      Object.keys(message).length === ENVELOPE_FIELDS,
    pack(out, e) {
      const m = e.message as Envelope;
      out.shared(e.to).int(m.regionId);
      packPeer(out, m.fromPeer);
      packPeer(out, m.toPeer);
      out.int(m.regionEpoch.confVer).int(m.regionEpoch.version);
      packMessage(out, m.message);
      out.int(e.arrivesAt as number);
    },
    unpack: (from, type, node) => ({
      type,
      from: node,
      to: from.part(),
      message: withSharedParts({
        type: 'raft',
        regionId: from.int(),
        fromPeer: unpackPeer(from),
        toPeer: unpackPeer(from),
        regionEpoch: { confVer: from.int(), version: from.int() },
        message: unpackMessage(from),
      }),
      arrivesAt: from.int(),
      lostAt: null,
    }),
  },
  'network/delivered': {
    fits: ({ sent }, { cause }) => sent === cause,
    pack: (out, e) => out.shared(e.to),
    unpack: (from, type, _node, cause) => ({
      type,
      sent: cause as DeepRequired<RecordId>,
      to: from.part(),
    }),
  },
  'disk/write-started': {
    pack: (out, e) => out.shared(e.queue).int(e.write).int(e.ops).int(e.durableAt),
    unpack: (from, type) => ({
      type,
      queue: from.part(),
      write: from.int(),
      ops: from.int(),
      durableAt: from.int(),
    }),
  },
  'disk/durable': {
    pack: (out, e) => out.shared(e.queue).int(e.write),
    unpack: (from, type) => ({ type, queue: from.part(), write: from.int() }),
  },
  'raft/timeout-set': {
    pack: (out, e) => out.int(e.region).int(e.randomizedElectionTimeout).int(e.electionElapsed),
    unpack: (from, type) => ({
      type,
      region: from.int(),
      randomizedElectionTimeout: from.int(),
      electionElapsed: from.int(),
    }),
  },
  'raft/progress-changed': {
    pack(out, e) {
      out.int(e.region).int(e.peer).int(e.matched).int(e.nextIdx).shared(e.state);
      out.flag(e.paused).int(e.inflight).int(e.pendingSnapshot).flag(e.recentActive);
    },
    unpack: (from, type) => ({
      type,
      region: from.int(),
      peer: from.int(),
      matched: from.int(),
      nextIdx: from.int(),
      state: from.part(),
      paused: from.flag(),
      inflight: from.int(),
      pendingSnapshot: from.int(),
      recentActive: from.flag(),
    }),
  },
  'raft/appended': {
    pack(out, e) {
      out.int(e.region).int(e.from);
      out.list(e.entries, (_, { index, term, digest }) => out.int(index).int(term).int(digest));
    },
    unpack: (from, type) => ({
      type,
      region: from.int(),
      from: from.int(),
      entries: from.list(() => ({ index: from.int(), term: from.int(), digest: from.int() })),
    }),
  },
  'raft/committed': {
    pack: (out, e) => out.int(e.region).int(e.index).int(e.term).shared(e.by).shared(e.verdicts),
    unpack: (from, type) => ({
      type,
      region: from.int(),
      index: from.int(),
      term: from.int(),
      by: from.part(),
      verdicts: from.part(),
    }),
  },
  'raft/persisted': PERSISTED,
  'raftstore/persisted': PERSISTED,
  'raftstore/entries-taken': {
    pack: (out, e) =>
      out.int(e.region).list(e.entries, (_, { index, term, digest, content }) => {
        out.int(index).int(term).int(digest).shared(content);
      }),
    unpack: (from, type) => ({
      type,
      region: from.int(),
      entries: from.list(() => ({
        index: from.int(),
        term: from.int(),
        digest: from.int(),
        content: from.part(),
      })),
    }),
  },
  'raftstore/applied': {
    fits: ({ refused }) => refused === undefined,
    pack: (out, e) => out.int(e.region).int(e.index).int(e.term).int(e.digest).int(e.state),
    unpack: (from, type) => ({
      type,
      region: from.int(),
      index: from.int(),
      term: from.int(),
      digest: from.int(),
      state: from.int(),
    }),
  },
};

const NUMBERED = Object.entries(CODECS).map(([type, codec], number) => {
  const { fits, pack, unpack } = codec as EventCodec<LoomEvent, LoomEvent>;
  return { type: type as LoomEvent['type'], number, fits, pack, unpack };
});
const BY_TYPE = new Map(NUMBERED.map((codec) => [codec.type, codec]));
const AS_JSON = NUMBERED.length;
const WITH_MARK = AS_JSON + 1;

/** Sentinel values for the cause's record number: no cause, or the same cause as the previous record. */
const NO_CAUSE = -1;
const SAME_CAUSE = -2;
const WORDS_PER_RECORD = 18;

/** Packs journal records for transfer to another thread. The records must be consecutive. */
export function packRecords(records: readonly JournalRecord[]): Packed {
  const out = new Packer(records.length * WORDS_PER_RECORD);
  out.int(records[0]?.n ?? 0).int(records.length);
  let lastCause: RecordId | null = null;
  for (const record of records) {
    const { at, id, cause, event, mark } = record;
    out.int(at).shared(id.node).int(id.n);
    if (cause === lastCause) out.int(SAME_CAUSE);
    else if (cause === null) out.int(NO_CAUSE);
    else out.int(cause.n).shared(cause.node);
    lastCause = cause;
    const codec = BY_TYPE.get(event.type);
    if (mark !== undefined) out.int(WITH_MARK).part(event).part(mark);
    else if (codec === undefined || codec.fits?.(event, record) === false)
      out.int(AS_JSON).part(event);
    else codec.pack(out.int(codec.number), event);
  }
  return out.finish();
}

export function unpackRecords(packed: Packed): JournalRecord[] {
  const from = new Unpacker(packed);
  const first = from.int();
  const end = first + from.int();
  const records: JournalRecord[] = [];
  let cause: RecordId | null = null;
  for (let n = first; n < end; n++) {
    const at = from.int();
    const id: DeepRequired<RecordId> = { node: from.part(), n: from.int() };
    const causeN = from.int();
    if (causeN !== SAME_CAUSE)
      cause = causeN === NO_CAUSE ? null : { node: from.part(), n: causeN };
    const number = from.int();
    const codec = NUMBERED[number];
    const event = codec?.unpack(from, codec.type, id.node, cause) ?? fromJson(from.part());
    const record = { n, at, id, cause, event } satisfies Required<Omit<JournalRecord, 'mark'>>;
    records.push(number === WITH_MARK ? { ...record, mark: from.part() } : record);
  }
  return records;
}

function fromJson(event: { type: string }): LoomEvent {
  event.type = interned(event.type);
  return event as LoomEvent;
}
