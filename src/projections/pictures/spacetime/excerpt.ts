// Selects the part of a space-time diagram to draw or export: a limited number of items, and each node's state during
// that time.

import { countWhile } from '../../../base/sorted.ts';
import { t } from '../../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import type { Interval } from '../../topics/journal/search.ts';
import { STATE_LABELS } from '../../topics/pd/pd-group-words.ts';
import type { LaneChange, Diagram, DiagramItem, LaneState } from './diagram.ts';

export interface Excerpt {
  readonly span: Interval;
  readonly items: readonly DiagramItem[];
  /** The number of earlier items in the range that did not fit. */
  readonly omitted: number;
}

/** Returns the latest items in a range. If some do not fit, the span starts at the first one that does. */
export function excerptOf(diagram: Diagram, range: Interval, limit: number): Excerpt {
  const all = diagram.within(range);
  const items = all.slice(-limit);
  const omitted = all.length - items.length;
  const from = omitted > 0 ? Math.max(range.from, items[0]!.at) : range.from;
  return { span: { from, to: range.to }, items, omitted };
}

/** Returns a range that ends at `to` and holds about `count` items. It starts after a pause if there is one nearby. */
export function rangeUpTo({ items }: Diagram, to: Micros, count: number): Interval {
  const end = countWhile(items, ({ at }) => at <= to);
  let first = Math.max(0, end - count);
  const pause = (i: number): Micros => items[i]!.at - (items[i - 1]?.at ?? -Infinity);
  const last = Math.min(end - 1, first + count / 3);
  for (let i = first + 1; i <= last; i++) if (pause(i) > pause(first)) first = i;
  return { from: Math.min(to, items[first]?.at ?? to), to };
}

export interface StatePeriod extends Interval {
  readonly state: LaneState;
  readonly term: number;
}

/** Returns a node's state changes. If the journal no longer has the last change, the state is taken from `world`. */
function changesOf(diagram: Diagram, world: World, node: NodeId): LaneChange[] {
  const changes = diagram.changes.get(node) ?? [];
  const known = new Set(changes.map(({ region }) => region));
  const older: LaneChange[] = Object.values(world.replicas[node] ?? {})
    .filter(({ region, role }) => role === 'leader' && !known.has(region))
    .map(({ region, term }) => ({ at: 0, region, state: 'leader', term }));
  const status = world.nodes[node]?.status;
  if (!known.has(null) && status !== undefined && status !== 'up')
    older.push({ at: 0, region: null, state: status === 'paused' ? status : 'down', term: 0 });
  return [...older, ...changes];
}

export interface DiagramLane {
  readonly node: NodeId;
  /** The node's role at the end of the span. */
  readonly role: string;
  readonly periods: readonly StatePeriod[];
}

/** Builds a node's lane. A store has a Raft role in each Region, so roles are shown only for a single Region. */
export function laneIn(
  diagram: Diagram,
  world: World,
  node: NodeId,
  { span, regions }: { span: Interval; regions: readonly RegionId[] },
): DiagramLane {
  const roles = new Map<RegionId, LaneChange>();
  const only = regions.length === 1 ? regions[0] : undefined;
  const periods: StatePeriod[] = [];
  let status: LaneState = 'up';
  let open: Omit<StatePeriod, 'to'> = { from: span.from, state: status, term: 0 };
  for (const change of changesOf(diagram, world, node)) {
    if (change.at > span.to) break;
    if (change.region === null) status = change.state;
    else roles.set(change.region, change);
    if (status === 'down') roles.clear();
    const role = status === 'up' && only !== undefined ? roles.get(only) : undefined;
    const now = { state: role?.state ?? status, term: role?.term ?? 0 };
    if (now.state === open.state && now.term === open.term) continue;
    if (change.at > open.from) periods.push({ ...open, to: change.at });
    open = { ...now, from: Math.max(span.from, change.at) };
  }
  periods.push({ ...open, to: span.to });
  const led = regions.filter((region) => roles.get(region)?.state === 'leader');
  return { node, periods, role: roleWords(node, open, led) };
}

function roleWords(
  node: NodeId,
  { state, term }: Omit<StatePeriod, 'to'>,
  led: RegionId[],
): string {
  if (state === 'leader') return t('leads term {term}', { term });
  if (state !== 'up') return STATE_LABELS[state]();
  const [region] = led;
  if (led.length > 1)
    return t('leads {count, plural, one {# Region} other {# Regions}}', { count: led.length });
  if (region !== undefined) return t('leads R{region}', { region });
  if (node.startsWith('c')) return t('client');
  return node.startsWith('s') ? t('store') : '';
}
