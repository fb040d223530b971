// What the timeline shows of a world inside a stretch of time: of one Region who led when, its campaigns and the writes; of all
// Regions how many elections and writes; and in both cases splits and commands.

import type { World } from '../../../projections/state/world.ts';
import { nodeName, plural } from '../../../projections/state/format.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import type { TimelineLayout, TimelineWindow } from './timeline-layout.ts';
import { commandMark } from '../../../projections/commands/all.ts';

export interface Band {
  readonly key: string;
  readonly from: Micros;
  /** Null: until now. */
  readonly to: Micros | null;
  readonly kind: 'led' | 'nobody' | 'before';
  readonly text: string;
  /** Terms alternate between two grounds. */
  readonly odd: boolean;
}

export type TimelineModel = ReturnType<typeof timelineModel>;
export type TimelineBars = ReturnType<typeof barsOf>;
export type CommandModel = TimelineModel['commands'][number];

const MOST_MARKS = 400;

/** Of one Region; or (`all`) of all of them, whatever it is. */
export function timelineModel(world: World, named: RegionId, window: TimelineWindow, all = false) {
  const parts = partsOf(world, named, window, all);
  /** Everything at its own moment, for tooltips. */
  const marks = marksOf(parts).filter(({ at }) => at >= window.from && at <= window.to);
  return { ...parts, marks };
}

/** A border that closes has the same tick as one that opens. */
const mergeTicks = ({ timeline }: World, inside: (at: Micros) => boolean, named: RegionId | null) =>
  timeline.merges
    .flatMap(({ mergedAt: at, source, target }) => {
      if (at === null || !inside(at) || (named !== null && named !== target.id)) return [];
      const words = `R${source.id} into R${target.id}`;
      return [
        { key: `merge ${source.id}`, at, text: `R${source.id} merges into R${target.id}`, words },
      ];
    })
    .slice(-MOST_MARKS);

function partsOf(world: World, named: RegionId, window: TimelineWindow, all: boolean) {
  const inside = (at: Micros) => at >= window.from && at <= window.to;
  const { faults, splits } = world.timeline;
  return {
    region: named,
    ...(all ? NO_REGION : regionPart(world, named, window)),
    /** Null: one Region is looked at, and the timeline is of it. */
    bars: all ? barsOf(world, window) : null,
    splits: splits
      .filter(({ at, region, made }) => inside(at) && (all || region === named || made === named))
      .slice(-MOST_MARKS)
      .map(({ at, region, made, key }) => ({
        key: `split ${at} ${made}`,
        at,
        text: `R${region} splits at ${key}`,
        /** Short, for the tick itself. */
        words: `R${region} at ${key}`,
      }))
      .concat(mergeTicks(world, inside, all ? null : named))
      .toSorted((a, b) => a.at - b.at),
    commands: faults
      .map((mark, i) => ({ mark, key: `${mark.at} ${i}` }))
      .filter(({ mark }) => inside(mark.at))
      .slice(-MOST_MARKS)
      .map(({ mark, key }) => ({ key, ...mark, ...commandMark(mark.command, world) })),
  };
}

const NO_REGION: ReturnType<typeof regionPart> = { bands: [], campaigns: [], writes: [] };

function regionPart(world: World, region: RegionId, window: TimelineWindow) {
  const inside = (at: Micros) => at >= window.from && at <= window.to;
  const { campaigns, writes } = world.timeline;
  return {
    bands: bandsOf(world, region).filter(
      (band) => (band.to ?? window.to) >= window.from && band.from <= window.to,
    ),
    campaigns: campaigns
      .filter((mark) => mark.region === region && mark.kind === 'vote' && inside(mark.at))
      .map((mark) => ({
        key: `${mark.store} ${mark.term}`,
        at: mark.at,
        store: mark.store,
        won: mark.won === true,
      })),
    writes: writes
      .filter((mark) => inside(mark.startedAt))
      .slice(-MOST_MARKS)
      .map((mark) => ({
        key: String(mark.op),
        at: mark.startedAt,
        client: mark.client,
        outcome: mark.outcome,
      })),
  };
}

/** About so many buckets in the stretch that is shown. */
const BUCKETS = 100;

/** Counts for all Regions per bucket: elections, and answered writes. */
function barsOf(world: World, { from, to }: TimelineWindow) {
  const bucket = Math.max(1, Math.round((to - from) / BUCKETS));
  const counts = (ats: readonly Micros[]): number[] => {
    const found = Array.from({ length: BUCKETS }, () => 0);
    for (const at of ats) {
      const place = Math.floor((at - from) / bucket);
      if (place >= 0 && place < BUCKETS) found[place] = (found[place] ?? 0) + 1;
    }
    return found;
  };
  const { campaigns, writes } = world.timeline;
  const asked = campaigns.filter(({ kind }) => kind === 'vote');
  const done = writes.filter(({ outcome }) => outcome === 'ok');
  return {
    from,
    bucket,
    elections: counts(asked.map(({ at }) => at)),
    writes: counts(done.map(({ startedAt }) => startedAt)),
  };
}

function marksOf(model: ReturnType<typeof partsOf>): { at: Micros; text: string }[] {
  return [
    ...model.bands
      .filter((band) => band.kind !== 'before')
      .map((band) => ({ at: band.from, text: band.text })),
    ...model.campaigns
      .filter((mark) => !mark.won)
      .map((mark) => ({ at: mark.at, text: `${nodeName(mark.store)} asked for votes` })),
    ...model.writes.map((mark) => ({ at: mark.at, text: `${mark.client} sent a request` })),
    ...model.splits.map((mark) => ({ at: mark.at, text: mark.text })),
    ...model.commands.map((mark) => ({ at: mark.at, text: mark.text })),
  ];
}

/** `: kill S1`: what stands on the timeline at an instant; empty where nothing does. */
export function markAt(model: TimelineModel, at: Micros): string {
  const texts = model.marks.filter((mark) => mark.at === at).map((mark) => mark.text);
  const named = [...new Set(texts)];
  const { bars } = model;
  if (bars !== null) {
    const place = Math.floor((at - bars.from) / bars.bucket);
    const elections = bars.elections[place] ?? 0;
    const writes = bars.writes[place] ?? 0;
    if (elections > 0) named.push(plural(elections, 'candidacy', 'candidacies'));
    if (writes > 0) named.push(plural(writes, 'write'));
  }
  return named.length === 0 ? '' : `: ${named.join('; ')}`;
}

/** Leaders one after the other, and the time between them in which nobody led. */
function bandsOf(world: World, region: RegionId): Band[] {
  const led = (world.timeline.terms[region] ?? []).filter((span) => span.leaderFrom !== null);
  const bands: Band[] = [];
  let end: Micros = 0;
  led.forEach((span, i) => {
    const from = Math.max(span.leaderFrom ?? 0, end);
    if (from > end) bands.push(nobodyLed(end, from, i === 0));
    const next = led[i + 1]?.leaderFrom ?? null;
    const to = span.leaderTo ?? next;
    const until = to === null ? null : Math.max(from, next === null ? to : Math.min(to, next));
    const leader = span.leader === null ? 'nobody' : nodeName(span.leader);
    bands.push({
      key: `term ${span.term}`,
      from,
      to: until,
      kind: 'led',
      text: `term ${span.term}, leader ${leader}`,
      odd: i % 2 === 1,
    });
    end = until ?? Number.POSITIVE_INFINITY;
  });
  if (end !== Number.POSITIVE_INFINITY) bands.push(nobodyLed(end, null, end === 0));
  return bands;
}

const nobodyLed = (from: Micros, to: Micros | null, isFirst: boolean): Band => ({
  key: `to ${to ?? 'now'}`,
  from,
  to,
  kind: isFirst ? 'before' : 'nobody',
  text: isFirst ? 'no leader yet' : 'no leader',
  odd: false,
});

/** What the parts of the drawing are given. */
export interface PartProps {
  readonly model: TimelineModel;
  readonly layout: TimelineLayout;
  readonly rows: Rows;
}

/** Where the rows stand; a low timeline does without its axis. */
export interface Rows {
  readonly band: number;
  readonly bandHeight: number;
  readonly writes: number;
  readonly axis: number | null;
}
