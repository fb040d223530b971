// A message under the inspector: every field that it carries, under the names of TiKV's own protocols.

import { printable } from '../../../base/printable.ts';
import { perLanguage, t } from '../../../language/translate.ts';
import { doomWords } from '../../../projections/topics/network/loss-words.ts';
import {
  capital,
  clock,
  commas,
  duration,
  nodeName,
  series,
  shown,
} from '../../../projections/state/format.ts';
import type { Flight } from '../../../projections/state/messages.ts';
import { operationOfCall } from '../../../projections/topics/cluster/questions.ts';
import { rpcName } from '../../../projections/topics/network/rpc-name.ts';
import type { World } from '../../../projections/state/world.ts';
import { messageLabel } from '../../../projections/topics/network/message-label.ts';
import type { Message } from '../../../tikv/node/message.ts';
import type { Micros } from '../../../tikv/ids.ts';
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
    under: t('{rpc}, {from} to {to}, sent {time}', {
      rpc: rpcName(flight.message),
      from: nodeName(flight.from),
      to: nodeName(flight.to),
      time: clock(flight.sentAt),
    }),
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
            t('to {index, number}', { index: snapshot.metadata.index }),
            t('The last log entry that the snapshot includes.'),
          ),
        ]),
    field(
      'chunk',
      t('{chunk} of {of}', { chunk, of }),
      t('Chunk 0 is the Raft message. The others carry the data.'),
    ),
    field('data', t('{count, number} bytes', { count: data.length }), t('The data in this chunk.')),
    field('bytes', commas(bytes), t('The size of the whole snapshot: every key of the Region.')),
  ];
}

function fateWords(flight: Flight, lostAt: Micros | null, now: Micros): string | null {
  if (now < flight.sentAt)
    return t('Not sent yet at this moment. It leaves at {time}.', { time: clock(flight.sentAt) });
  if (lostAt !== null) return t('Lost at {time}.', { time: clock(lostAt) });
  if (flight.heldAt !== null)
    return t('Held since {time}. Release it to let it go on.', { time: clock(flight.heldAt) });
  const end = flight.lostAt ?? flight.arrivesAt;
  if (flight.doomed !== null) return doomWords(flight);
  return end === null
    ? null
    : t('Arrives at {time}, in {left}.', { time: clock(end), left: duration(end - now) });
}

function waysOf(world: World, flight: Flight): Way[] {
  const { from, to, kind, message } = flight;
  const ways: Way[] = [];
  if (kind === 'client' || kind === 'client-answer') {
    const client = kind === 'client' ? from : to;
    const op = 'id' in message ? operationOfCall(world, client, message.id)?.op : undefined;
    if (op !== undefined)
      ways.push({
        words: t('operation {op} of {client}', { op, client: nodeName(client) }),
        to: { type: 'operation', op },
      });
  }
  if (message.type === 'raft') {
    const index = message.message.entries.at(-1)?.index;
    if (index !== undefined)
      ways.push({ words: t('entry {index}', { index }), to: { type: 'entry', index } });
  }
  ways.push({ words: nodeName(from), to: { type: 'node', node: from } });
  ways.push({ words: nodeName(to), to: { type: 'node', node: to } });
  ways.push({
    words: t('link {from} to {to}', { from: nodeName(from), to: nodeName(to) }),
    to: { type: 'link', from, to },
  });
  return ways;
}

const meanings = perLanguage((): Readonly<Record<string, string>> => ({
  msg_type: t('The kind of message, as eraftpb.proto names it.'),
  type: t('The kind of message.'),
  to: t('The receiving peer.'),
  from: t('The sending peer.'),
  term: t('The sender’s term. In a pre-vote, the term that it would start.'),
  log_term: t(
    'The term of the entry at index. The receiver’s entry there must have the same term.',
  ),
  index: t('The entry before the new ones, or the last entry that an answer is about.'),
  entries: t('The new log entries.'),
  commit: t('The sender’s commit index.'),
  commit_term: t('The term of the entry at the commit index.'),
  reject: t('Whether the answer is no.'),
  reject_hint: t('The last index where both logs may still match.'),
  request_snapshot: t(
    'The follower asks for a snapshot up to this index. 0 means that it does not.',
  ),
  context: t('The answer returns it unchanged, so that the sender knows which read was confirmed.'),
  priority: t('A peer does not vote for one with a lower priority.'),
  region_id: t('The Region that this message belongs to.'),
  conf_ver: t('Grows with every membership change of the Region.'),
  version: t('Grows with every split or merge of the Region.'),
  start_ts: t('The transaction reads the data as of this timestamp.'),
  commit_ts: t('Reads from this timestamp on see the writes.'),
  primary: t('The key that decides the whole transaction: it commits when this key does.'),
  key: t('The key.'),
  value: t('The value.'),
  store_id: t('The store of that peer.'),
  stream: t('The sender’s number for this stream of chunks.'),
  ok: t('Whether everything arrived.'),
  why: t('Why the receiver stopped the stream.'),
  id: t('The number of this request. The answer has the same one.'),
}));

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
    found.push(
      field(path, plain, meanings()[last] ?? t('The field {path} of this message.', { path })),
    );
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
  if (value === null) return t('none');
  if (typeof value === 'number') return commas(value);
  if (typeof value === 'string') return value === '' ? t('none') : shown(value);
  if (typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return value.length === 0 ? t('none') : listWords(value);
  return depth >= DEEPEST ? '…' : null;
}

function listWords(items: readonly unknown[]): string {
  const first = items[0] as { readonly index?: unknown; readonly term?: unknown } | null;
  if (typeof first?.index === 'number')
    return series(
      (items as { index: number; term: number }[])
        .slice(0, 4)
        .map(({ index, term }) => t('{index} (term {term})', { index, term })),
    );
  return items.every((item) => typeof item !== 'object')
    ? items
        .slice(0, 6)
        .map((item) => printable(String(item)))
        .join(', ')
    : `${items.length}`;
}
