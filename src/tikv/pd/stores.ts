// What PD knows of stores: their labels, their load, and two facts that do not depend on each other. Membership is what
// people have decided about a store; liveness is what its heartbeats show. (PD: pkg/core/store.go)

import { newList } from '../../base/lists.ts';
import { countWhile } from '../../base/sorted.ts';
import type { Plain } from '../../base/plain.ts';
import type { Micros, StoreId } from '../ids.ts';
import { storeNode } from '../ids.ts';
import { decide } from '../rules/decide.ts';
import type { StoreInfo, StoreLabel, StoreState, StoreStats } from './message.ts';
import { storeDown } from './rules.ts';

/** Removing: it was deleted and is being emptied. Removed: it is empty and never comes back. (metapb.NodeState) */
type Membership = 'Serving' | 'Removing' | 'Removed';
type Liveness = 'Connected' | 'Disconnected' | 'Down';

export interface KnownStore {
  readonly id: StoreId;
  readonly membership: Membership;
  readonly liveness: Liveness;
  /** On PD's own clock. After PD starts, the time of that start. */
  readonly heardAt: Micros;
  /** Null: it has not spoken since PD began. */
  readonly stats: StoreStats | null;
  readonly labels: readonly StoreLabel[];
}

/** As stored on PD's disk. */
interface StoredStore {
  readonly id: StoreId;
  readonly state: 'Up' | 'Offline' | 'Tombstone';
  readonly labels: readonly StoreLabel[];
}

export interface Patience {
  readonly disconnect: Micros;
  readonly down: Micros;
}

const STORED = { Serving: 'Up', Removing: 'Offline', Removed: 'Tombstone' } as const;
const MEMBERSHIPS = { Up: 'Serving', Offline: 'Removing', Tombstone: 'Removed' } as const;

/** pd-ctl's one word for both facts. It hides the liveness of a deleted store, so show it but decide nothing by it. */
export const stateName = ({ membership, liveness }: KnownStore): StoreState =>
  membership === 'Serving' && liveness !== 'Connected' ? liveness : STORED[membership];

export const infoOf = (store: KnownStore): StoreInfo => ({
  id: store.id,
  node: storeNode(store.id),
  state: stateName(store),
  labels: store.labels,
});

/** Nobody has deleted it. It may be dead. */
export const isMember = ({ membership }: KnownStore): boolean => membership === 'Serving';

/** A member whose heartbeats arrive. Only such a store is given replicas and leaders. */
export const isUp = (store: KnownStore | undefined): boolean =>
  store !== undefined && isMember(store) && store.liveness === 'Connected';

/** A store that is this full gets nothing more. (PD: low-space-ratio 0.8) */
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

/** A store as PD finds it on its disk. (Older disks hold the number alone.) */
export function storeFromRow(row: Plain, now: Micros): KnownStore {
  const { id, state, labels }: StoredStore =
    typeof row === 'number'
      ? { id: row, state: 'Up', labels: [] }
      : (row as unknown as StoredStore);
  const membership = MEMBERSHIPS[state];
  return { id, membership, liveness: 'Disconnected', heardAt: now, stats: null, labels };
}

export class StoreList {
  /** By number. */
  readonly #stores = newList<KnownStore>();
  readonly #patience: () => Patience;

  constructor(patience: () => Patience, stores: readonly KnownStore[]) {
    this.#patience = patience;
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

  /** Notes a new store, or a heartbeat. Returns the store if pd-ctl now shows another state for it. */
  heard(id: StoreId, now: Micros, stats: StoreStats | null): KnownStore | null {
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

  /** Updates the liveness of every store by the clock. Returns those for which pd-ctl now shows another state. */
  judge(now: Micros): KnownStore[] {
    const changed: KnownStore[] = [];
    const { disconnect } = this.#patience();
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
   * When the state of a member changes next if it stays silent; null: never. A deleted store needs no timer, because every
   * heartbeat of another store has it judged.
   */
  nextJudgement(now: Micros): Micros | null {
    let next: Micros | null = null;
    const { disconnect, down } = this.#patience();
    for (const store of this.#stores)
      for (const patience of isMember(store) ? [disconnect, down] : []) {
        const at = store.heardAt + patience;
        if (at > now && (next === null || at < next)) next = at;
      }
    return next;
  }

  /** How long the store has been silent. */
  silence({ heardAt }: KnownStore, now: Micros): Micros {
    return Math.max(0, now - heardAt);
  }

  /** Silent for as long as PD has patience, whether or not it is being emptied too. */
  isDown(store: KnownStore, now: Micros): boolean {
    const facts = { silentFor: this.silence(store, now), maxDownTime: this.#patience().down };
    return decide(storeDown, facts, []).holds;
  }

  /** By number. */
  all(): KnownStore[] {
    return this.#stores.slice();
  }
}
