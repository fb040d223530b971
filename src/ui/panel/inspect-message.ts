// A message under the inspector: every field that it carries, under the names of TiKV's own protocols.

import { doomWords } from '../../projections/network/loss-words.ts';
import {
  capital,
  clock,
  commas,
  duration,
  nodeName,
  shown,
} from '../../projections/state/format.ts';
import type { Flight } from '../../projections/state/messages.ts';
import { operationOfCall } from '../../projections/cluster/questions.ts';
import { rpcName } from '../../projections/network/rpc-name.ts';
import type { World } from '../../projections/state/world.ts';
import { messageLabel } from '../../projections/network/message-label.ts';
import type { Message } from '../../tikv/node/message.ts';
import type { Micros } from '../../tikv/ids.ts';
import { field, NOTHING, type Field, type Inspected, type Way } from './inspected.ts';

export function inspectMessage(
  world: World,
  flight: Flight,
  lostAt: Micros | null,
  now: Micros,
): Inspected {
  return {
    ...NOTHING,
    title: capital(messageLabel(flight.message)),
    under: `${rpcName(flight.message)}, ${nodeName(flight.from)} to ${nodeName(flight.to)}, sent ${clock(flight.sentAt)}`,
    fields: [...snapshotFields(flight), ...fieldsOf(flight.message)],
    ways: waysOf(world, flight),
    remark: fateWords(flight, lostAt, now),
  };
}

/** A chunk: which part of the snapshot it is. Of the data only the length is shown. */
function snapshotFields({ message }: Flight): Field[] {
  if (message.type !== 'snapshot-chunk') return [];
  const { head, chunk, of, bytes, data } = message;
  const snapshot = head?.message.snapshot;
  return [
    ...(snapshot === undefined
      ? []
      : [
          field(
            'snapshot',
            `to ${commas(snapshot.metadata.index)}`,
            'The last log entry that the snapshot includes.',
          ),
        ]),
    field('chunk', `${chunk} of ${of}`, 'Chunk 0 is the Raft message. The others carry the data.'),
    field('data', `${commas(data.length)} bytes`, 'The data in this chunk.'),
    field('bytes', commas(bytes), 'The size of the whole snapshot: every key of the Region.'),
  ];
}

function fateWords(flight: Flight, lostAt: Micros | null, now: Micros): string | null {
  if (now < flight.sentAt)
    return `Not sent yet at this moment. It leaves at ${clock(flight.sentAt)}.`;
  if (lostAt !== null) return `Lost at ${clock(lostAt)}.`;
  if (flight.heldAt !== null)
    return `Held since ${clock(flight.heldAt)}. Release it to let it go on.`;
  const end = flight.lostAt ?? flight.arrivesAt;
  if (flight.doomed !== null) return doomWords(flight);
  return end === null ? null : `Arrives at ${clock(end)}, in ${duration(end - now)}.`;
}

function waysOf(world: World, flight: Flight): Way[] {
  const { from, to, kind, message } = flight;
  const ways: Way[] = [];
  if (kind === 'client' || kind === 'client-answer') {
    const client = kind === 'client' ? from : to;
    const op = 'id' in message ? operationOfCall(world, client, message.id)?.op : undefined;
    if (op !== undefined)
      ways.push({ words: `operation ${op} of ${nodeName(client)}`, to: { type: 'operation', op } });
  }
  if (message.type === 'raft') {
    const index = message.message.entries.at(-1)?.index;
    if (index !== undefined) ways.push({ words: `entry ${index}`, to: { type: 'entry', index } });
  }
  ways.push({ words: nodeName(from), to: { type: 'node', node: from } });
  ways.push({ words: nodeName(to), to: { type: 'node', node: to } });
  ways.push({ words: `link ${nodeName(from)} to ${nodeName(to)}`, to: { type: 'link', from, to } });
  return ways;
}

const MEANS: Readonly<Record<string, string>> = {
  msg_type: 'The kind of message, as eraftpb.proto names it.',
  type: 'The kind of message.',
  to: 'The receiving peer.',
  from: 'The sending peer.',
  term: 'The sender’s term. In a pre-vote, the term that it would start.',
  log_term: 'The term of the entry at index. The receiver’s entry there must have the same term.',
  index: 'The entry before the new ones, or the last entry that an answer is about.',
  entries: 'The new log entries.',
  commit: 'The sender’s commit index.',
  commit_term: 'The term of the entry at the commit index.',
  reject: 'Whether the answer is no.',
  reject_hint: 'The last index where both logs may still match.',
  request_snapshot: 'The follower asks for a snapshot up to this index. 0 means that it does not.',
  context: 'The answer returns it unchanged, so that the sender knows which read was confirmed.',
  priority: 'A peer does not vote for one with a lower priority.',
  region_id: 'The Region that this message belongs to.',
  conf_ver: 'Grows with every membership change of the Region.',
  version: 'Grows with every split or merge of the Region.',
  start_ts: 'The transaction reads the data as of this timestamp.',
  commit_ts: 'Reads from this timestamp on see the writes.',
  primary: 'The key that decides the whole transaction: it commits when this key does.',
  key: 'The key.',
  value: 'The value.',
  store_id: 'The store of that peer.',
  stream: 'The sender’s number for this stream of chunks.',
  ok: 'Whether everything arrived.',
  why: 'Why the receiver stopped the stream.',
  id: 'The number of this request. The answer has the same one.',
};

const MOST = 30;
const DEEPEST = 3;

function fieldsOf(message: Message): Field[] {
  const found: Field[] = [];
  if (message.type === 'raft') {
    const { message: core, ...around } = message;
    spread('', core, { found, depth: 0 });
    spread('', { ...around, type: undefined }, { found, depth: 0 });
  } else if (message.type === 'snapshot-chunk') {
    const { regionId, stream } = message;
    spread('', { regionId, stream }, { found, depth: 0 });
  } else spread('', message, { found, depth: 0 });
  return found.slice(0, MOST);
}

const protoName = (name: string): string =>
  name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** Adds a field for each plain value inside, by its path. */
function spread(path: string, value: unknown, into: { found: Field[]; depth: number }): void {
  const { found, depth } = into;
  if (value === undefined) return;
  const last = path.slice(path.lastIndexOf('.') + 1);
  // The number of a request is a name, not an amount.
  const plain = last === 'id' && typeof value === 'number' ? `${value}` : plainWords(value, depth);
  if (plain !== null) {
    found.push(field(path, plain, MEANS[last] ?? `The field ${path} of this message.`));
    return;
  }
  for (const [name, inner] of Object.entries(value as Record<string, unknown>))
    spread(path === '' ? protoName(name) : `${path}.${protoName(name)}`, inner, {
      found,
      depth: depth + 1,
    });
}

/** Null: something with fields of its own. */
function plainWords(value: unknown, depth: number): string | null {
  if (value === null) return 'none';
  if (typeof value === 'number') return commas(value);
  if (typeof value === 'string') return value === '' ? 'none' : shown(value);
  if (typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return value.length === 0 ? 'none' : listWords(value);
  return depth >= DEEPEST ? '…' : null;
}

function listWords(items: readonly unknown[]): string {
  const first = items[0] as { readonly index?: unknown; readonly term?: unknown } | null;
  if (typeof first?.index === 'number')
    return (items as { index: number; term: number }[])
      .map(({ index, term }) => `${index} (term ${term})`)
      .slice(0, 4)
      .join(', ');
  return items.every((item) => typeof item !== 'object')
    ? items.slice(0, 6).map(String).join(', ')
    : `${items.length}`;
}
