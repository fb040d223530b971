// Lays out the lanes of the Timestamps figure: their bars, badges and arrows, and the labels for them.

import type { Hue } from '../../../../projections/pictures/figures/kit/figure.ts';
import type { Deed } from '../../../../projections/pictures/figures/timestamps/deeds.ts';
import {
  twoLineWords,
  deedHue,
  deedWords,
  instantWords,
  nameOf,
  overlapWords,
  ROLE_WORDS,
  spanWords,
  unseenEndWords,
} from '../../../../projections/pictures/figures/timestamps/lane-words.ts';
import type {
  Instant,
  Span,
  SpanKind,
} from '../../../../projections/pictures/figures/timestamps/spans.ts';
import { overlapsOf } from '../../../../projections/pictures/figures/timestamps/store-spans.ts';
import type {
  Party,
  TimestampsFacts,
} from '../../../../projections/pictures/figures/timestamps/timestamps-facts.ts';
import { isPdNode, type Micros } from '../../../../tikv/ids.ts';
import { around, sidesOf, type Box, type Point, type Segment } from '../../../drawing/geometry.ts';
import { beside, either, inside } from '../../../drawing/placer.ts';
import type { IconName } from '../../../components/icon.tsx';
import { leastType, type DrawingProps } from '../kit/drawing.ts';
import {
  labelLanes,
  layOutLanes,
  type Bar,
  type Lane,
  type LanesLayout,
} from '../kit/lanes-layout.ts';
import type { Named } from '../kit/name-card.tsx';
import type { Note, Wish } from '../kit/notes.tsx';
import type { Look } from '../kit/sheet.tsx';

export interface LanesAsk extends DrawingProps<TimestampsFacts> {
  readonly parties: readonly Party[];
  readonly top: number;
  /** The height of a lane together with its gap. */
  readonly pitch: number;
  readonly to: Micros;
}

interface PlacedBadge extends Point {
  readonly instant: Instant;
  readonly icon: IconName;
  readonly hue: Hue;
  readonly radius: number;
  readonly refs: readonly string[];
}

export interface TimestampsLanes {
  readonly layout: LanesLayout;
  readonly badges: readonly PlacedBadge[];
  /** The arrows from the store that served a read to its client. */
  readonly answers: readonly (Segment & { readonly hue: Hue })[];
  /** The area in which two stores hold a lease at once. */
  readonly overlap: Box | null;
  readonly notes: readonly Note[];
}

const SPANS: Readonly<Record<SpanKind, readonly [Hue, Look]>> = {
  election: ['election', 'soft'],
  down: ['cloth', 'wash'],
  leads: ['ink', 'solid'],
  'lease-left': ['ink', 'dashed'],
  'waits-out': ['lock', 'soft'],
  lease: ['commit', 'soft'],
  'no-lease': ['ink', 'outline'],
  suspended: ['lock', 'soft'],
  order: ['election', 'dashed'],
};

const BADGES: Readonly<Record<Instant['kind'], readonly [Hue, IconName]>> = {
  died: ['fault', 'close'],
  restart: ['ink', 'restart'],
  vote: ['election', 'check'],
  cut: ['fault', 'cut'],
};

const LOOKS: Readonly<Record<Party['role'], Named['look']>> = {
  leader: 'leader',
  follower: 'follower',
  candidate: 'candidate',
  elected: 'candidate',
  down: 'down',
  paused: 'down',
  client: 'follower',
};

function refsOf({ node, role }: Party): string[] {
  if (isPdNode(node)) return [node, 'pd'];
  return [role === 'client' ? `client:${node}` : `store:${node}`];
}

/** A mark refers to the newest span of its kind, preferring one on a highlighted store. */
function isNamed({ facts, isMarked }: LanesAsk, span: Span): boolean {
  const same = facts.spans.filter(({ kind }) => kind === span.kind);
  const pointedAt = same.filter(({ node }) => isMarked(`store:${node}`));
  if (pointedAt.length === 0) return span === same.at(-1);
  return span === pointedAt.findLast(({ node }) => node === span.node);
}

function spanBar(ask: LanesAsk, span: Span): Bar {
  const { kind, from, to } = span;
  const [hue, look] = SPANS[kind];
  const refs = isNamed(ask, span) ? [`mark:${kind}`] : [];
  const isMarked = refs.some(ask.isMarked);
  // Once a successor is waiting, “its lease runs on” may no longer be true, so use only the short wording.
  const labels = spanWords(span).slice(span === awaitedLease(ask)?.lease ? -1 : 0);
  return { key: `${kind}/${from}`, from, to, hue, look, labels, refs, isMarked };
}

/** A client's wait for a timestamp gets a bar only if it takes longer than this, or is the client's last operation. */
const BRIEF: Micros = 250_000;

function deedBars(ask: LanesAsk, client: string): Bar[] {
  const { deeds } = ask.facts;
  const own = deeds
    .filter((deed) => deed.client === client)
    .filter(
      ({ kind, from, to }, i, all) =>
        kind !== 'timestamp' || to - from > BRIEF || i === all.length - 1,
    );
  // Concurrent operations with the same result share a bar.
  const isTwin = (a: Deed, b: Deed | undefined): boolean =>
    b !== undefined && b.from < a.to && deedWords(a)[0] === deedWords(b)[0];
  return own.flatMap((deed, i): Bar[] => {
    const before = own[i - 1];
    const next = own[i + 1];
    if (isTwin(deed, next)) return [];
    const from = before !== undefined && isTwin(before, deed) ? before.from : deed.from;
    const isNewest = deed === deeds.findLast(({ kind }) => kind === deed.kind);
    const refs = isNewest && deed.kind !== 'other' ? [`mark:${deed.kind}`] : [];
    const isMarked = refs.some(ask.isMarked);
    const isPast = next !== undefined && !isMarked && deed.missed === null;
    return [
      {
        key: `op/${deed.op}`,
        from,
        to: Math.min(deed.to, next?.from ?? Infinity),
        hue: isPast ? 'cloth' : deedHue(deed),
        look: deed.state === 'ok' && deed.kind !== 'timestamp' && isMarked ? 'solid' : 'soft',
        labels: [
          ...(isMarked && ask.pitch >= 56 ? twoLineWords(deed) : []),
          ...deedWords(deed, ask.narrow),
        ],
        refs,
        isMarked,
      },
    ];
  });
}

/** The lease of a member that is still down, and its successor's wait. */
function awaitedLease({ facts }: LanesAsk): { lease: Span; wait: Span } | null {
  const lease = facts.spans.findLast(({ kind }) => kind === 'lease-left');
  if (lease === undefined) return null;
  const isDown = facts.servers.some(({ node, role }) => node === lease.node && role === 'down');
  const wait = facts.spans.find(({ kind, from }) => kind === 'waits-out' && from >= lease.from);
  if (!isDown || wait === undefined) return null;
  const after = facts.spans.filter(({ node, from }) => node === lease.node && from > lease.from);
  return after.length <= 1 ? { lease, wait } : null;
}

function leaseCaption(ask: LanesAsk, { lanes }: LanesLayout): Wish[] {
  const awaited = awaitedLease(ask);
  const bar = lanes.find(({ key }) => key === awaited?.lease.node)?.bars.at(-1);
  if (awaited === null || bar === undefined) return [];
  const texts = unseenEndWords(nameOf(ask.facts, awaited.wait.node));
  return [{ texts, sizes: [leastType(ask.narrow)], spots: beside(bar.box, 'right') }];
}

const ROOMY_GAP = 20;

function laneOf(ask: LanesAsk, party: Party): Lane {
  const { facts, pitch, isMarked } = ask;
  const { node, name, role } = party;
  const refs = refsOf(party);
  // Store lanes have room between them for arrows and labels.
  const isRoomy = facts.oracle === null && pitch >= 48;
  const gap = isRoomy ? Math.max(ROOMY_GAP, pitch * 0.38) : Math.max(5, pitch * 0.17);
  const height = pitch - gap;
  const lease = awaitedLease(ask)?.lease;
  // After that lease, its caption replaces the “down” bar.
  const end = lease?.node === node ? lease.from : Infinity;
  const spans = facts.spans.filter((span) => span.node === node && span.from <= end);
  return {
    key: node,
    named: { name, status: ROLE_WORDS[role](), look: LOOKS[role], refs },
    isMarked: refs.some(isMarked),
    height,
    barHeight: Math.max(Math.min(height, 24), height * 0.8),
    gap,
    // If the lanes are close together, a label below its bar would seem to belong to the next lane.
    sides: gap < ROOMY_GAP ? ['right', 'left'] : ['right', 'left', 'below'],
    bars: role === 'client' ? deedBars(ask, node) : spans.map((span) => spanBar(ask, span)),
  };
}

function badgesOf({ facts, narrow, isMarked }: LanesAsk, layout: LanesLayout): PlacedBadge[] {
  const badges: PlacedBadge[] = [];
  for (const instant of facts.instants.toReversed()) {
    const { node, kind, at } = instant;
    const lane = layout.lanes.find(({ key }) => key === node);
    if (lane === undefined) continue;
    const [hue, icon] = BADGES[kind];
    const refs = badges.some((each) => each.instant.kind === kind) ? [] : [`mark:${kind}`];
    const radius = (narrow ? 9 : 12) + (refs.some(isMarked) ? 4 : 0);
    // A cut sits on the edge of the lane, because the leader's bar continues beneath it.
    const spot = { x: layout.x(at), y: kind === 'cut' ? lane.card.y : lane.y };
    const isHidden = badges.some(
      (other) => Math.hypot(other.x - spot.x, other.y - spot.y) < other.radius + radius - 4,
    );
    const isUndone = kind === 'died' && badges.some((other) => isRestartOf(instant, other.instant));
    if (!isHidden && !isUndone) badges.push({ ...spot, instant, icon, hue, radius, refs });
  }
  return badges;
}

const isRestartOf = (death: Instant, { node, kind, at }: Instant): boolean =>
  node === death.node && kind === 'restart' && at - death.at < BRIEF;

/** An arrow that crossed other lanes would hide their bars, so only adjacent lanes get one. */
function answersOf({ facts }: LanesAsk, { lanes, x }: LanesLayout): TimestampsLanes['answers'] {
  return facts.deeds.flatMap((deed) => {
    const [store, client] = [deed.store, deed.client].map((node) =>
      lanes.find(({ key }) => key === node),
    );
    if (store === undefined || client === undefined || deed.servedAt === null) return [];
    const isNext = Math.abs(lanes.indexOf(store) - lanes.indexOf(client)) === 1;
    if (!isNext || deed.state !== 'ok' || client.gap < ROOMY_GAP) return [];
    const reach = (Math.sign(client.y - store.y) * (store.barHeight ?? store.height)) / 2;
    const from = { x: x(deed.servedAt), y: store.y + reach };
    const to = { x: x((deed.servedAt + deed.to) / 2), y: client.y - reach * 1.25 };
    return [{ from, to, hue: deedHue(deed) }];
  });
}

function overlapOf({ facts }: LanesAsk, { lanes, x }: LanesLayout): Box | null {
  const found = overlapsOf(facts.spans).at(-1);
  if (found === undefined) return null;
  const { first, second } = found;
  const [upper, lower] = lanes.filter(({ key }) => key === first.node || key === second.node);
  if (upper === undefined || lower === undefined) return null;
  const width = x(Math.min(first.to, second.to)) - x(second.from);
  const reach = (upper.barHeight ?? upper.height) / 2;
  return { x: x(second.from), y: upper.y + reach, width, height: lower.y - upper.y - 2 * reach };
}

function badgeWish({ isMarked }: LanesAsk, badge: PlacedBadge): Wish {
  const { instant, hue, refs, radius, y } = badge;
  const box = around(badge, radius);
  const spots =
    instant.kind === 'cut'
      ? beside({ ...box, y, height: 0 }, 'above-right', 'above-left')
      : instant.kind === 'restart'
        ? beside(box, 'left', 'below', 'right')
        : beside(box, 'right', 'below', 'left');
  return { texts: instantWords(instant), hue, refs, isMarked: refs.some(isMarked), spots };
}

const overlapWish = ({ isMarked }: LanesAsk, box: Box): Wish => ({
  texts: overlapWords(),
  hue: 'fault',
  refs: ['mark:overlap'],
  isMarked: isMarked('mark:overlap'),
  spots: either(inside(box), beside(box, 'right', 'left')),
});

export function layOutTimestampsLanes(ask: LanesAsk): TimestampsLanes {
  const { facts, parties, top, room, to, narrow } = ask;
  const lanes = parties.map((party) => laneOf(ask, party));
  const nameWidth = narrow ? 66 : 132;
  const layout = layOutLanes({
    left: 0,
    top,
    width: room.width,
    narrow,
    from: facts.from,
    to,
    lanes,
    nameWidth,
  });
  const badges = badgesOf(ask, layout);
  const answers = answersOf(ask, layout);
  const overlap = overlapOf(ask, layout);
  const notes = labelLanes(layout, {
    boxes: badges.map((badge) => around(badge, badge.radius)),
    lines: [...answers, ...(overlap === null ? [] : sidesOf(overlap))],
    wishes: [
      ...(overlap === null ? [] : [overlapWish(ask, overlap)]),
      ...badges
        .filter(({ instant }) => instant.kind !== 'died')
        .map((each) => badgeWish(ask, each)),
      ...leaseCaption(ask, layout),
    ],
  });
  return { layout, badges, answers, overlap, notes };
}
