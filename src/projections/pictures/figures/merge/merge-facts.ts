// Computes the data for the Merge figure: which Region serves each key over time, around the latest merge or split.

import type { Micros } from '../../../../tikv/ids.ts';
import { shown } from '../../../state/format.ts';
import type { World } from '../../../state/world.ts';
import { locksIn } from '../../../topics/transactions/transaction.ts';
import type { FigureOptions } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { rowsAndBoxesOf, type KeyRow, type RegionBox } from './merge-boxes.ts';
import {
  mergeOperationsOf,
  requestedKeys,
  operationsIn,
  type RequestAttempt,
  type MergeOp,
} from './merge-clients.ts';
import { AFTERMATH, focusOf, requestedSplits, type MergeFocus } from './merge-subject.ts';

export interface LockInterval {
  readonly key: string;
  readonly from: Micros;
  readonly to: Micros | null;
}

export interface MergeFacts {
  /** The merge or split to show. If there has been none, this is null and the figure shows only the current state. */
  readonly subject: MergeFocus['subject'] | null;
  /** The zero point of the time axis. */
  readonly from: Micros;
  /** The current time, or the time of the last event if nothing is in progress. */
  readonly to: Micros;
  readonly isUnderWay: boolean;
  readonly rows: readonly KeyRow[];
  readonly boxes: readonly RegionBox[];
  readonly operations: readonly MergeOp[];
  readonly locks: readonly LockInterval[];
  /** The time at which the displayed split was requested. */
  readonly splitAskedAt: Micros | null;
  /** A request that the source Region accepted while frozen or after the merge. Only a disabled safety rule allows it. */
  readonly breach: RequestAttempt | null;
  readonly show: readonly string[];
}

/** Returns the figure's start time. For a split, this is the start of the operation that the split interrupts. */
function startOf(world: World, { subject, at }: MergeFocus): Micros {
  if (subject.kind === 'merge') return at;
  const starts = operationsIn(world, at, at).map(({ startedAt }) => startedAt);
  return Math.max(at - AFTERMATH, Math.min(at, ...starts));
}

function locksOf(world: World, rows: readonly KeyRow[], from: Micros, to: Micros): LockInterval[] {
  return world.transactions.list.flatMap(({ keys }) =>
    keys
      .filter(({ key }) => rows.some((row) => row.key === shown(key)))
      .flatMap((txnKey) =>
        locksIn(txnKey)
          .filter(({ lockedAt, endedAt }) => lockedAt <= to && (endedAt ?? Infinity) > from)
          .map(({ lockedAt, endedAt }) => ({
            key: shown(txnKey.key),
            from: Math.max(from, lockedAt),
            to: endedAt,
          })),
      ),
  );
}

function violationOf(
  subject: MergeFacts['subject'],
  shownOps: readonly MergeOp[],
): RequestAttempt | null {
  if (subject?.kind !== 'merge') return null;
  const { source, frozenAt, state, endedAt } = subject;
  const thawedAt = state === 'rolled-back' ? endedAt : null;
  const isViolation = ({ at, region, answer }: RequestAttempt): boolean =>
    answer === 'accepted' &&
    region === source &&
    at > (frozenAt ?? Infinity) &&
    at < (thawedAt ?? Infinity);
  return shownOps.flatMap(({ attempts }) => attempts).findLast(isViolation) ?? null;
}

export function mergeFacts(run: FigureRun, options: FigureOptions): MergeFacts {
  const { world, records, now } = run;
  const splits = requestedSplits(records);
  const focus = focusOf(run, splits.at(-1));
  const subject = focus?.subject ?? null;
  const from = focus === null ? now : startOf(world, focus);
  const until = Math.min(now, (subject?.endedAt ?? now) + AFTERMATH);
  const operations = focus === null ? [] : operationsIn(world, from, until);
  const used = operations.flatMap(({ request }) => requestedKeys(request));
  const span = { from, until, range: focus?.range ?? null };
  const { rows, boxes } = rowsAndBoxesOf(run, options, span, used);
  const regions = new Set(boxes.map(({ region }) => region));
  const shownOps = mergeOperationsOf(run, operations, regions);
  const ends = [...(subject === null ? [] : [subject.endedAt]), ...shownOps.map(({ to }) => to)];
  const isUnderWay = ends.includes(null);
  const leaseEnd =
    subject?.kind === 'merge' && options.show.includes('lease') && subject.lease?.until;
  const to = Math.max(
    from,
    ...ends.map((end) => end ?? now),
    ...boxes.map((box) => box.from),
    Math.min(now, leaseEnd || from),
  );
  const split = splits.findLast(({ at, region }) => at >= from && at <= to && regions.has(region));
  const hasSplit = subject?.kind === 'split' || boxes.some(isSplitAfter(from));
  return {
    subject,
    from,
    to,
    isUnderWay,
    rows,
    boxes,
    operations: shownOps,
    locks: subject === null ? [] : locksOf(world, rows, from, to),
    splitAskedAt: hasSplit ? (split?.at ?? null) : null,
    breach: violationOf(subject, shownOps),
    show: options.show,
  };
}

export const isSplitAfter =
  (start: Micros) =>
  ({ origin, from }: RegionBox): boolean =>
    origin === 'split' && from > start;
