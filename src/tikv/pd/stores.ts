// PD's list of stores, with their labels, load, membership and liveness. Membership is what an administrator has decided
// about a store, and liveness is what its heartbeats show. The two are independent. (PD: pkg/core/store.go)

import { newList } from '../../base/lists.ts';
import { countWhile } from '../../base/sorted.ts';
import type { Plain } from '../../base/plain.ts';
import { storeNode, type Micros, type StoreId } from '../ids.ts';
import type { StoreInfo, StoreLabel, StoreState, StoreStats } from './message.ts';
import { storeDown } from './rules.ts';

/** A deleted store is `Removing` while PD moves its replicas away, and then `Removed` for good. (metapb.NodeState) */
type Membership = 'Serving' | 'Removing' | 'Removed';
type Liveness = 'Connected' | 'Disconnected' | 'Down';

export interface KnownStore {
  readonly id: StoreId;
  readonly membership: Membership;
  readonly liveness: Liveness;
  /** The time of the store's last heartbeat, on PD's clock. Until the first one, this is when PD started. */
  readonly heardAt: Micros;
  /** The store's latest statistics, or null if it has sent none since PD started. */
  readonly stats: StoreStats | null;
  readonly labels: readonly StoreLabel[];
}

/** A store's record on PD's disk. */
interface StoredStore {
  readonly id: StoreId;
  readonly state: 'Up' | 'Offline' | 'Tombstone';
  readonly labels: readonly StoreLabel[];
}

/** How long a store must be silent before PD shows it as Disconnected, and as Down. */
export interface LivenessTimeouts {
  readonly disconnect: Micros;
  readonly down: Micros;
}

const STORED = { Serving: 'Up', Removing: 'Offline', Removed: 'Tombstone' } as const;
const MEMBERSHIPS = { Up: 'Serving', Offline: 'Removing', Tombstone: 'Removed' } as const;

/**
 * Returns the state that pd-ctl shows, which combines membership and liveness. Use it only for display, because it does
 * not say whether a deleted store is alive.
 */
export const stateName = ({ membership, liveness }: KnownStore): StoreState =>
  membership === 'Serving' && liveness !== 'Connected' ? liveness : STORED[membership];

export const infoOf = (store: KnownStore): StoreInfo => ({
  id: store.id,
  node: storeNode(store.id),
  state: stateName(store),
  labels: store.labels,
});

/** A store is a member until it is deleted, even if it is down. */
export const isMember = ({ membership }: KnownStore): boolean => membership === 'Serving';

/** A store is up if it is a member and PD is receiving its heartbeats. PD moves replicas and leaders only to such stores. */
export const isUp = (store: KnownStore | undefined): boolean =>
  store !== undefined && isMember(store) && store.liveness === 'Connected';

/**
 * PD places no more replicas on a store whose disk is this full. That includes every disk that a command has made full
 * or almost full. (PD: low-space-ratio 0.8)
 */
const LOW_SPACE_PERCENT = 80;

export function hasSpace({ stats }: Pick<KnownStore, 'stats'>): boolean {
  const { capacityBytes = 0, availableBytes = 0 } = stats ?? {};
  const used = capacityBytes - availableBytes;
  return capacityBytes <= 0 || used * 100 < capacityBytes * LOW_SPACE_PERCENT;
}

export const rowOf = ({ id, membership, labels }: KnownStore): StoredStore => ({
  id,
  state: STORED[membership],
  labels,
});

/** Decodes a store's record from disk. A record that is just an id describes a serving store without labels. */
export function storeFromRow(row: Plain, now: Micros): KnownStore {
  const { id, state, labels }: StoredStore =
    typeof row === 'number'
      ? { id: row, state: 'Up', labels: [] }
      : (row as unknown as StoredStore);
  const membership = MEMBERSHIPS[state];
  return { id, membership, liveness: 'Disconnected', heardAt: now, stats: null, labels };
}

export class StoreList {
  /** The stores, sorted by id. */
  readonly #stores = newList<KnownStore>();
  readonly #timeouts: () => LivenessTimeouts;

  constructor(timeouts: () => LivenessTimeouts, stores: readonly KnownStore[]) {
    this.#timeouts = timeouts;
    for (const store of stores) this.set(store);
  }

  get(id: StoreId): KnownStore | undefined {
    return this.#stores.find((store) => store.id === id);
  }

  set(store: KnownStore): void {
    const place = countWhile(this.#stores, ({ id }) => id < store.id);
    if (this.#stores[place]?.id === store.id) this.#stores[place] = store;
    else this.#stores.splice(place, 0, store);
  }

  /** Records a registration or a heartbeat. Returns the store if its displayed state has changed. */
  recordContact(id: StoreId, now: Micros, stats: StoreStats | null): KnownStore | null {
    const known = this.get(id);
    const store: KnownStore = {
      id,
      membership: known?.membership ?? 'Serving',
      liveness: 'Connected',
      heardAt: now,
      stats: stats ?? known?.stats ?? null,
      labels: known?.labels ?? [],
    };
    this.set(store);
    return known !== undefined && stateName(known) === stateName(store) ? null : store;
  }

  /** Marks silent stores as Disconnected or Down. Returns the stores whose displayed state has changed. */
  updateLiveness(now: Micros): KnownStore[] {
    const changed: KnownStore[] = [];
    const { disconnect } = this.#timeouts();
    for (const store of this.#stores) {
      if (now - store.heardAt < disconnect) continue;
      const liveness = this.isDown(store, now) ? 'Down' : 'Disconnected';
      if (liveness === store.liveness) continue;
      const next: KnownStore = { ...store, liveness };
      this.set(next);
      if (isMember(next)) changed.push(next);
    }
    return changed;
  }

  /**
   * Returns when a store's state will next change if it stays silent, or null if none will. Deleted stores need no timer,
   * because they are checked whenever another store sends a heartbeat.
   */
  nextLivenessChange(now: Micros): Micros | null {
    let next: Micros | null = null;
    const { disconnect, down } = this.#timeouts();
    for (const store of this.#stores)
      for (const timeout of isMember(store) ? [disconnect, down] : []) {
        const at = store.heardAt + timeout;
        if (at > now && (next === null || at < next)) next = at;
      }
    return next;
  }

  /** How long the store has been silent. */
  silence({ heardAt }: KnownStore, now: Micros): Micros {
    return Math.max(0, now - heardAt);
  }

  /** Returns whether the store has been silent long enough to count as down, whether or not it has been deleted. */
  isDown(store: KnownStore, now: Micros): boolean {
    const facts = { silentFor: this.silence(store, now), maxDownTime: this.#timeouts().down };
    return storeDown.holds(facts);
  }

  /** Returns all stores, sorted by id. */
  all(): KnownStore[] {
    return this.#stores.slice();
  }
}
