// Chooses what “Why?” explains under a headline: the thing that the headline states. A headline's claims also back its
// second sentence and its asides, so each kind of headline says which of them is its subject.

import { SECOND, storeNode, type RegionId } from '../../../tikv/ids.ts';
import { newestItem, type ActivityItem } from '../../state/activity.ts';
import type { World } from '../../state/world.ts';
import { pdNode } from '../../topics/cluster/pd-group.ts';
import { operation, replicasOf } from '../../topics/cluster/selectors.ts';
import { lastLeadership } from '../../topics/status/region-status.ts';
import { txnOf } from '../../topics/transactions/transaction.ts';
import { isInElection } from '../narrator/cluster-problems.ts';
import { operatorsOf } from '../narrator/moves.ts';
import type { Claim, Narration, NarrationKind } from '../narrator/narration.ts';
import { lastChange } from '../narrator/tune-change.ts';
import { fixesCount } from '../narrator/tuned-replicas.ts';
import type { WhySubject } from '../why/answer/subject.ts';

/** Finds a headline's subject, or returns nothing if the headline has none of that sort. */
type Finder = (world: World, narration: Narration) => WhySubject | null | undefined;

const claimOf = <Type extends Claim['type']>({ claims }: Narration, type: Type) =>
  claims.find((claim): claim is Claim & { readonly type: Type } => claim.type === type);

const violation: Finder = (_, narration) => {
  const claim = claimOf(narration, 'violation');
  return claim && { type: 'event', n: claim.record };
};

const region: Finder = (_, narration) => {
  const claim = claimOf(narration, 'region') ?? claimOf(narration, 'led');
  const id = (claim ?? claimOf(narration, 'leads'))?.region;
  return id === undefined ? null : { type: 'region', region: id };
};

/** The stores that are out, and the Region that has stopped without them, if any. */
const storesOut: Finder = (_, narration) => {
  const stores = narration.claims.flatMap((claim) =>
    claim.type === 'node' && claim.is !== 'up' ? claim.node : [],
  );
  const claim = claimOf(narration, 'region');
  const stopped = claim?.is === 'stopped' ? claim.region : null;
  return stores.length === 0 ? null : { type: 'out', stores, stopped };
};

const pdOutage: Finder = (world, narration) =>
  claimOf(narration, 'pd-out') && { type: 'member', member: pdNode(world) };

const takeover: Finder = (_, narration) => {
  const claim = claimOf(narration, 'inherited');
  return claim && { type: 'nothing-lost', region: claim.region };
};

const tie: Finder = (_, narration) => {
  const claim = claimOf(narration, 'tie');
  return claim && { type: 'tie', region: claim.region, term: claim.term };
};

const catchUp: Finder = (_, narration) => {
  const claim = claimOf(narration, 'behind');
  return claim && { ...claim, type: 'catch-up' };
};

/** A leader that has an entry but reaches too few stores. The Region's answer says what holds that leader up. */
const strandedLeader: Finder = (_, narration) => {
  const claim = claimOf(narration, 'stranded');
  return claim && { type: 'region', region: claim.region };
};

const regionsOf = ({ claims }: Narration): RegionId[] =>
  claims.flatMap((claim) => (claim.type === 'region' ? claim.region : []));

/** A Region without a leader. After a power cut, it has to be one that still had its leader until then. */
const vacancy: Finder = (world, narration) => {
  const cut = claimOf(narration, 'given');
  if (cut === undefined) return region(world, narration);
  const id = regionsOf(narration).find((each) => lastLeadership(world, each)?.endedAt === cut.at);
  return id === undefined ? null : { type: 'region', region: id };
};

/** A store that is asking for votes. One that is out may be asking too, but nobody hears it. */
const candidate: Finder = (world, narration) => {
  const found = regionsOf(narration)
    .flatMap((id) => replicasOf(world, id))
    .find((replica) => replica.campaign !== null && isInElection(world, replica));
  return found && { type: 'store', store: found.store, region: found.region };
};

/** The headline states the commit rule. The request's answer would be about whatever delayed it, such as a retry. */
const writtenEntry: Finder = (_, narration) => {
  const claim = claimOf(narration, 'entry');
  return claim && { type: 'entry', region: claim.region, index: claim.index };
};

const lostData: Finder = ({ recovery }) => {
  const entry = recovery.losses.at(-1)?.entries.at(-1);
  return entry && { type: 'entry', region: entry.region.id, index: entry.index };
};

/** Returns what to explain about an item of the activity list. A count of a load's requests has no one cause. */
export function itemSubject(item: ActivityItem): WhySubject | null {
  if (item.type === 'load' || item.type === 'traffic') return null;
  if (item.type === 'tie') return { type: 'tie', region: item.region, term: item.term };
  if (item.type !== 'caught-up' || item.need === undefined)
    return { type: 'event', n: item.record };
  return { type: 'catch-up', store: item.store, region: item.need.region, need: item.need };
}

/** The activity item that the headline repeats. Several items can have the same time, so their kind must match too. */
const item: Finder = ({ history }, narration) => {
  const claim = claimOf(narration, 'event');
  const found = history.findLast(
    (each) =>
      each.at === claim?.at && (each.type === 'single' ? each.single : each).type === claim.event,
  );
  return found && itemSubject(found);
};

const split: Finder = ({ history }, narration) => {
  const found = claimOf(narration, 'region')?.is === 'split-off' && newestItem(history, 'splits');
  return found ? itemSubject(found) : null;
};

/** PD's reason for the operator that the headline follows, or for one that is filling the store that it names. */
const operator: Finder = (world, narration) => {
  const id = claimOf(narration, 'operator')?.id;
  const filled = claimOf(narration, 'replicas')?.store;
  const found = operatorsOf(world).find(
    ({ plan }) =>
      plan.id === id ||
      plan.steps.some((step) => step.type === 'AddLearner' && storeNode(step.toStore) === filled),
  );
  return found && { type: 'route', region: found.plan.regionId };
};

/** The newest move explains a filled store only if it went to that store. PD may have moved another replica since. */
const filling: Finder = (world, narration) => {
  const [target] = world.pd.ended
    .flatMap(({ plan }) => plan.steps)
    .flatMap((step) => (step.type === 'AddLearner' ? storeNode(step.toStore) : []))
    .slice(-1);
  return target === claimOf(narration, 'replicas')?.store ? item(world, narration) : null;
};

const awaitedRepair: Finder = (_, narration) => {
  const claim = claimOf(narration, 'region');
  return claim && { type: 'route', region: claim.region };
};

const givenUp: Finder = ({ history }, narration) => {
  const store = claimOf(narration, 'node')?.node;
  const found = newestItem(
    history,
    'single',
    ({ single }) => single.type === 'store-down' && single.store === store,
  );
  return found && itemSubject(found);
};

/** The request that the headline follows. Of two transfers that compete, it is the one that had to wait or retry. */
function requestOf(world: World, narration: Narration) {
  const loser = txnOf(world, claimOf(narration, 'met')?.startTs ?? -1);
  const txn = txnOf(world, claimOf(narration, 'txn')?.startTs ?? -1);
  const asked = operation(world, claimOf(narration, 'op')?.op ?? -1);
  if (loser?.move) return operation(world, loser.lastOp);
  // The headline can be about the other transfer of the two, or about a transaction that a fault interrupted.
  const isOfOther = txn !== null && (asked === null || (txn.move && txn.client !== asked.client));
  return isOfOther && narration.kind !== 'both-finished' ? operation(world, txn.lastOp) : asked;
}

const request: Finder = (world, narration) => {
  const found = requestOf(world, narration);
  return found && { type: 'operation', op: found.op };
};

/** A stage of a request needs no explanation while the request is running as usual, and neither does a `begin`. */
const unusualRequest: Finder = (world, narration) => {
  const found = requestOf(world, narration);
  const isUsual =
    found?.endedAt === null && narration.pace === 'watch' && world.at - found.startedAt < SECOND;
  return isUsual || found?.request.type === 'begin' ? null : request(world, narration);
};

/** A transaction is finished a moment before its client hears that, and until then the answer would be about a wait. */
const endedRequest: Finder = (world, narration) =>
  requestOf(world, narration)?.endedAt === null ? null : request(world, narration);

const transaction: Finder = (world, narration) => {
  const txn = txnOf(world, claimOf(narration, 'txn')?.startTs ?? -1);
  return txn && { type: 'transaction', name: txn.name };
};

const conflict: Finder = (world, narration) => {
  const txn = txnOf(world, claimOf(narration, 'conflict')?.startTs ?? -1);
  return txn && { type: 'transaction', name: txn.name };
};

const traffic: Finder = (_, narration) => {
  const diagnosis = claimOf(narration, 'traffic');
  if (diagnosis) return diagnosis.limit.type === 'stopped' ? null : { type: 'traffic' };
  const paused = claimOf(narration, 'node');
  return paused && { type: 'client', client: paused.node };
};

const unsteadyRegion: Finder = (_, narration) => {
  const claim = claimOf(narration, 'unsteady');
  return claim && { type: 'region', region: claim.region };
};

const measuredWrite: Finder = (_, narration) => {
  const claim = claimOf(narration, 'took');
  return claim && { type: 'operation', op: claim.op };
};

/** PD's plan to correct a Region's number of replicas, what keeps it from having one, or the last one that it carried out. */
const replicaCount: Finder = (world, narration) => {
  const { control, value } = claimOf(narration, 'tuned') ?? {};
  if (control !== 'replicas') return null;
  const running = operatorsOf(world).find(fixesCount);
  const [off] = narration.claims.flatMap((claim) =>
    claim.type === 'voters' && claim.count !== value ? claim.region : [],
  );
  const planned = running?.plan.regionId ?? off;
  if (planned !== undefined) return { type: 'route', region: planned };
  const since = lastChange(world)?.at ?? 0;
  const plan = world.pd.ended.findLast((each) => fixesCount(each) && each.createdAt >= since)?.plan;
  const [store] = (plan?.steps ?? []).flatMap((step) => {
    if (step.type === 'AddLearner') return step.toStore;
    return step.type === 'RemovePeer' ? step.fromStore : [];
  });
  return plan && store ? { type: 'store', store: storeNode(store), region: plan.regionId } : null;
};

/** The first finder with a result wins. A kind without any states only what is normal, or what the user just did. */
const FINDERS: Readonly<Record<NarrationKind, readonly Finder[]>> = {
  starting: [],
  calm: [],
  load: [conflict],
  news: [item],
  traffic: [traffic],

  tuned: [measuredWrite, replicaCount, split, item],
  'at-risk': [],
  toppling: [unsteadyRegion],

  broken: [violation],
  'data-lost': [lostData],
  stopped: [storesOut, region],
  forced: [region],
  'pd-out': [unusualRequest, pdOutage],

  'leader-out': [vacancy],
  electing: [candidate, region],
  tied: [tie],
  'taken-over': [takeover, region],
  'store-out': [storesOut],
  'pd-waits': [awaitedRepair],
  returning: [catchUp],
  back: [item],

  'split-asked': [],
  splitting: [],
  split: [split],
  moving: [catchUp, split, operator, givenUp],
  joined: [pdOutage],
  filled: [filling],

  timestamp: [unusualRequest],
  sending: [unusualRequest],
  copying: [unusualRequest],
  written: [writtenEntry],
  asking: [request],
  blocked: [request],
  unled: [strandedLeader, request, region],
  answered: [request],
  stranded: [request],
  discarded: [item],
  retrying: [request],
  'lock-met': [request],
  'lock-settled': [request],

  reading: [unusualRequest],
  open: [unusualRequest],
  locking: [unusualRequest],
  locked: [unusualRequest],
  held: [request],
  committed: [unusualRequest],
  finished: [endedRequest],
  undone: [request],
  'key-leader-out': [region],
  safe: [region],
  resumed: [region],
  abandoned: [transaction, request],
  unknown: [request],
  torn: [transaction],

  racing: [unusualRequest],
  'lock-wait': [request],
  deadlock: [request],
  'starting-over': [request],
  'both-finished': [request],
};

/** Returns null if the headline has nothing to explain. */
export function headlineSubject(world: World, narration: Narration): WhySubject | null {
  for (const find of FINDERS[narration.kind]) {
    const subject = find(world, narration);
    if (subject) return subject;
  }
  return null;
}
