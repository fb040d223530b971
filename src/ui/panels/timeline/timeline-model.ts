// Computes the timeline's upper rows: commands, splits, and one Region's leaders or all Regions' elections and outages.

import { createdAt } from '../../../projections/topics/cluster/selectors.ts';
import { t } from '../../../language/translate.ts';
import { commandMark } from '../../../projections/topics/commands/command-words.ts';
import { duration, nodeName, series } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { bucketOf, histogram } from './histogram.ts';
import type { TimelineRows, TimelineLayout } from './timeline-layout.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';

export interface LeaderBand {
  readonly key: string;
  readonly from: Micros;
  /** The end time, or null if the band is ongoing. */
  readonly to: Micros | null;
  /** `nobody` is a period without a leader, and `before` is the time until the first one. */
  readonly kind: 'led' | 'nobody' | 'before';
  /** Candidate labels. The longest one that fits is drawn. */
  readonly texts: readonly string[];
}

export interface TimelineScope {
  /** The Region to show, or null for all Regions. */
  readonly region: RegionId | null;
  readonly showsTerms: boolean;
}

export type TimelineModel = ReturnType<typeof timelineModel>;
export type CommandModel = TimelineModel['commands'][number];

/** The props that the timeline's parts share. */
export interface PartProps {
  readonly model: TimelineModel;
  readonly layout: TimelineLayout;
  readonly rows: TimelineRows;
}

export type TimelineFrame = Omit<PartProps, 'model'>;

const MARKS_MAX = 400;

export function timelineModel(world: World, layout: TimelineLayout, scope: TimelineScope) {
  const { from, to } = layout.window;
  const { region, showsTerms } = scope;
  const inside = ({ at }: { readonly at: Micros }): boolean => at >= from && at <= to;
  const votes = world.timeline.campaigns.filter((mark) => mark.kind === 'vote' && inside(mark));
  const voteTimes = votes.map(({ at }) => at);
  const bands = region === null ? outagesOf(world) : leaderBandsOf(world, region, showsTerms);
  return {
    bands: bands.filter((band) => (band.to ?? to) >= from && band.from <= to),
    /** The campaigns that have not won. A successful one appears as the start of a leader's band. */
    campaigns: votes
      .filter((mark) => mark.region === region && mark.won !== true)
      .map(({ store, term, at }) => ({ key: `${store} ${term}`, at, store })),
    /** When all Regions are shown, the number of campaigns in each histogram bucket. */
    elections: region === null ? histogram(layout, voteTimes) : null,
    splits: splitsAndMerges(world, region).filter(inside).slice(-MARKS_MAX),
    commands: world.timeline.faults
      .map((mark, i) => ({ mark, i }))
      .filter(({ mark }) => inside(mark) && !mark.continues)
      .slice(-MARKS_MAX)
      .map(({ mark, i }) => ({
        key: `${mark.at} ${i}`,
        ...mark,
        ...commandMark(mark.command, { ...mark, settings: world.settings }),
      })),
  };
}

/** Lists the splits and merges, which share a tick. A split `made` a new Region. A merge has no `border` key. */
function splitsAndMerges({ timeline }: World, only: RegionId | null) {
  const splits = timeline.splits
    .filter(({ region, made }) => only === null || region === only || made === only)
    .slice(-MARKS_MAX)
    .map(({ at, region, made, key, byLoad }) => ({ at, region, other: made, border: key, byLoad }));
  const merges = timeline.merges.flatMap(({ mergedAt: at, source, target }) =>
    at === null || (only !== null && only !== target.id)
      ? []
      : [{ at, region: source.id, other: target.id, border: null, byLoad: undefined }],
  );
  return [...splits, ...merges].toSorted((a, b) => a.at - b.at);
}

export function borderWords(split: TimelineModel['splits'][number]): string {
  const { region, other, border, byLoad } = split;
  if (border === null) return t('R{region} merged into R{other}', { region, other });
  return byLoad
    ? t('Heavy reads split R{region} at {border}', { region, border })
    : t('R{region} split at {border}', { region, border });
}

const bandWords = ({ kind, texts: [text = ''] }: LeaderBand): string =>
  kind === 'led' ? t('leader {leader}', { leader: text }) : text;

export function timelineDescription(
  { bands, splits, commands }: TimelineModel,
  more: readonly { readonly text: string }[] = [],
): string {
  const marks = [
    ...bands.slice(-4).map(bandWords),
    ...splits.slice(-4).map(borderWords),
    ...[...commands.slice(-4), ...more.slice(-4)].map(({ text }) => text),
  ];
  return marks.length === 0 ? t('Timeline') : t('Timeline: {marks}', { marks: series(marks) });
}

/** The times of all marks, for the pointer to snap to. */
export const instantsOf = (model: TimelineModel): Micros[] => [
  ...model.bands.map(({ from }) => from),
  ...[...model.campaigns, ...model.splits, ...model.commands].map(({ at }) => at),
];

/** Describes the marks at a given time, or returns an empty string if there are none. */
export function markAt(model: TimelineModel, layout: TimelineLayout, at: Micros): string {
  const here = <Mark extends { readonly at: Micros }>(marks: readonly Mark[]): Mark[] =>
    marks.filter((mark) => mark.at === at);
  const count = model.elections?.[bucketOf(layout, at)] ?? 0;
  const texts = [
    ...model.bands
      .filter(({ from, kind }) => from === at && kind !== 'before')
      .map(({ kind, texts: [text = ''] }) =>
        kind === 'led' ? t('new leader: {leader}', { leader: text }) : text,
      ),
    ...here(model.campaigns).map(({ store }) =>
      t('{store} asked for votes', { store: nodeName(store) }),
    ),
    ...here(model.splits).map(borderWords),
    ...here(model.commands).map(({ text }) => text),
    ...(count === 0 ? [] : [t('{count, plural, one {# election} other {# elections}}', { count })]),
  ];
  return series([...new Set(texts)]);
}

/** A band for each successive leader, and for each leaderless period in between. */
function leaderBandsOf(world: World, region: RegionId, showsTerms: boolean): LeaderBand[] {
  const ledTerms = (world.timeline.terms[region] ?? []).filter((span) => span.leaderFrom !== null);
  const bands: LeaderBand[] = [];
  // Start at the split that created the Region, so that the time before it does not count as leaderless.
  let end: Micros = createdAt(world, region);
  ledTerms.forEach(({ term, leader, leaderFrom, leaderTo }, i) => {
    const from = Math.max(leaderFrom ?? 0, end);
    if (from > end) bands.push(leaderlessBand(end, from, i === 0));
    const next = ledTerms[i + 1]?.leaderFrom ?? null;
    const to = leaderTo ?? next;
    // The band ends when its leader stops leading or the next one is elected, whichever is first. Null means ongoing.
    const until = to === null ? null : Math.max(from, next === null ? to : Math.min(to, next));
    const store = nodeName(leader ?? '');
    const texts = showsTerms ? [t('{store}, term {term}', { store, term }), store] : [store];
    bands.push({ key: `term:${term}`, from, to: until, kind: 'led', texts });
    end = until ?? Number.POSITIVE_INFINITY;
  });
  if (end !== Number.POSITIVE_INFINITY)
    bands.push(leaderlessBand(end, null, ledTerms.length === 0));
  return bands;
}

/**
 * The periods in which some Region had lost its leader. Overlapping outages share a band. It shows a duration only if a
 * single outage spans the whole band.
 */
function outagesOf(world: World): LeaderBand[] {
  const outages = mapRegions(world)
    .flatMap(({ id }) => leaderBandsOf(world, id, false))
    .filter(({ kind }) => kind === 'nobody')
    .toSorted((a, b) => a.from - b.from);
  const bands: LeaderBand[] = [];
  for (const band of outages) {
    const last = bands.at(-1);
    if (last === undefined || (last.to ?? Infinity) < band.from) bands.push(band);
    else if ((band.to ?? Infinity) > (last.to ?? Infinity))
      bands[bands.length - 1] =
        band.from === last.from ? band : { ...leaderlessBand(last.from, null, false), to: band.to };
  }
  return bands;
}

function leaderlessBand(from: Micros, to: Micros | null, isFirst: boolean): LeaderBand {
  const band = { key: `from:${from}`, from, to };
  if (isFirst) return { ...band, kind: 'before', texts: [t('no leader yet')] };
  const lasted = to === null ? [] : [t('no leader for {time}', { time: duration(to - from) })];
  return { ...band, kind: 'nobody', texts: [...lasted, t('no leader')] };
}
