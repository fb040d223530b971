// Builds the event list, whose lines follow the journal's order. Consecutive heartbeats share one line, and a missed
// heartbeat gets its own. Messages that one step sent to several stores also share a line.

import { rich, t, type TextPart } from '../../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { heartbeatDue, operation, storesOf } from '../../topics/cluster/selectors.ts';
import { spaceOfRequest } from '../../../tikv/client/request.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { mapRegions, regionAt } from '../../topics/cluster/region-map.ts';
import { keysNamed } from '../../topics/transactions/stages.ts';
import { linkKey, newLink, type World } from '../../state/world.ts';
import type { EventLine, Sending } from '../../topics/wording/event-line.ts';
import { explainEvent } from './explain-event.ts';
import { sendingParts } from './network.ts';
import { nodeNames } from '../../state/format.ts';
import type { ListLine } from '../../topics/wording/line.ts';

/** The maximum number of lines. The oldest are dropped first. */
const MAX_LINES = 20_000;
/** The maximum time between checks for overdue heartbeats, since a replica may start expecting them at any time. */
const RECHECK_INTERVAL: Micros = 100_000;

interface HeartbeatCounts {
  count: number;
  lost: number;
  late: number;
}

export interface EventList {
  lines: ListLine[];
  /** The number of dropped lines, which is needed to find a line's position from its number. */
  dropped: number;
  /** If the newest line is about sent messages, its grouping key. Messages with the same key are merged into it. */
  sending: string | null;
  /** The running count of heartbeats, or null if the newest line is about something else. */
  beats: HeartbeatCounts | null;
  /** When each overdue follower last heard from its leader, so that a missed heartbeat is reported only once. */
  overdue: Record<string, number>;
  /** No heartbeat can become overdue before this time. */
  nextOverdueCheck: Micros;
}

export const newEventList = (): EventList => ({
  lines: [],
  dropped: 0,
  sending: null,
  beats: null,
  overdue: {},
  nextOverdueCheck: -1,
});

/** Adds one record to the list. Call this before `foldRecord`, because `world` must be the state before the record. */
export function listRecord(list: EventList, world: World, record: JournalRecord): void {
  if (record.at > world.at) listOverdue(list, world, record);
  if (isHeartbeatSent(record)) return listHeartbeat(list, world, record);
  const eventLine = explainEvent(world, record);
  if (eventLine !== null) add(list, world, record, eventLine);
}

/** The Regions that the operation has sent requests to or, if it has only just started, the Regions of its keys. */
function regionsOfOp(world: World, { event }: JournalRecord, op: number): RegionId[] {
  if (event.type !== 'client/op-started')
    return operation(world, op)?.tries?.map(({ region }) => region) ?? [];
  const space = spaceOfRequest(event.request);
  const map = mapRegions(world);
  return keysNamed(event.request).flatMap((key) => regionAt(map, boundOf(space, key)) ?? []);
}

/**
 * Rewinds the list for a history that branches off at `world` and shares the first `shared` records with this one.
 * `kept` holds the newest of those records.
 */
export function rewoundList(
  list: EventList,
  world: World,
  { shared, kept }: { readonly shared: number; readonly kept: readonly JournalRecord[] },
): EventList {
  const lines = list.lines.filter(({ n }) => n < shared);
  const rewound = { ...newEventList(), lines, dropped: list.dropped };
  const last = lines.at(-1);
  if (last?.glyph === 'heartbeats') {
    lines.pop();
    for (const record of kept.slice(Math.max(0, last.n - (kept[0]?.n ?? 0))))
      if (isHeartbeatSent(record)) listHeartbeat(rewound, world, record);
  }
  // Mark heartbeats that are already overdue as reported, so that they are not listed twice.
  for (const store of storesOf(world))
    for (const replica of Object.values(world.replicas[store] ?? {}))
      if ((heartbeatDue(world, replica) ?? Infinity) < world.at)
        rewound.overdue[`${store} ${replica.region}`] = replica.heardAt ?? 0;
  return rewound;
}

function push(list: EventList, line: ListLine): void {
  list.lines.push(line);
  // Drop lines in batches, because removing one at a time would shift the whole array each time.
  const excess = list.lines.length - MAX_LINES;
  if (excess <= MAX_LINES / 4) return;
  list.lines = list.lines.slice(excess);
  list.dropped += excess;
}

function lineOf(record: JournalRecord, eventLine: EventLine): ListLine {
  return {
    n: record.n,
    lastN: record.n,
    at: record.at,
    glyph: eventLine.glyph,
    family: eventLine.family,
    parts: eventLine.parts,
    nodes: eventLine.nodes,
    region: eventLine.region ?? null,
    namesRegion: eventLine.namesRegion ?? false,
    index: eventLine.index ?? null,
    op: eventLine.op ?? null,
    act: eventLine.act ?? null,
  };
}

function add(list: EventList, world: World, record: JournalRecord, eventLine: EventLine): void {
  list.beats = null;
  const { sending, op } = eventLine;
  const key = sending === undefined ? null : sendingKey(record, sending);
  const last = list.lines.at(-1);
  if (sending === undefined || last === undefined || key !== list.sending)
    push(list, {
      ...lineOf(record, eventLine),
      ...(op !== undefined && { opRegions: regionsOfOp(world, record, op) }),
    });
  else {
    const nodes = [...last.nodes, ...eventLine.nodes.slice(1)];
    const parts = sendingParts(sending, nodes.slice(1));
    list.lines[list.lines.length - 1] = { ...last, nodes, lastN: record.n, parts };
  }
  list.sending = key;
}

/** A grouping key shared by messages that a node sends in one step and that differ only in their receivers. */
const sendingKey = ({ at, cause }: JournalRecord, { from, entries }: Sending): string =>
  [at, from, cause?.node, cause?.n, entries].join(' ');

function isHeartbeatSent({ event }: JournalRecord): boolean {
  return (
    event.type === 'network/sent' &&
    event.message.type === 'raft' &&
    event.message.message.msgType === 'MsgHeartbeat'
  );
}

/** Whether a link is slower than the cluster's settings and zones specify. */
function isSlow(world: World, key: string): boolean {
  const link = world.links[key];
  if (link?.changed !== true) return false;
  const usual = newLink(world, link.from, link.to);
  return link.latency + link.jitter > usual.latency + usual.jitter;
}

function listHeartbeat(list: EventList, world: World, record: JournalRecord): void {
  const { event } = record;
  if (event.type !== 'network/sent') return;
  const beats = list.beats ?? { count: 0, lost: 0, late: 0 };
  beats.count += 1;
  if (event.arrivesAt === null && event.lostAt !== null) beats.lost += 1;
  if (isSlow(world, linkKey(event.from, event.to))) beats.late += 1;
  const last = list.beats === null ? undefined : list.lines.at(-1);
  const line = heartbeatsLine(last?.n ?? record.n, record, { ...beats });
  if (last === undefined) push(list, line);
  else list.lines[list.lines.length - 1] = line;
  list.beats = beats;
}

/** The next heartbeat replaces this line, usually before anyone has read it. So it is worded only on demand. */
function heartbeatsLine(n: number, newest: JournalRecord, beats: HeartbeatCounts): ListLine {
  let parts: TextPart[] | undefined;
  return {
    n,
    lastN: newest.n,
    at: newest.at,
    glyph: 'heartbeats',
    family: 'replication',
    get parts() {
      return (parts ??= beatsParts(beats));
    },
    nodes: [],
    region: null,
    namesRegion: false,
    index: null,
    op: null,
    act: null,
  };
}

function beatsParts({ count, lost, late }: HeartbeatCounts): TextPart[] {
  const heartbeats = t('{count, plural, one {# heartbeat} other {# heartbeats}}', { count });
  if (lost === 0)
    return late === 0
      ? rich('{heartbeats}, all on time', { heartbeats })
      : rich('{heartbeats}, {late} on a slow link', { heartbeats, late });
  return late === 0
    ? rich('{heartbeats}, {lost} lost', { heartbeats, lost })
    : rich('{heartbeats}, {lost} lost, {late} on a slow link', { heartbeats, lost, late });
}

/**
 * Lists the heartbeats that were due before this record and have not arrived. The next check can wait until the
 * earliest deadline, because an arriving message can only postpone a deadline.
 */
function listOverdue(list: EventList, world: World, record: JournalRecord): void {
  if (record.at <= list.nextOverdueCheck) return;
  const late: { store: NodeId; due: number }[] = [];
  let next = record.at + RECHECK_INTERVAL;
  for (const store of storesOf(world)) {
    for (const replica of Object.values(world.replicas[store] ?? {})) {
      const due = heartbeatDue(world, replica);
      if (due === null) continue;
      if (due >= record.at) {
        next = Math.min(next, due);
        continue;
      }
      const key = `${store} ${replica.region}`;
      if (list.overdue[key] === replica.heardAt) continue;
      list.overdue[key] = replica.heardAt ?? 0;
      late.push({ store, due });
    }
  }
  list.nextOverdueCheck = next;
  if (late.length === 0) return;
  const due = Math.min(...late.map((each) => each.due));
  const stores = [...new Set(late.map(({ store }) => store))];
  list.beats = null;
  list.sending = null;
  const parts = rich('{stores} missed a heartbeat', { stores: nodeNames(stores) });
  const line = lineOf(record, { glyph: 'overdue', family: 'replication', nodes: stores, parts });
  push(list, { ...line, at: due });
}
