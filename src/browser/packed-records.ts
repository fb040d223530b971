// Records on their way between two threads, as one text. A structured clone of so many small objects takes almost twice
// as long. Messages are half of the text, so what they repeat is written once, and shared on the other side.

import { interned } from '../base/remember.ts';
import type { JournalRecord, LoomEvent, RecordId } from '../sim/record.ts';
import type { RaftMessage } from '../tikv/raftstore/message.ts';

type Sent = Extract<LoomEvent, { readonly type: 'network/sent' }>;
type PackedSent = readonly [
  to: string,
  arrivesAt: Sent['arrivesAt'],
  lostAt: Sent['lostAt'],
  regionId: number,
  fromPeer: number,
  toPeer: number,
  regionEpoch: number,
  message: RaftMessage['message'],
];

/** The cause of a record that has the same one as the record before it. */
const SAME = 0;
/** Of a Raft message that has only what all of them have. */
const USUAL_FIELDS = 6;

/** The records follow each other in the journal. */
export function packRecords(records: readonly JournalRecord[]): string {
  const shared = new Map<object, number>();
  const flat: unknown[] = [];
  let before: RecordId | null = null;
  for (const record of records) {
    const { at, id, cause } = record;
    flat.push(at, id.node, id.n);
    if (cause === before) flat.push(SAME);
    else if (cause === null) flat.push(null);
    else flat.push(cause.node, cause.n);
    flat.push(packEvent(record, shared));
    before = cause;
  }
  return JSON.stringify([records[0]?.n ?? 0, [...shared.keys()], flat]);
}

/** A delivery is only its receiver. */
function packEvent(
  { id, cause, event }: JournalRecord,
  shared: Map<object, number>,
): LoomEvent | PackedSent | string {
  if (event.type === 'network/delivered' && event.sent === cause) return event.to;
  if (event.type !== 'network/sent' || event.from !== id.node) return event;
  const { to, arrivesAt, lostAt, message: m } = event;
  if (m.type !== 'raft' || Object.keys(m).length > USUAL_FIELDS) return event;
  const place = (part: object): number =>
    shared.get(part) ?? shared.set(part, shared.size).size - 1;
  return [
    to,
    arrivesAt,
    lostAt,
    m.regionId,
    place(m.fromPeer),
    place(m.toPeer),
    place(m.regionEpoch),
    m.message,
  ];
}

export function unpackRecords(text: string): JournalRecord[] {
  const [first, shared, flat] = JSON.parse(text) as [number, unknown[], unknown[]];
  const records: JournalRecord[] = [];
  let cause: RecordId | null = null;
  for (let i = 0; i < flat.length;) {
    const at = flat[i++] as number;
    const id = { node: flat[i++] as string, n: flat[i++] as number };
    const node = flat[i++] as string | null | typeof SAME;
    if (node !== SAME) cause = node === null ? null : { node, n: flat[i++] as number };
    records.push({
      n: first + records.length,
      at,
      id,
      cause,
      event: unpackEvent(flat[i++], id, cause, shared),
    });
  }
  return records;
}

function unpackEvent(
  packed: unknown,
  id: RecordId,
  cause: RecordId | null,
  shared: readonly unknown[],
): LoomEvent {
  if (typeof packed === 'string')
    return { type: 'network/delivered', sent: cause as RecordId, to: packed };
  if (!Array.isArray(packed)) {
    const event = packed as { type: string };
    event.type = interned(event.type);
    return event as LoomEvent;
  }
  const [to, arrivesAt, lostAt, regionId, sender, receiver, epoch, inner] =
    packed as unknown as PackedSent;
  const message = {
    type: 'raft',
    regionId,
    fromPeer: shared[sender],
    toPeer: shared[receiver],
    regionEpoch: shared[epoch],
    message: inner,
  } as RaftMessage;
  return { type: 'network/sent', from: id.node, to, message, arrivesAt, lostAt };
}
