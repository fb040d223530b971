// Chooses the subject of the Merge figure: the latest merge, or the latest split if it came well after that merge.

import type { JournalRecord } from '../../../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import { spanning } from '../../../../tikv/raftstore/merge.ts';
import type { Region } from '../../../../tikv/raftstore/region.ts';
import { instantOn } from '../../../topics/cluster/selectors.ts';
import { mapped } from '../../../topics/cluster/region-map.ts';
import { mergedOn } from '../../../topics/pd/merge.ts';
import type { MergeMark } from '../../../state/timeline.ts';
import type { FigureRun } from '../kit/run.ts';

export interface MergeSubject {
  readonly kind: 'merge';
  readonly state: 'lining-up' | 'ordered' | 'frozen' | 'merged' | 'rolled-back' | 'given-up';
  readonly source: RegionId;
  readonly target: RegionId;
  /** The epoch version that the target Region must still have for the merge to succeed. */
  readonly epoch: number;
  readonly frozenAt: Micros | null;
  /** The time at which the first store merged or rolled back, or PD gave up. */
  readonly endedAt: Micros | null;
  readonly voters: readonly NodeId[];
  /** The frozen replicas that requested a rollback after finding that the target had changed. */
  readonly rollbackRequests: readonly { readonly store: NodeId; readonly at: Micros }[];
  /** Whether the source Region's leader has proposed a rollback. */
  readonly isRollingBack: boolean;
  /** The target's leader has refused a split, because the merge was already in its log. */
  readonly hasRefusedSplit: boolean;
  readonly stores: readonly { readonly store: NodeId; readonly hasMerged: boolean }[];
  /** A lease that the source Region's leader kept after the freeze. This happens only if a safety rule is disabled. */
  readonly lease: { readonly store: NodeId; readonly until: Micros } | null;
}

export interface SplitSubject {
  readonly kind: 'split';
  readonly region: RegionId;
  /** The split key. Both `key` and `endedAt` are null until the first store has applied the split. */
  readonly key: string | null;
  readonly endedAt: Micros | null;
}

export interface MergeFocus {
  readonly subject: MergeSubject | SplitSubject;
  readonly at: Micros;
  readonly range: Pick<Region, 'startKey' | 'endKey'>;
}

export interface RequestedSplit {
  readonly region: RegionId;
  readonly at: Micros;
}

/** Events within this time after a merge or a split are included in its figure. */
export const AFTERMATH: Micros = 2_000_000;

/** Lists the split requests. A split that PD ordered dates from the order, not from the leader's request for new IDs. */
export function requestedSplits(records: readonly JournalRecord[]): RequestedSplit[] {
  const splits: RequestedSplit[] = [];
  const ordered = new Set<RegionId>();
  for (const { at, event } of records)
    if (event.type === 'pd/operator-created' && event.operator.kinds.includes('split')) {
      ordered.add(event.operator.regionId);
      splits.push({ region: event.operator.regionId, at });
    } else if (event.type === 'raftstore/split-asked' && !ordered.delete(event.region))
      splits.push({ region: event.region, at });
  return splits;
}

/** Picks the merge or split to show. Returns null if no Region has begun to merge or split. */
export function focusOf(run: FigureRun, last: RequestedSplit | undefined): MergeFocus | null {
  const { timeline, regions } = run.world;
  const merge = timeline.merges.at(-1);
  const mergeEnd = merge === undefined ? -Infinity : (merge.mergedAt ?? merge.endedAt ?? Infinity);
  if (last !== undefined && last.at > mergeEnd + AFTERMATH) {
    const split = timeline.splits.find(({ at, region }) => region === last.region && at >= last.at);
    const range = split?.before ?? regions[last.region]?.region;
    const { key = null, at: endedAt = null } = split ?? {};
    if (range !== undefined)
      return { subject: { kind: 'split', region: last.region, key, endedAt }, at: last.at, range };
  }
  if (merge === undefined) return null;
  return {
    subject: subjectOf(run, merge),
    // Start once the replicas are on the same stores, because moving them takes far longer than the merge itself.
    at: merge.linedUpAt ?? merge.at,
    range: spanning(merge.target, merge.source),
  };
}

function stateOf({ linedUpAt, frozenAt, mergedAt, endedAt }: MergeMark): MergeSubject['state'] {
  if (mergedAt !== null) return 'merged';
  if (endedAt !== null) return frozenAt === null ? 'given-up' : 'rolled-back';
  if (frozenAt !== null) return 'frozen';
  return linedUpAt === null ? 'lining-up' : 'ordered';
}

function subjectOf(run: FigureRun, mark: MergeMark): MergeSubject {
  const { source, target, frozenAt } = mark;
  const endedAt = mark.mergedAt ?? mark.endedAt;
  const doubts = new Map<NodeId, Micros>();
  for (const { at, id, event } of run.records) {
    if (event.type !== 'raftstore/merge-doubted' || event.region !== source.id) continue;
    const isInFreeze = at >= (frozenAt ?? Infinity) && at <= (endedAt ?? at);
    if (isInFreeze && !doubts.has(id.node)) doubts.set(id.node, at);
  }
  const merged = mergedOn(run.world, mark);
  return {
    kind: 'merge',
    state: stateOf(mark),
    source: source.id,
    target: target.id,
    epoch: target.epoch.version,
    frozenAt,
    endedAt,
    voters: mapped(source).voters.toSorted(),
    rollbackRequests: [...doubts].map(([store, at]) => ({ store, at })),
    ...proposalsIn(run, mark),
    stores: mapped(target)
      .stores.toSorted()
      .map((store) => ({ store, hasMerged: merged.includes(store) })),
    lease: frozenAt === null ? null : survivingLease(run, source.id, frozenAt),
  };
}

/** Reports what the two leaders proposed or refused during the freeze. */
function proposalsIn({ records }: FigureRun, mark: MergeMark) {
  const { source, target, frozenAt, mergedAt, endedAt } = mark;
  let isRollingBack = false;
  let isMerging = false;
  let hasRefusedSplit = false;
  for (const { at, event } of records) {
    if (at < (frozenAt ?? Infinity) || at > (mergedAt ?? endedAt ?? at)) continue;
    if (event.type === 'raftstore/admin-proposed') {
      isRollingBack ||= event.region === source.id && event.command === 'rollback-merge';
      isMerging ||= event.region === target.id && event.command === 'commit-merge';
    } else if (event.type === 'raftstore/admin-refused' && event.region === target.id)
      hasRefusedSplit ||= isMerging && event.command === 'batch-split';
  }
  return { isRollingBack, hasRefusedSplit };
}

/** Finds a source Region lease that outlived the freeze. It lasts until its store drops it or applies the freeze. */
function survivingLease({ world, records }: FigureRun, source: RegionId, frozenAt: Micros) {
  let lease: MergeSubject['lease'] = null;
  for (const { at, id, event } of records) {
    const isOnSource = 'region' in event && event.region === source;
    const isLease = isOnSource && event.type === 'raftstore/lease-changed';
    if (lease !== null && at > Math.max(frozenAt, lease.until)) break;
    if (isLease && event.state === 'valid' && event.until !== null) {
      if (at <= frozenAt || lease?.store === id.node)
        lease = { store: id.node, until: instantOn(world, id.node, event.until) };
      continue;
    }
    const ends = isLease || (isOnSource && event.type === 'raftstore/merge-prepared');
    const store = event.type === 'node/killed' ? event.node : ends ? id.node : null;
    if (lease !== null && lease.store === store)
      lease = { store, until: Math.min(at, lease.until) };
  }
  return lease !== null && lease.until > frozenAt ? lease : null;
}
