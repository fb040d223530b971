// Why a split, a merge, a membership change or a snapshot did not end. Each is a synced write, which a slow or hung disk
// holds up even where the Region commits without that disk.

import { t } from '../../language/translate.ts';
import { storeNode, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { nodeName } from '../state/format.ts';
import type { OperatorState } from '../state/pd.ts';
import { cause, type Cause } from './cause.ts';
import { lastElection } from './elections.ts';
import { noMajority } from './majority.ts';
import { diskTroubles, SLOW_DISK } from './obstacles.ts';
import { whyOrdered } from './scheduling.ts';
import {
  during,
  isOf,
  last,
  type Asked,
  type Member,
  type RecordOf,
  type Span,
} from '../journal/search.ts';

type Proposed = RecordOf<'raftstore/admin-proposed'>;

/** The admin commands that change a Region, and what a sentence calls each. */
const CHANGES: Readonly<Record<string, () => string>> = {
  'batch-split': () => t('the split'),
  'change-peer': () => t('the membership change'),
  'prepare-merge': () => 'PrepareMerge',
  'commit-merge': () => 'CommitMerge',
  'rollback-merge': () => 'RollbackMerge',
};

const CHANGE_ENDS = [
  'raftstore/region-split',
  'raftstore/region-changed',
  'raftstore/merge-prepared',
  'raftstore/region-merged',
  'raftstore/merge-rolled-back',
  'raftstore/snapshot-installed',
] as const;

/** The part of this time in which a store had not yet carried out a change. Null if there is none. */
function unfinished(asked: Asked, store: NodeId, proposed: Proposed, span: Span): Span | null {
  const { region, index } = proposed.event;
  const since = { from: proposed.at, to: span.to };
  const ends = CHANGE_ENDS.flatMap((type) => during(asked, type, since, isOf({ store, region })))
    .filter(({ event }) => event.index >= index)
    .map(({ at }) => at);
  const end = Math.min(...ends);
  return end <= span.from
    ? null
    : { from: Math.max(proposed.at, span.from), to: Math.min(end, span.to) };
}

/** What kept a replica from carrying out its Region's changes, or from installing a snapshot, during this time. */
export function diskWaits(asked: Asked, member: Member, span: Span): Cause[] {
  if (asked.records.ofType('disk/fault-set').length === 0) return [];
  return [...changeWaits(asked, member, span), ...snapshotWaits(asked, member, span)];
}

function changeWaits(asked: Asked, member: Member, span: Span): Cause[] {
  const { store, region } = member;
  const proposals = during(
    asked,
    'raftstore/admin-proposed',
    { from: 0, to: span.to },
    ({ event }) => event.region === region && event.command in CHANGES,
  );
  // A replica that joined later gets the earlier changes with its snapshot.
  const born = last(asked, 'raftstore/peer-created', span.to, isOf(member))?.n ?? -1;
  const waiting = proposals.findLast((each) => unfinished(asked, store, each, span) === null);
  const proposed = proposals.find(({ n }) => n > Math.max(born, waiting?.n ?? -1));
  const wait = proposed === undefined ? null : unfinished(asked, store, proposed, span);
  if (proposed === undefined || wait === null) return [];
  const change = CHANGES[proposed.event.command]?.() ?? proposed.event.command;
  const order = (): Cause[] => whyOrdered(asked, region, proposed);
  const own = diskTroubles(asked, store, wait, SLOW_DISK);
  if (own.length > 0)
    return [
      cause(
        ['disk-wait', store],
        proposed,
        t(
          '{store} could not finish {change} in Region {region}, because it had to wait for its disk.',
          { store: nodeName(store), change, region },
        ),
        () => [...own, ...order()],
      ),
    ];
  const others = proposed.id.node === store ? noMajority(asked, member, wait) : [];
  return others.length === 0
    ? []
    : [
        cause(
          'no-majority',
          proposed,
          t('{store} could not commit {change} in Region {region}.', {
            store: nodeName(store),
            change,
            region,
          }),
          () => [...others, ...order()],
        ),
      ];
}

function snapshotWaits(asked: Asked, member: Member, span: Span): Cause[] {
  const isOurs = isOf(member);
  const installed = last(asked, 'raftstore/snapshot-installed', span.from, isOurs)?.n ?? -1;
  const began =
    last(asked, 'raftstore/snapshot-installing', span.to, isOurs) ??
    last(asked, 'raftstore/peer-created', span.to, isOurs);
  if (began === null || began.n < installed) return [];
  // A split also fills a replica that a message had created.
  const isFilled = asked.world.replicas[member.store]?.[member.region]?.initialized === true;
  if (began.event.type === 'raftstore/peer-created' && isFilled) return [];
  const disk = diskTroubles(
    asked,
    member.store,
    { ...span, from: Math.max(span.from, began.at) },
    SLOW_DISK,
  );
  const sentence = t(
    '{store} could not install a snapshot of Region {region}, because it had to wait for its disk.',
    { store: nodeName(member.store), region: member.region },
  );
  return disk.length === 0 ? [] : [cause('disk-wait', began, sentence, () => disk)];
}

/** The same for the store that led the Region, and for the merge that the Region was frozen for. */
export function regionWaits(asked: Asked, region: RegionId, span: Span): Cause[] {
  const store = lastElection(asked, region, span.to)?.id.node;
  return [
    ...(store === undefined ? [] : diskWaits(asked, { store, region }, span)),
    ...mergeWaits(asked, region, span),
  ];
}

/** Only the target's leader ends a freeze, and only once its own replica of the source is frozen too. */
function mergeWaits(asked: Asked, source: RegionId, span: Span): Cause[] {
  const isOurs = ({ event }: { event: { region: RegionId } }): boolean => event.region === source;
  const frozen = last(asked, 'raftstore/merge-prepared', span.to, isOurs);
  const thawed = last(asked, 'raftstore/merge-rolled-back', span.from, isOurs);
  if (frozen === null || (thawed?.event.index ?? -1) > frozen.event.index) return [];
  const target = frozen.event.target.id;
  const store = lastElection(asked, target, span.to)?.id.node;
  if (store === undefined) return [];
  const merged = last(
    asked,
    'raftstore/region-merged',
    span.from,
    ({ id, event }) => id.node === store && event.source.id === source,
  );
  if (merged !== null) return [];
  const stalled = [
    ...diskWaits(asked, { store, region: source }, span),
    ...diskWaits(asked, { store, region: target }, span),
  ];
  const causes = stalled.length > 0 ? stalled : noMajority(asked, { store, region: target }, span);
  const sentence = t(
    'Region {source} stayed frozen, because its merge had to wait for {store}, the leader of Region {target}.',
    { source, store: nodeName(store), target },
  );
  return causes.length === 0 ? [] : [cause(['frozen', store], frozen, sentence, () => causes)];
}

/** The disks that hold up an operator's step, or did so when PD gave it up. */
export function operatorWaits(asked: Asked, operator: OperatorState): Cause[] {
  const { plan, step, stepsAt, createdAt, endedAt } = operator;
  const next = plan.steps[step];
  if (next === undefined) return [];
  const region = plan.regionId;
  const span = { from: stepsAt.at(-1) ?? createdAt, to: endedAt ?? asked.world.at };
  // A step waits for the replica that it names, and a merge for all replicas of its source.
  const awaited =
    next.type === 'MergeRegion'
      ? next.from.peers.map(({ storeId }) => ({ region: next.from.id, store: storeNode(storeId) }))
      : 'toStore' in next
        ? [{ region, store: storeNode(next.toStore) }]
        : [];
  return [
    ...regionWaits(asked, region, span),
    ...awaited.flatMap((member) => replicaWaits(asked, member, span)),
  ];
}

/** For a replica that has to keep up with the log, its disk is a reason even if no change is under way. */
function replicaWaits(asked: Asked, member: Member, span: Span): Cause[] {
  const waits = diskWaits(asked, member, span);
  const disk = diskTroubles(asked, member.store, span, SLOW_DISK);
  const [first] = disk;
  if (waits.length > 0 || first === undefined) return waits;
  const sentence = t(
    '{store} could not keep up with Region {region}, because it had to wait for its disk.',
    { store: nodeName(member.store), region: member.region },
  );
  return [cause(['disk-wait', member.store, member.region], first.record, sentence, () => disk)];
}
