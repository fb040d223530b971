// Divides an operation's time among its waits, and names the parts.

import { t } from '../../language/translate.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { HUNDREDTH, nodeName } from '../state/format.ts';
import type { Delay } from './delays.ts';
import type { Span } from '../journal/search.ts';
import {
  DELAY_KINDS,
  type DelayKind,
  type OperationKind,
  type PartKind,
  type TimeBar,
  type TimePart,
} from './time-parts.ts';

/** A stretch of time with the wait that it counts for. `delay` is null for work. */
export interface Slice extends Span {
  readonly delay: Delay | null;
}

export const lengthOf = ({ from, to }: Span): Micros => to - from;

const kindOf = ({ delay }: Slice): PartKind => delay?.kind ?? 'work';

/** Covers the span with slices, each of which counts for the first kind of wait that lasts through it. */
export function slicesOf(span: Span, delays: readonly Delay[]): Slice[] {
  const ranked = delays.toSorted(
    (a, b) => DELAY_KINDS.indexOf(a.kind) - DELAY_KINDS.indexOf(b.kind),
  );
  const edges = delays.flatMap(({ from, to }) => [from, to]);
  const cuts = [...new Set([span.from, ...edges, span.to])]
    .filter((at) => span.from <= at && at <= span.to)
    .toSorted((a, b) => a - b);
  return cuts.slice(1).map((to, i) => {
    const from = cuts[i] ?? to;
    return { from, to, delay: ranked.find((each) => each.from <= from && to <= each.to) ?? null };
  });
}

const isWait = (slice: Slice): boolean => !['work', 'retry'].includes(kindOf(slice));

const timeOf = (slices: readonly Slice[]): Micros =>
  slices.reduce((sum, slice) => sum + lengthOf(slice), 0);

/** Between two waits of these kinds, the operation really gets on. */
const FLEETING: readonly PartKind[] = ['link', 'disk', 'network'];

/**
 * Retrying counts for the wait beside it, unless it took longer than all waits together. So does work of at most `call`
 * between two stretches of one wait, which is a try that did not help. The last retries before a success count as work.
 */
export function withRetriesMerged(slices: readonly Slice[], call: Micros, isOk: boolean): Slice[] {
  const waited = timeOf(slices.filter(isWait));
  return slices.map((slice, i) => {
    if (isWait(slice)) return slice;
    const before = slices.slice(0, i).findLast(isWait);
    const after = slices.slice(i + 1).find(isWait);
    const between = slices.filter(
      ({ from, to }) => from >= (before?.to ?? 0) && to <= (after?.from ?? Infinity),
    );
    const retried = timeOf(between.filter(({ delay }) => delay !== null));
    if (slice.delay !== null) {
      if (retried >= waited) return slice;
      return {
        ...slice,
        delay: after === undefined && isOk ? null : (before ?? after ?? slice).delay,
      };
    }
    const isInside = before !== undefined && kindOf(before) === (after && kindOf(after));
    const isVain =
      isInside && !FLEETING.includes(kindOf(before)) && timeOf(between) - retried <= call;
    return isVain ? { ...slice, delay: before.delay } : slice;
  });
}

export function stretchesOf(slices: readonly Slice[]): TimeBar['stretches'] {
  const firsts = slices.filter((slice, i) => i === 0 || kindOf(slice) !== kindOf(slices[i - 1]!));
  return firsts.map((slice, i) => ({
    kind: kindOf(slice),
    from: slice.from,
    to: firsts[i + 1]?.from ?? slices.at(-1)?.to ?? slice.to,
  }));
}

/** Rounds to hundredths that add up to the rounded total: those with the largest remainders are rounded up. */
export function roundedShares(times: readonly Micros[]): Micros[] {
  const total = Math.round(times.reduce((sum, time) => sum + time, 0) / HUNDREDTH);
  const floors = times.map((time) => Math.floor(time / HUNDREDTH));
  const spare = total - floors.reduce((sum, floor) => sum + floor, 0);
  const raised = new Set(
    [...times.keys()]
      .toSorted((a, b) => (times[b]! % HUNDREDTH) - (times[a]! % HUNDREDTH))
      .slice(0, spare),
  );
  return floors.map((floor, i) => (floor + (raised.has(i) ? 1 : 0)) * HUNDREDTH);
}

export function partsOf(slices: readonly Slice[], operation: OperationKind): TimePart[] {
  const groups = [...new Set(slices.map(kindOf))].map((kind) => ({
    kind,
    own: slices.filter((slice) => kindOf(slice) === kind),
  }));
  const times = roundedShares(groups.map(({ own }) => timeOf(own)));
  return groups
    .map(({ kind, own }, i) => {
      const nodes = [...new Set(own.flatMap(({ delay }) => delay?.node ?? []))];
      const label = kind === 'work' ? WORK[operation]() : LABELS[kind](nodes);
      return { kind, label, time: times[i] ?? 0 };
    })
    .filter(({ time }) => time > 0);
}

const WORK: Readonly<Record<OperationKind, () => string>> = {
  write: () => t('writing'),
  read: () => t('reading'),
  commit: () => t('committing'),
  transfer: () => t('transferring'),
  request: () => t('working'),
};

const LABELS: Readonly<Record<DelayKind, (nodes: readonly NodeId[]) => string>> = {
  paused: () => t('paused'),
  recovery: () => t('waiting for a recovery'),
  pd: () => t('waiting for PD'),
  leader: () => t('waiting for a leader'),
  majority: () => t('waiting for a majority'),
  lock: () => t('waiting for a lock'),
  disk: () => t('waiting for a disk'),
  link: () => t('waiting on a link'),
  store: ([store, ...others]) =>
    store === undefined || others.length > 0
      ? t('waiting for stores')
      : t('waiting for {store}', { store: nodeName(store) }),
  full: () => t('waiting for disk space'),
  merge: () => t('waiting for a merge'),
  region: () => t('finding the Region'),
  conflict: () => t('starting over'),
  queue: () => t('waiting its turn'),
  network: () => t('crossing the network'),
  retry: () => t('backing off'),
};

/** `Your write`, or `The write` if a lesson or a load asked for it. */
export const barName = ({ operation }: TimeBar, isYours: boolean): string =>
  isYours
    ? t(
        'Your {operation, select, write {write} read {read} commit {commit} transfer {transfer} other {request}}',
        { operation },
      )
    : t(
        'The {operation, select, write {write} read {read} commit {commit} transfer {transfer} other {request}}',
        { operation },
      );
