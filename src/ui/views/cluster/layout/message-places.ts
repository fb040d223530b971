// Gives each message in flight its path and its words, and places it for the moment shown so that no two pills overlap.

import { pairs, sort } from 'd3';
import { t } from '../../../../language/translate.ts';
import { isRoutine, messageStyle } from '../../../../projections/pictures/cluster/message-style.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import { isSending, type Tone } from '../../../../projections/pictures/cluster/parts.ts';
import { connects } from '../../../../projections/pictures/cluster/store-groups.ts';
import type { Flight } from '../../../../projections/state/messages.ts';
import type { World } from '../../../../projections/state/world.ts';
import { messageLabel } from '../../../../projections/topics/network/message-label.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { centreOf, mix, overlaps, type Box } from '../../../drawing/geometry.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import { laneLength, pointOn, progressOf } from '../../../drawing/message-path.ts';
import { placesInGap } from './gap-places.ts';
import { boxIn, idOf, LABEL_HEIGHT, type PicturePlan } from './layout.ts';
import type { DrawnCluster, PictureLine } from './lines.ts';
import { labelWidth, type Routes } from './routes.ts';

const LABELED_MAX = 6;
/** In a narrower column, a pill on a card's log would cover its text too. */
const WIDE_COLUMN = 240;

/** A routine message is drawn as a small tick, unless the user has interfered with it. */
export const isTick = (flight: Flight): boolean =>
  isRoutine(flight) && flight.heldAt === null && flight.moved === null;

/**
 * Whether every message keeps its trail, and its words even over a card. The ring has room to avoid that, and under
 * traffic there are too many messages.
 */
export const followsEachMessage = ({ shape, topic }: PicturePlan): boolean =>
  shape === 'grid' && topic !== 'load';

/** Whether a store is reporting a split or fetching a timestamp. Its long way to PD would cut across the grid. */
export function isStoreErrand(
  { message, from, to, heldAt }: Flight,
  stores: readonly NodeId[],
): boolean {
  const type =
    message.type === 'pd-request'
      ? message.call.type
      : message.type === 'pd-response'
        ? message.answer.type
        : '';
  return (
    heldAt === null && /^(tso|report-)/.test(type) && stores.some((it) => it === from || it === to)
  );
}

/**
 * Returns a test for the messages that Requests send all the time: their clients' calls, and the replication in every
 * Region that no request of the user's is waiting for.
 */
export function routineOfRequests({ senders, clients }: Overview): (flight: Flight) => boolean {
  if (senders === undefined) return () => false;
  const sending = clients.filter(isSending).map(({ node }) => node);
  const awaited = clients.flatMap(({ awaits = [] }) => awaits.map(({ region }) => region));
  return ({ kind, from, to, region, heldAt }) =>
    heldAt === null &&
    (kind === 'append' || kind === 'append-answer'
      ? !awaited.some((each) => each === region)
      : sending.includes(from) || sending.includes(to));
}

interface Gap {
  readonly y: number;
  readonly places: readonly Box[];
}

interface Message {
  readonly flight: Flight;
  readonly lane: Lane;
  readonly tone: Tone;
  readonly words: string | null;
  /** The positions along the lane between which the message's pill travels. */
  readonly clear: readonly number[];
  /** Whether the pill may cover a card, because its path has no free space. */
  readonly mayCover?: boolean;
  /** The pill's places in the gaps between the rows that it passes. Where it would cover a card, it moves to the nearest. */
  readonly gaps?: readonly Gap[];
  /** Whether the pill may cover a card wherever it hides no tile, note or log entry. */
  readonly hasFreeWay?: boolean;
}

export function messageOf(
  world: World,
  flight: Flight,
  { layout, routes }: Pick<DrawnCluster, 'layout' | 'routes'>,
  hasNumbers: boolean,
): Message | null {
  const { from, to, region, message: content } = flight;
  const { stores, topic } = layout.plan;
  const { startKey = '' } = layout.ranges.findLast((it) => it.region === region) ?? {};
  const isWide = boxIn(layout.boxes, idOf.column(startKey)).width >= WIDE_COLUMN;
  // Under traffic, the entries of a narrow column share one line, or their dots would litter its cards.
  const hasOwnLine = content.type === 'raft' && (isWide || topic !== 'load');
  const index = hasOwnLine ? content.message.entries.at(-1)?.index : undefined;
  const lane = routes.between(from, to, region, content.type === 'snapshot-chunk' ? 'data' : index);
  if (lane === null) return null;
  const look = messageStyle(world, flight);
  const tone = flight.doomed === null ? look.tone : 'fault';
  if (isTick(flight)) return { flight, lane, tone, words: null, clear: [] };
  const message = (hasNumbers ? null : look.words) ?? messageLabel(flight.message);
  const words = flight.heldAt === null ? message : t('{message} (held back)', { message });
  const mayCover = followsEachMessage(layout.plan);
  const isBetweenRows = mayCover && stores.includes(from) && stores.includes(to);
  const clear = isBetweenRows ? [] : routes.clearParts(lane, labelWidth(words, true));
  if (clear.length > 0 || !mayCover) return { flight, lane, tone, words, clear };
  // Stop short of both ends, so that the pill does not hide what it leaves or what it reaches.
  const margin = Math.min(0.4, LABEL_HEIGHT / 2 / laneLength(lane));
  const rows = stores.map((store) => boxIn(layout.boxes, store));
  const [first = 0, last = 0] = [from, to]
    .map((store) => stores.indexOf(store))
    .toSorted((a, b) => a - b);
  // A single entry in a wide column need not wait in a gap, because it has empty cells in its way.
  const hasFreeWay = content.type === 'raft' && content.message.entries.length === 1 && isWide;
  const passed = isBetweenRows ? rows.slice(first, last + 1) : [];
  const gaps = pairs(passed, (above, below) => (above.y + above.height + below.y) / 2).map((y) => ({
    y,
    places: placesInGap(routes, lane, y, labelWidth(words, true)),
  }));
  return { flight, lane, tone, words, clear: [margin, 1 - margin], mayCover, gaps, hasFreeWay };
}

interface Surroundings {
  readonly labels: readonly Box[];
  readonly textBox: Box | undefined;
  readonly isCrowded?: boolean;
  /** The exchange that a labeled line already tells, so its messages need no words of their own. */
  readonly told?: PictureLine['exchange'];
}

export function positionsAt(
  messages: readonly Message[],
  now: Micros,
  routes: Routes,
  { labels, textBox, isCrowded, told }: Surroundings,
) {
  const taken = [...labels];
  // Label each lane only once, because the chunks of a snapshot would all have the same text.
  const laneLabels = new Map<Lane, string | null>();
  const positions = messages.flatMap((message) => {
    const { flight, lane, words, clear, mayCover, gaps = [], hasFreeWay } = message;
    const progress = progressOf(flight, now);
    if (progress === null) return [];
    const part = mix(clear[0] ?? 0, clear.at(-1) ?? 1, progress);
    const point = pointOn(lane, part);
    const width = labelWidth(words ?? '', true);
    const onLane = routes.labelAt(point, width);
    const inGaps = sort(gaps, ({ y }) => Math.abs(y - point.y)).flatMap(({ places }) => places);
    const staysOnLane = hasFreeWay
      ? !routes.texts.some((it) => overlaps(it, onLane))
      : routes.isClear(onLane);
    const isFree = (place: Box): boolean => !taken.some((other) => overlaps(other, place));
    const places = gaps.length === 0 || staysOnLane ? [onLane, ...inGaps] : inGaps;
    // A held message stays where it is, so it moves along its lane if another pill is in its place.
    const others = flight.heldAt === null ? [] : sort(clear, (it) => Math.abs(it - part));
    const aside = others.map((it) => routes.labelAt(pointOn(lane, it), width));
    const usual = [...places, ...aside].find(isFree) ?? onLane;
    const isOnText = textBox !== undefined && overlaps(usual, textBox);
    const box = isOnText ? { ...usual, x: textBox.x + textBox.width } : usual;
    const hasWords =
      words !== null &&
      !(told && connects(told, flight.from, flight.to)) &&
      laneLabels.get(lane) !== words &&
      taken.length < labels.length + LABELED_MAX &&
      (mayCover === true || routes.isClear(box)) &&
      (gaps.length === 0 || usual !== onLane || places.includes(onLane)) &&
      isFree(box);
    if (hasWords) {
      taken.push(box);
      laneLabels.set(lane, words);
    }
    // Among the many messages of traffic, one without words passes behind the cards.
    if (!hasWords && isCrowded && !routes.isClear({ ...point, width: 1, height: 1 })) return [];
    return [[flight.id, { ...(hasWords ? centreOf(box) : point), part, hasWords }] as const];
  });
  return new Map(positions);
}
