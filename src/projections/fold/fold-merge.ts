// Applies Region merge events to the `World`, and records each merge's progress on the timeline as a `MergeMark`. The
// source Region disappears when the first store applies the merge, and its replicas are removed one by one.

import { storeNode, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import type { PdEvent } from '../../tikv/pd/event.ts';
import { mergeStepOf } from '../../tikv/pd/operator.ts';
import type { RaftstoreEvent } from '../../tikv/raftstore/event.ts';
import { covers } from '../../tikv/raftstore/merge.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import { own } from '../state/copy-on-write.ts';
import { entryAt } from '../state/log-window.ts';
import { addMark, type MergeMark } from '../state/timeline.ts';
import type { World } from '../state/world.ts';
import { ownMarks } from './fold-timeline.ts';

/** Updates this source Region's most recent merge, unless it has ended. */
function updateMerge(
  world: World,
  source: RegionId,
  change: (mark: MergeMark) => Partial<MergeMark>,
) {
  const { merges } = world.timeline;
  const index = merges.findLastIndex((mark) => mark.source.id === source);
  const mark = merges[index];
  if (mark?.endedAt === null) ownMarks(world, 'merges')[index] = { ...mark, ...change(mark) };
}

function beginMerge(
  world: World,
  at: Micros,
  known: Pick<MergeMark, 'source' | 'target'> & Partial<MergeMark>,
) {
  addMark(ownMarks(world, 'merges'), {
    at,
    reason: null,
    moves: [],
    linedUpAt: at,
    frozenAt: null,
    index: null,
    mergedAt: null,
    endedAt: null,
    ...known,
  });
}

const isOpen = ({ timeline }: World, source: RegionId): boolean =>
  timeline.merges.findLast((mark) => mark.source.id === source)?.endedAt === null;

/** Ends the source Region's merge, unless the Region is already frozen. */
function cancelMerge(world: World, at: Micros, source: RegionId): void {
  updateMerge(world, source, ({ frozenAt }) => (frozenAt === null ? { endedAt: at } : {}));
}

/** Tracks the progress of PD's merge operators. Must be called before the PD event is applied to the `World`. */
export function foldMergeOrder(world: World, at: Micros, event: PdEvent): void {
  if (!('operator' in event)) return;
  const plan =
    event.type === 'pd/operator-created'
      ? event.operator
      : world.pd.operators[event.operator]?.plan;
  const merge = plan === undefined ? null : mergeStepOf(plan);
  if (plan === undefined || merge === null || merge.isPassive) return;
  const { from: source, to: target } = merge;
  const { steps, reason } = plan;
  if (event.type === 'pd/operator-created') {
    // PD may order the same merge again, so cancel any earlier attempt.
    cancelMerge(world, at, source.id);
    if (isOpen(world, source.id) || world.regions[source.id] === undefined) return;
    const peersOnlyIn = (a: Region, b: Region) =>
      a.peers.filter(({ storeId }) => b.peers.every((peer) => peer.storeId !== storeId));
    const successors = peersOnlyIn(target, source);
    const moves = peersOnlyIn(source, target).flatMap(({ storeId }, i) => {
      const successor = successors[i];
      return successor ? { from: storeNode(storeId), to: storeNode(successor.storeId) } : [];
    });
    const linedUpAt = steps.length > 1 ? null : at;
    beginMerge(world, at, { source, target, reason, moves, linedUpAt });
  } else if (event.type === 'pd/operator-step-finished' && event.step === steps.length - 2)
    updateMerge(world, source.id, () => ({ linedUpAt: at }));
  else if (event.type === 'pd/operator-ended') cancelMerge(world, at, source.id);
}

/** Ends the merges whose source Region is not frozen yet, because PD loses its operators when it restarts. */
export function dropMergeOrders(world: World, at: Micros): void {
  for (const { source, frozenAt, endedAt } of world.timeline.merges)
    if (frozenAt === null && endedAt === null)
      updateMerge(world, source.id, () => ({ endedAt: at }));
}

/** Advances a merge when the first store applies each step. Call this before the event is applied to the `World`. */
export function foldMerge(world: World, at: Micros, store: NodeId, event: RaftstoreEvent): void {
  switch (event.type) {
    case 'raftstore/merge-prepared':
      if (hasNewerVersion(world, event.to)) freeze(world, at, event.to, event.target);
      return;
    case 'raftstore/admin-proposed':
      if (event.command === 'commit-merge')
        updateMerge(world, Number(event.detail.slice(1)), ({ index, mergedAt }) => ({
          index: mergedAt === null ? event.index : index,
        }));
      return;
    case 'raftstore/merge-rolled-back':
      if (hasNewerVersion(world, event.to))
        updateMerge(world, event.region, () => ({ endedAt: at }));
      return;
    case 'raftstore/region-merged':
      if (hasNewerVersion(world, event.to))
        updateMerge(world, event.source.id, () => ({ index: event.index }));
      return absorb(world, at, event.to);
    // Resync from the restarted peer's state, because a store that lost power may have persisted a merge step without
    // reporting it.
    case 'raftstore/peer-started': {
      const { region, mergingInto = 0 } = event;
      const target = world.regions[mergingInto]?.region;
      if (target !== undefined && hasNewerVersion(world, region)) freeze(world, at, region, target);
      else if (hasNewerVersion(world, region))
        updateMerge(world, region.id, ({ frozenAt }) => (frozenAt === null ? {} : { endedAt: at }));
      return absorb(world, at, region);
    }
    case 'raftstore/peer-destroyed':
      return noteReplicaGone(world, at, store, event.region);
    case 'raftstore/store-started':
      for (const { region } of Object.values(world.replicas[store] ?? {}))
        if (!event.regions.includes(region)) noteReplicaGone(world, at, store, region);
      return;
    default:
  }
}

const hasNewerVersion = ({ regions }: World, { id, epoch }: Region): boolean =>
  epoch.version > (regions[id]?.region.epoch.version ?? Infinity);

function freeze(world: World, at: Micros, source: Region, target: Region): void {
  if (!isOpen(world, source.id)) beginMerge(world, at, { source, target });
  updateMerge(world, source.id, ({ linedUpAt }) => ({
    source,
    target,
    linedUpAt: linedUpAt ?? at,
    frozenAt: at,
  }));
}

/** Removes the older Regions that `region` now covers, and moves their data into `region`. */
function absorb(world: World, at: Micros, region: Region): void {
  const known = world.regions[region.id];
  if (known === undefined || !hasNewerVersion(world, region) || covers(known.region, region))
    return;
  const parts = Object.values(world.regions).filter(
    ({ region: part }) => part.epoch.version < region.epoch.version && covers(region, part),
  );
  const data = parts
    .toSorted((a, b) => (a.region.startKey < b.region.startKey ? -1 : 1))
    .flatMap((part) => part.data);
  const regions = own(world, world, 'regions');
  for (const { region: part } of parts) {
    if (part.id === region.id) continue;
    delete regions[part.id];
    updateMerge(world, part.id, () => ({ mergedAt: at }));
  }
  regions[region.id] = { ...known, region, data, whole: parts.every(({ whole }) => whole) };
}

/** Ends the merge if this store held the last replica of the source Region. */
function noteReplicaGone(world: World, at: Micros, store: NodeId, region: RegionId): void {
  if (world.regions[region] !== undefined) return;
  const remains = Object.entries(world.replicas).some(
    ([other, replicas]) => other !== store && replicas[region]?.initialized === true,
  );
  if (!remains) updateMerge(world, region, () => ({ endedAt: at }));
}

/** Whether a Region has been merged into another. A store that missed the merge may still start a replica of it. */
export const isMergedAway = ({ regions, timeline }: World, region: Region): boolean =>
  timeline.merges.some(({ source, mergedAt }) => source.id === region.id && mergedAt !== null) ||
  Object.values(regions).some(
    ({ region: other }) => other.epoch.version > region.epoch.version && covers(other, region),
  );

/** Checks whether the store has just applied the CommitMerge for `source`, in which case the source's data is kept. */
export const isTakenOver = ({ replicas }: World, store: NodeId, source: RegionId): boolean =>
  Object.values(replicas[store] ?? {}).some(({ log, applied }) => {
    const content = entryAt(log, applied)?.content;
    return (
      content?.type === 'admin' &&
      content.command === 'commit-merge' &&
      content.detail === `r${source}`
    );
  });
