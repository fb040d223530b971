// Builds the side panel's details for a selected link or message. Message fields keep their TiKV protocol names.

import { printable } from '../../../base/printable.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { flightById } from '../../../projections/state/flights.ts';
import {
  capital,
  clock,
  commas,
  duration,
  percent,
  series,
  shown,
} from '../../../projections/state/format.ts';
import type { Flight } from '../../../projections/state/messages.ts';
import { linkKey, newLink, type World } from '../../../projections/state/world.ts';
import { operationOfCall } from '../../../projections/topics/cluster/selectors.ts';
import { pendingLossWords } from '../../../projections/topics/network/loss-words.ts';
import { messageLabel } from '../../../projections/topics/network/message-label.ts';
import { rpcName } from '../../../projections/topics/network/rpc-name.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import { entityName } from '../../actions/table/entity-name.ts';
import {
  field,
  toEntry,
  toLink,
  protoField,
  type SelectionFacts,
  type Field,
  type FactCell,
} from './facts.ts';
import type { LinkState } from '../../../projections/state/cluster.ts';
import { advice } from '../../../projections/topics/wording/advice.ts';

/** Describes a link, with a column for each direction because their properties can differ. */
export function linkFacts(world: World, from: NodeId, to: NodeId, both: boolean): SelectionFacts {
  const linkOf = (a: NodeId, b: NodeId): LinkState =>
    world.links[linkKey(a, b)] ?? newLink(world, a, b);
  const directions = [linkOf(from, to), linkOf(to, from)];
  const row = (name: string, value: (link: LinkState) => string): FactCell[] => [
    name,
    ...directions.map(value),
  ];
  const rows = [
    row(t('state'), ({ cut, cutSince }) =>
      cut ? t('cut since {time}', { time: clock(cutSince ?? 0) }) : t('connected'),
    ),
    row(t('latency'), ({ latency, jitter }) => `${duration(latency)} ±\u00a0${duration(jitter)}`),
    row(t('loss (context: a rate)'), (link) => percent(link.lossPerMillion)),
    row(t('duplicate (context: a rate)'), (link) => percent(link.duplicatePerMillion)),
    row(t('reorder (context: a rate)'), (link) => percent(link.reorderPerMillion)),
    row(t('sent'), (link) => commas(link.sent)),
    row(t('delivered'), (link) => commas(link.delivered)),
    row(t('lost'), (link) => commas(link.lost)),
    row(t('rate'), (link) => t('{count, number} a second', { count: link.rateBefore })),
  ];
  return {
    title: capital(entityName(world, { type: 'link', from, to, both })),
    state: '',
    parts: [{ heads: [t('Link'), toLink(from, to), toLink(to, from)], rows }],
    links: ['panel-messages', 'panel-links'],
  };
}

export function messageFacts(world: World, id: string, now: Micros): SelectionFacts | null {
  const flying = flightById(world, id);
  const loss = flying ? undefined : world.losses.find((each) => each.flight.id === id);
  const flight = flying ?? loss?.flight;
  if (flight === undefined) return null;
  return {
    title: capital(messageLabel(flight.message)),
    state: loss ? t('Lost at {time}.', { time: clock(loss.at) }) : deliveryWords(flight, now),
    parts: [
      { fields: routeFields(world, flight) },
      {
        title: rpcName(flight.message),
        fields: flatten('', contentOf(flight.message), 0).slice(0, FIELDS_MAX),
      },
    ],
    links: ['panel-messages'],
  };
}

function deliveryWords(flight: Flight, now: Micros): string {
  if (flight.heldAt !== null)
    return paragraph([
      t('Held since {time}.', { time: clock(flight.heldAt) }),
      advice('release', t('Release it to let it go on.')),
    ]);
  if (flight.doomed !== null) return pendingLossWords(flight) ?? '';
  const end = flight.arrivesAt;
  return end === null
    ? ''
    : t('Arrives at {time}, in {left}.', { time: clock(end), left: duration(end - now) });
}

function routeFields(world: World, { from, to, kind, message, sentAt }: Flight): Field[] {
  const fields = [
    field(t('Link'), toLink(from, to)),
    field(t('sent (context: at a time)'), clock(sentAt)),
  ];
  if ((kind === 'client' || kind === 'client-answer') && 'id' in message) {
    const op = operationOfCall(world, kind === 'client' ? from : to, message.id)?.op;
    if (op !== undefined)
      fields.push(
        field(t('Client'), { words: t('Operation {op}', { op }), to: { type: 'operation', op } }),
      );
  }
  if (message.type === 'raft') {
    const index = message.message.entries.at(-1)?.index;
    if (index !== undefined) fields.push(field(t('Log'), toEntry(message.regionId, index)));
  }
  return fields;
}

const FIELDS_MAX = 30;
const DEPTH_MAX = 3;

/** Returns a message's fields for display, with Raft's own before the envelope's. Snapshot data is reduced to its length. */
function contentOf(message: NodeMessage): object {
  if (message.type === 'raft') {
    const { message: core, type: _type, ...envelope } = message;
    return { ...core, ...envelope };
  }
  if (message.type !== 'snapshot-chunk') return message;
  const { head, chunk, of, data, bytes, regionId, stream } = message;
  return {
    snapshotIndex: head?.message.snapshot?.metadata.index,
    chunk: `${chunk}/${of}`,
    chunkBytes: data.length,
    totalBytes: bytes,
    regionId,
    stream,
  };
}

const protoName = (name: string): string =>
  name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** Returns a field for each primitive value, named by its path. */
function flatten(path: string, value: unknown, depth: number): Field[] {
  if (value === undefined) return [];
  // An id is not a quantity, so it gets no thousands separators.
  const isId = /(?:^|[._])(?:id|to|from)$/.test(path) && typeof value === 'number';
  const plain = isId ? `${value}` : plainWords(value, depth);
  if (plain !== null) return [protoField(path, plain)];
  return Object.entries(value as Record<string, unknown>).flatMap(([name, inner]) =>
    flatten(path === '' ? protoName(name) : `${path}.${protoName(name)}`, inner, depth + 1),
  );
}

/** Formats a value as text, or returns null for an object that should be expanded into its own fields. */
function plainWords(value: unknown, depth: number): string | null {
  if (value === null) return t('none');
  if (typeof value === 'number') return commas(value);
  if (typeof value === 'string') return value === '' ? t('none') : shown(value);
  if (typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return value.length === 0 ? t('none') : listWords(value);
  return depth >= DEPTH_MAX ? '…' : null;
}

function listWords(items: readonly unknown[]): string {
  const first = items[0] as { readonly index?: unknown; readonly term?: unknown } | null;
  if (typeof first?.index === 'number')
    return series(
      (items as { index: number; term: number }[])
        .slice(0, 4)
        .map(({ index, term }) => t('{index} (term {term})', { index, term })),
    );
  if (items.some((item) => typeof item === 'object')) return `${items.length}`;
  const words = items.slice(0, 6).map((item) => printable(String(item)));
  return words.join(', ');
}
