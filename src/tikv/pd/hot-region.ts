// Spreads read and write load across the stores. A hot Region's leader or replica moves off a busy store if the target
// would still be less busy after the move. (PD: pkg/schedule/schedulers/hot_region.go)

import type { StoreId } from '../ids.ts';
import { leaderTargets, targetOf } from './balance.ts';
import {
  hotLoadsOf,
  kindOf,
  RESOURCES,
  type HotLoads,
  type Move,
  type Resource,
} from './hot-loads.ts';
import { barToLeaders } from './placement.ts';
import { isProposal, movedPeers, propose, transferLeader, type Proposal } from './proposal.ts';
import { isUp, type KnownStore } from './stores.ts';
import type { ClusterView } from './view.ts';

/** One way to relieve a store. */
interface Remedy {
  readonly desc: string;
  readonly resource: Resource;
  readonly movesReplica: boolean;
}

/**
 * The remedies in order of preference. For reads, a leader transfer comes first because it copies no data. For writes,
 * moving a replica comes first, because only that spreads their cost.
 */
const REMEDIES: readonly Remedy[] = [
  { desc: 'move-hot-write-peer', resource: 'write-peer', movesReplica: true },
  { desc: 'transfer-hot-write-leader', resource: 'write-leader', movesReplica: false },
  { desc: 'transfer-hot-read-leader', resource: 'read', movesReplica: false },
  { desc: 'move-hot-read-peer', resource: 'read', movesReplica: true },
];

export function balanceHotRegion(view: ClusterView): Proposal | null {
  if (!view.all.some((known) => view.isHot(known))) return null;
  if (!view.hasSlot('hot-region')) return null;
  const loads = hotLoadsOf(view);
  for (const remedy of loads.isWeighed ? REMEDIES : REMEDIES.slice(0, -1))
    for (const source of sourcesOf(view, loads, remedy.resource)) {
      const proposal = relieve(view, loads, source, remedy);
      if (proposal !== null) return proposal;
    }
  return null;
}

/**
 * Returns the source stores, busiest first. The others are tried too, because the busiest may owe its load to a single
 * Region that would overload any store.
 */
function sourcesOf(view: ClusterView, loads: HotLoads, resource: Resource): KnownStore[] {
  const load = ({ id }: KnownStore): number => loads.of(resource, id);
  const sources = view.stores
    .all()
    .filter((store) => isUp(store) && load(store) > 0)
    .toSorted((a, b) => load(b) - load(a) || a.id - b.id);
  return loads.isWeighed ? sources : sources.slice(0, 1);
}

/** The moves that the remedy could make from this store, the largest first. */
function movesOf(view: ClusterView, loads: HotLoads, from: StoreId, remedy: Remedy): Move[] {
  const { resource, movesReplica } = remedy;
  const rate = (move: Move): number => loads.moved(resource, move);
  return (movesReplica ? view.regionsOn(from) : view.ledBy(from))
    .filter((known) => view.isHot(known, kindOf(resource)))
    .filter((known) => view.isHealthy(known) && !view.isPinned(known))
    .filter((known) => !movesReplica || view.isReplicated(known))
    .map((known) => {
      const movesLeader = resource !== 'write-peer' && known.leader?.storeId === from;
      return { known, from, movesLeader, movesReplica };
    })
    .filter(({ movesLeader }) => !movesLeader || !view.isGranted(from))
    .toSorted((a, b) => rate(b) - rate(a) || a.known.region.id - b.known.region.id);
}

function relieve(
  view: ClusterView,
  loads: HotLoads,
  source: KnownStore,
  remedy: Remedy,
): Proposal | null {
  const { desc, resource } = remedy;
  const from = source.id;
  const load = (store: StoreId): number => loads.of(resource, store);
  for (const move of movesOf(view, loads, from, remedy)) {
    const { known, movesLeader, movesReplica } = move;
    const to = movesReplica
      ? targetOf(view, known, source, load)?.id
      : leaderTargets(view, known, from, load)[0];
    if (to === undefined || !loads.isWorthwhile(resource, move, to)) continue;
    if (movesLeader && barToLeaders(view, to) !== null) continue;
    // Skip a move that balancing another resource would undo. Replica write load has priority, so it is exempt.
    const others = resource === 'write-peer' ? [] : RESOURCES.filter((each) => each !== resource);
    if (others.some((other) => loads.wouldReturn(other, move, to))) continue;
    const reason = {
      type: 'flow',
      flow: kindOf(resource),
      rate: Math.round(loads.moved(resource, move)),
      from,
      to,
      fromRate: Math.round(load(from)),
      toRate: Math.round(load(to)),
      ...(loads.dimension(resource) === 'queries' && ({ dimension: 'queries' } as const)),
    } as const;
    const details = { desc, kind: 'hot-region', reason } as const;
    const request = { peers: movedPeers(known.region, from, to), leader: movesLeader ? to : null };
    const proposal = movesReplica
      ? propose(view, known, request, details)
      : transferLeader(view, known, [to], details);
    if (isProposal(proposal)) return proposal;
  }
  return null;
}
