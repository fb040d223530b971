// Scatters Regions so that every store gets the same number of replicas and leaders. PD counts only recently scattered
// Regions, and ignores what the stores already hold. (PD: pkg/schedule/scatter/region_scatterer.go)

import type { Micros, StoreId } from '../ids.ts';
import type { TargetPeer } from './operator-builder.ts';
import { rulesLetLead, takesLeaders } from './placement.ts';
import { presentPeers, propose, type Proposal } from './proposal.ts';
import type { KnownRegion } from './regions.ts';
import { isUp } from './stores.ts';
import type { ClusterView } from './view.ts';

/** The counts are reset after this long without use. (PD: 3 min) */
const RESET_AFTER = 60_000_000;

type Counts = readonly (readonly [StoreId, number])[];

export interface SavedScatterer {
  readonly peers: Counts;
  readonly leaders: Counts;
  readonly usedAt: Micros;
}

export class Scatterer {
  readonly #peers: Map<StoreId, number>;
  readonly #leaders: Map<StoreId, number>;
  #usedAt: Micros;

  constructor(saved?: SavedScatterer) {
    this.#peers = new Map(saved?.peers);
    this.#leaders = new Map(saved?.leaders);
    this.#usedAt = saved?.usedAt ?? 0;
  }

  #peersOn = (store: StoreId): number => this.#peers.get(store) ?? 0;
  #leadersOn = (store: StoreId): number => this.#leaders.get(store) ?? 0;

  /** Proposes an operator that scatters the Region, or returns the reason why it stays as it is. */
  scatter(view: ClusterView, known: KnownRegion): Proposal | string {
    const { region, leader } = known;
    if (!view.isReplicated(known))
      return `Region ${region.id} does not have its replicas yet. PD repairs it first.`;
    if (leader === null) return `PD knows no leader of Region ${region.id}.`;
    if (view.isHot(known))
      return `Region ${region.id} is hot: balance-hot-region-scheduler moves it.`;
    if (view.now - this.#usedAt > RESET_AFTER) {
      this.#peers.clear();
      this.#leaders.clear();
    }
    this.#usedAt = view.now;
    const peers = this.#placePeers(view, known);
    const to = this.#leaderAmong(view, known, peers);
    const reason = { type: 'asked' } as const;
    const what = { desc: 'scatter-region', kind: 'admin', priority: 'high', reason } as const;
    const proposal = propose(view, known, { peers, leader: to }, what);
    const isMoved = typeof proposal !== 'string';
    for (const { storeId } of isMoved ? peers : region.peers)
      this.#peers.set(storeId, this.#peersOn(storeId) + 1);
    const leaderStore = isMoved && to !== null ? to : leader.storeId;
    this.#leaders.set(leaderStore, this.#leadersOn(leaderStore) + 1);
    return isMoved ? proposal : `Region ${region.id} is already where scattering would put it.`;
  }

  /** Moves each replica to the store that has received the fewest replicas, unless its current store is as good. */
  #placePeers(view: ClusterView, known: KnownRegion): TargetPeer[] {
    const present = presentPeers(known.region);
    const occupied = new Set(present.map(({ storeId }) => storeId));
    const taken = new Set<StoreId>();
    const placed: TargetPeer[] = [];
    for (const { storeId: from, role } of present)
      while (!taken.has(from)) {
        const to = this.#bestStore(view, known, { from, taken });
        placed.push({ storeId: to, role });
        taken.add(to);
        // If the chosen store already holds another replica, that replica stays there and the loop picks again.
        if (!occupied.has(to)) taken.add(from);
      }
    return placed;
  }

  #bestStore(
    view: ClusterView,
    known: KnownRegion,
    { from, taken }: { readonly from: StoreId; readonly taken: ReadonlySet<StoreId> },
  ): StoreId {
    const counts = view.stores.all().map(({ id }) => this.#peersOn(id));
    const least = Math.min(...counts);
    const most = Math.max(...counts);
    const [best] = view.stores
      .all()
      .filter((store) => isUp(store) && !taken.has(store.id))
      .filter(({ id }) => least === most || this.#peersOn(id) < most)
      .filter((store) => store.id === from || view.barToReplacing(known, from, store) === null)
      .toSorted((a, b) => this.#peersOn(a.id) - this.#peersOn(b.id) || a.id - b.id);
    return best === undefined || this.#peersOn(from) <= this.#peersOn(best.id) ? from : best.id;
  }

  #leaderAmong(
    view: ClusterView,
    known: KnownRegion,
    peers: readonly TargetPeer[],
  ): StoreId | null {
    const [best] = peers
      .filter(({ role, storeId }) => role === 'Voter' && takesLeaders(view, storeId))
      .map(({ storeId }) => storeId)
      .filter((store) => rulesLetLead(view, known, store))
      .toSorted((a, b) => this.#leadersOn(a) - this.#leadersOn(b) || a - b);
    return best ?? null;
  }

  save(): SavedScatterer {
    return { peers: [...this.#peers], leaders: [...this.#leaders], usedAt: this.#usedAt };
  }
}
