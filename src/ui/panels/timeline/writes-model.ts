// Computes the timeline's Writes row: a bar for each write. Under load, fast writes become a histogram.

import { t } from '../../../language/translate.ts';
import { requestWords } from '../../../projections/topics/clients/request-words.ts';
import { SLOW_FROM, slowWrites, latestProblemWrite } from './slow-writes.ts';
import { operation } from '../../../projections/topics/cluster/selectors.ts';
import { shown } from '../../../projections/state/format.ts';
import type { WriteMark } from '../../../projections/state/timeline.ts';
import type { World } from '../../../projections/state/world.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { histogram } from './histogram.ts';
import type { TimelineLayout } from './timeline-layout.ts';

export type WriteStatus = 'waiting' | 'done' | 'failed' | 'unknown';

export interface WriteBar extends Pick<WriteMark, 'op' | 'client' | 'startedAt' | 'endedAt'> {
  readonly ending: WriteStatus;
  /** The request as shown on the client's card, such as `put a 1`, or null once the operation is too old to be retained. */
  readonly line: string | null;
  /** The request as a phrase, such as `write a = 1`. */
  readonly operation: string;
  /** The bar's sub-row and the number of sub-rows, since overlapping bars share the row's height. */
  readonly lane: number;
  readonly lanes: number;
}

export interface WritesModel {
  /** The bars, in the order in which their writes were sent. */
  readonly bars: readonly WriteBar[];
  /** Groups of overlapping writes, only some of which have a bar. */
  readonly crowds: readonly { readonly at: Micros; readonly count: number }[];
  /** Under load, the number of writes completed in each bucket. */
  readonly counts: readonly number[] | null;
  /** The operation id of the write that gets a “Why?” button, if it is in view. */
  readonly problemOp: number | null;
}

/** With more visible writes than this, ordinary ones are drawn as a histogram instead of as bars. */
const BARS_MAX = 16;
const LANES_MAX = 3;
/** In a group narrower than this, separate lanes would be too small to see, so only one is used. */
const MIN_GROUP_WIDTH = 36;
/** The radius of the status icon at a bar's end. */
export const END_RADIUS = 7;

function writeStatusOf({ outcome }: WriteMark): WriteStatus {
  if (outcome === null) return 'waiting';
  if (outcome === 'ok') return 'done';
  return outcome === 'failed' ? 'failed' : 'unknown';
}

// Untranslated: these are console lines.
function lineOf(request: ClientRequest): string {
  if (request.type === 'put') return `put ${shown(request.key)} ${shown(request.value)}`;
  if (request.type === 'move') return `move ${request.amount}`;
  return 'key' in request ? `${request.type} ${shown(request.key)}` : request.type;
}

interface Placed {
  readonly write: WriteMark;
  readonly from: number;
  readonly to: number;
}

/** Groups consecutive bars that overlap. */
function groupsOf(placed: readonly Placed[]): Placed[][] {
  const groups: Placed[][] = [];
  let end = -Infinity;
  for (const each of placed) {
    if (each.from >= end) groups.push([]);
    groups.at(-1)?.push(each);
    end = Math.max(end, each.to);
  }
  return groups;
}

/** Assigns overlapping bars to lanes. The writes in `preferred` take priority, then failed ones, then the longest. */
function lanesOf(group: readonly Placed[], preferred: readonly (number | null)[]): Placed[][] {
  const rank = ({ write }: Placed): number =>
    preferred.includes(write.op) ? 2 : Number(write.outcome !== 'ok' && write.outcome !== null);
  const width = Math.max(...group.map(({ to }) => to)) - (group[0]?.from ?? 0);
  const maxLanes = width < MIN_GROUP_WIDTH ? 1 : LANES_MAX;
  const lanes: Placed[][] = [];
  const byPriority = group.toSorted((a, b) => rank(b) - rank(a) || b.to - b.from - (a.to - a.from));
  for (const each of byPriority) {
    const free = lanes.find((lane) =>
      lane.every((other) => each.to <= other.from || each.from >= other.to),
    );
    if (free !== undefined) free.push(each);
    else if (lanes.length < maxLanes) lanes.push([each]);
  }
  const start = (lane: readonly Placed[]): number => Math.min(...lane.map(({ from }) => from));
  return lanes.toSorted((a, b) => start(a) - start(b));
}

function barOf(world: World, write: WriteMark, lane: number, lanes: number): WriteBar {
  const { op, client, startedAt, endedAt } = write;
  const request = operation(world, op)?.request;
  return {
    op,
    client,
    startedAt,
    endedAt,
    ending: writeStatusOf(write),
    line: request === undefined ? null : lineOf(request),
    operation: request === undefined ? t('write') : requestWords(request),
    lane,
    lanes,
  };
}

/** Computes the Writes row. `explained` is the operation in the open “Why?” panel, which always gets a bar. */
export function writesModel(
  world: World,
  now: Micros,
  layout: TimelineLayout,
  explained: number | null,
): WritesModel {
  const { writes } = world.timeline;
  const { from, to } = layout.window;
  const inView = writes.filter((write) => write.startedAt <= to && (write.endedAt ?? now) >= from);
  const slow = slowWrites(writes);
  const problemOp = latestProblemWrite(writes, slow)?.op ?? null;
  const isLoad = inView.length > BARS_MAX;
  const standsOut = ({ op, outcome, startedAt }: WriteMark): boolean =>
    outcome === null ? now - startedAt > SLOW_FROM : outcome !== 'ok' || slow.has(op);
  const placed = inView
    .filter((write) => !isLoad || write.op === explained || standsOut(write))
    .map((write) => {
      const end = layout.x(write.endedAt ?? now);
      const start = Math.min(layout.x(write.startedAt), end - END_RADIUS);
      return { write, from: start, to: end + END_RADIUS };
    })
    .toSorted((a, b) => a.from - b.from);
  const groups = groupsOf(placed).map((group) => {
    const lanes = lanesOf(group, [problemOp, explained]);
    const bars = lanes.flatMap((lane, i) =>
      lane.map(({ write }) => barOf(world, write, i, lanes.length)),
    );
    const at = Math.min(...group.map(({ write }) => write.startedAt));
    return { bars, at, count: group.length };
  });
  const bars = groups.flatMap((group) => group.bars).toSorted((a, b) => a.startedAt - b.startedAt);
  const doneAt = inView.flatMap(({ outcome, endedAt }) =>
    outcome === 'ok' && endedAt !== null ? [endedAt] : [],
  );
  return {
    bars,
    crowds: groups
      .filter((group) => group.count > group.bars.length)
      .map(({ at, count }) => ({ at, count })),
    counts: isLoad ? histogram(layout, doneAt) : null,
    problemOp: bars.some(({ op }) => op === problemOp) ? problemOp : null,
  };
}
