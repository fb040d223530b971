// Explains why a split, a merge, a membership change or a snapshot did not finish. Each needs a synced write, which a
// slow or hung disk delays even if the Region can commit without that disk.

import { t } from '../../../../language/translate.ts';
import { storeNode, type RegionId } from '../../../../tikv/ids.ts';
import { nodeName } from '../../../state/format.ts';
import type { OperatorState } from '../../../state/pd.ts';
import { cause, type Cause } from '../answer/cause.ts';
import { lastElection } from './elections.ts';
import { noMajority } from './majority.ts';
import { diskFaults, SLOW_DISK } from './obstacles.ts';
import { mergesOf, whyOrdered } from './scheduling.ts';
import {
  during,
  having,
  isOf,
  last,
  type Query,
  type ReplicaRef,
  type Interval,
} from '../../../topics/journal/search.ts';

/** The admin commands that change a Region, and what each is called in a sentence. */
const CHANGE_NAMES: Readonly<Record<string, () => string>> = {
  'batch-split': () => t('the split'),
  'change-peer': () => t('the membership change'),
  'prepare-merge': () => 'PrepareMerge',
  'commit-merge': () => 'CommitMerge',
  'rollback-merge': () => 'RollbackMerge',
};

export const EPOCH_CHANGES = [
  'raftstore/region-split',
  'raftstore/region-changed',
  'raftstore/merge-prepared',
  'raftstore/region-merged',
  'raftstore/merge-rolled-back',
] as const;
const CHANGE_ENDS = [...EPOCH_CHANGES, 'raftstore/snapshot-installed'] as const;

/** Finds what kept a replica from applying its Region's changes or installing a snapshot during `span`. */
export function diskWaits(query: Query, member: ReplicaRef, span: Interval): Cause[] {
  if (query.records.ofType('disk/fault-set').length === 0) return [];
  return [...changeWaits(query, member, span), ...snapshotWaits(query, member, span)];
}

function changeWaits(query: Query, member: ReplicaRef, span: Interval): Cause[] {
  const { store, region } = member;
  const ever = { from: 0, to: span.to };
  const ends = CHANGE_ENDS.flatMap((type) => during(query, type, ever, isOf(member)));
  const endOf = (index: number): number =>
    Math.min(...ends.filter(({ event }) => event.index >= index).map(({ at }) => at));
  // Ignore changes proposed before the replica was created, because it receives those through its snapshot.
  const createdN = last(query, 'raftstore/peer-created', span.to, isOf(member))?.n ?? -1;
  const proposed = during(query, 'raftstore/admin-proposed', ever, ({ n }) => n > createdN).find(
    ({ event }) =>
      event.region === region && event.command in CHANGE_NAMES && endOf(event.index) > span.from,
  );
  if (proposed === undefined) return [];
  const { index, command } = proposed.event;
  const wait = { from: Math.max(proposed.at, span.from), to: Math.min(endOf(index), span.to) };
  const diskCauses = diskFaults(query, store, wait, SLOW_DISK);
  const causes =
    diskCauses.length > 0 || proposed.id.node !== store
      ? diskCauses
      : noMajority(query, member, wait);
  const sentence = t(
    '{store} could not finish {change} in Region {region}{isOwn, select, true {, because it had to wait for its disk} other {}}.',
    {
      store: nodeName(store),
      change: CHANGE_NAMES[command]?.() ?? command,
      region,
      isOwn: diskCauses.length > 0,
    },
  );
  const because = (): Cause[] => [...causes, ...whyOrdered(query, region, proposed)];
  if (causes.length === 0) return [];
  if (diskCauses.length === 0) return [cause('no-majority', proposed, sentence, because)];
  return [cause(['disk-wait', store], proposed, sentence, because)];
}

function snapshotWaits(query: Query, member: ReplicaRef, span: Interval): Cause[] {
  const { store, region } = member;
  const installed = last(query, 'raftstore/snapshot-installed', span.from, isOf(member))?.n ?? -1;
  // A split also initializes a replica, so one that never got a snapshot is not necessarily waiting for one.
  const isInitialized = query.world.replicas[store]?.[region]?.initialized === true;
  const began =
    last(query, 'raftstore/snapshot-installing', span.to, isOf(member)) ??
    (isInitialized ? null : last(query, 'raftstore/peer-created', span.to, isOf(member)));
  if (began === null || began.n < installed) return [];
  const wait = { from: Math.max(span.from, began.at), to: span.to };
  const disk = diskFaults(query, store, wait, SLOW_DISK);
  const sentence = t(
    '{store} could not install a snapshot of Region {region}, because it had to wait for its disk.',
    { store: nodeName(store), region },
  );
  return disk.length === 0 ? [] : [cause('disk-wait', began, sentence, () => disk)];
}

/** Runs `diskWaits` for the Region's leader, and also explains any merge that kept the Region frozen. */
export function regionWaits(query: Query, region: RegionId, span: Interval): Cause[] {
  const store = lastElection(query, region, span.to)?.id.node;
  return [
    ...(store === undefined ? [] : diskWaits(query, { store, region }, span)),
    ...mergeWaits(query, region, span),
  ];
}

/**
 * Explains why a merge's source Region stayed frozen. Only the target's leader can finish the merge, and only once the
 * source replica on its own store is frozen.
 */
function mergeWaits(query: Query, source: RegionId, span: Interval): Cause[] {
  const frozen = last(query, 'raftstore/merge-prepared', span.to, having({ region: source }));
  const thawed = last(query, 'raftstore/merge-rolled-back', span.from, having({ region: source }));
  if (frozen === null || (thawed?.event.index ?? -1) > frozen.event.index) return [];
  const target = frozen.event.target.id;
  const store = lastElection(query, target, span.to)?.id.node;
  if (store === undefined) return [];
  if (mergesOf(query, source, span.from).some(({ id }) => id.node === store)) return [];
  const stalled = [source, target].flatMap((region) => diskWaits(query, { store, region }, span));
  const causes = stalled.length > 0 ? stalled : noMajority(query, { store, region: target }, span);
  const sentence = t(
    'Region {source} stayed frozen, because its merge had to wait for Region {target} on {store}.',
    { source, store: nodeName(store), target },
  );
  return causes.length === 0 ? [] : [cause(['frozen', store], frozen, sentence, () => causes)];
}

/** Finds the disks that are delaying an operator's step, or were when PD gave up on it. */
export function operatorWaits(query: Query, operator: OperatorState): Cause[] {
  const { plan, step, stepsAt, createdAt, endedAt } = operator;
  const next = plan.steps[step];
  if (next === undefined) return [];
  const region = plan.regionId;
  const span = { from: stepsAt.at(-1) ?? createdAt, to: endedAt ?? query.world.at };
  // A merge step waits for all of the source Region's replicas. Other steps wait for the replica on the target store.
  const awaited =
    next.type === 'MergeRegion'
      ? next.from.peers.map(({ storeId }) => ({ region: next.from.id, store: storeNode(storeId) }))
      : 'toStore' in next
        ? [{ region, store: storeNode(next.toStore) }]
        : [];
  return [
    ...regionWaits(query, region, span),
    ...awaited.flatMap((member) => replicaWaits(query, member, span)),
  ];
}

/** Like `diskWaits`, but also blames a slow disk when no change is in progress, since it slows down replication. */
function replicaWaits(query: Query, member: ReplicaRef, span: Interval): Cause[] {
  const waits = diskWaits(query, member, span);
  const disk = diskFaults(query, member.store, span, SLOW_DISK);
  const [first] = disk;
  if (waits.length > 0 || first === undefined) return waits;
  const sentence = t(
    '{store} could not keep up with Region {region}, because it had to wait for its disk.',
    { store: nodeName(member.store), region: member.region },
  );
  return [cause(['disk-wait', member.store, member.region], first.record, sentence, () => disk)];
}
