// Computes the data for the Merge figure: which Region serves each key over time, around the latest merge or split.

import type { Micros } from '../../../../tikv/ids.ts';
import { shown } from '../../../state/format.ts';
import type { World } from '../../../state/world.ts';
import { locksIn } from '../../../topics/transactions/transaction.ts';
import type { FigureAsk } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { groundOf, type KeyRow, type RegionBox } from './merge-boxes.ts';
import { errandsOf, keysOf, operationsIn, type Attempt, type Errand } from './merge-clients.ts';
import { AFTERMATH, focusOf, splitAsks, type Focus } from './merge-subject.ts';

export interface KeyLock {
  readonly key: string;
  readonly from: Micros;
  readonly to: Micros | null;
}

export interface MergeFacts {
  /** Null before any merge or split. The figure then shows only the present. */
  readonly subject: Focus['subject'] | null;
  /** The origin from which times are measured. */
  readonly from: Micros;
  /** The current time, or the time of the last event if nothing is in progress. */
  readonly to: Micros;
  readonly isUnderWay: boolean;
  readonly rows: readonly KeyRow[];
  readonly boxes: readonly RegionBox[];
  readonly errands: readonly Errand[];
  readonly locks: readonly KeyLock[];
  /** The time at which the displayed split was requested. */
  readonly splitAskedAt: Micros | null;
  /** A request that the source accepted while frozen or after the merge. Only a broken rule allows that. */
  readonly breach: Attempt | null;
  readonly show: readonly string[];
}

/** A split is drawn from the start of the operation that it interrupts. */
function startOf(world: World, { subject, at }: Focus): Micros {
  if (subject.kind === 'merge') return at;
  const starts = operationsIn(world, at, at).map(({ startedAt }) => startedAt);
  return Math.max(at - AFTERMATH, Math.min(at, ...starts));
}

function locksOf(world: World, rows: readonly KeyRow[], from: Micros, to: Micros): KeyLock[] {
  return world.transactions.list.flatMap(({ keys }) =>
    keys
      .filter(({ key }) => rows.some((row) => row.key === shown(key)))
      .flatMap((held) =>
        locksIn(held)
          .filter(({ lockedAt, endedAt }) => lockedAt <= to && (endedAt ?? Infinity) > from)
          .map(({ lockedAt, endedAt }) => ({
            key: shown(held.key),
            from: Math.max(from, lockedAt),
            to: endedAt,
          })),
      ),
  );
}

function breachOf(subject: MergeFacts['subject'], errands: readonly Errand[]): Attempt | null {
  if (subject?.kind !== 'merge') return null;
  const { source, frozenAt, state, endedAt } = subject;
  const thawedAt = state === 'rolled-back' ? endedAt : null;
  const isBreach = ({ at, region, answer }: Attempt): boolean =>
    answer === 'accepted' &&
    region === source &&
    at > (frozenAt ?? Infinity) &&
    at < (thawedAt ?? Infinity);
  return errands.flatMap(({ attempts }) => attempts).findLast(isBreach) ?? null;
}

export function mergeFacts(run: FigureRun, ask: FigureAsk): MergeFacts {
  const { world, records, now } = run;
  const asks = splitAsks(records);
  const focus = focusOf(run, asks.at(-1));
  const subject = focus?.subject ?? null;
  const from = focus === null ? now : startOf(world, focus);
  const until = Math.min(now, (subject?.endedAt ?? now) + AFTERMATH);
  const operations = focus === null ? [] : operationsIn(world, from, until);
  const used = operations.flatMap(({ request }) => keysOf(request));
  const { rows, boxes } = groundOf(run, ask, { from, until, range: focus?.range ?? null }, used);
  const regions = new Set(boxes.map(({ region }) => region));
  const errands = errandsOf(run, operations, regions);
  const ends = [...(subject === null ? [] : [subject.endedAt]), ...errands.map(({ to }) => to)];
  const isUnderWay = ends.includes(null);
  const keptUntil = subject?.kind === 'merge' && ask.show.includes('lease') && subject.lease?.until;
  const to = Math.max(
    from,
    ...ends.map((end) => end ?? now),
    ...boxes.map((box) => box.from),
    Math.min(now, keptUntil || from),
  );
  const asked = asks.findLast(({ at, region }) => at >= from && at <= to && regions.has(region));
  const hasSplit = subject?.kind === 'split' || boxes.some(isSplitAfter(from));
  return {
    subject,
    from,
    to,
    isUnderWay,
    rows,
    boxes,
    errands,
    locks: subject === null ? [] : locksOf(world, rows, from, to),
    splitAskedAt: hasSplit ? (asked?.at ?? null) : null,
    breach: breachOf(subject, errands),
    show: ask.show,
  };
}

export const isSplitAfter =
  (start: Micros) =>
  ({ origin, from }: RegionBox): boolean =>
    origin === 'split' && from > start;
