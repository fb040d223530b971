// Provides the open cluster's histories (the branches of its past). The code that changes history is downloaded after the
// first screen, so until then the histories can only be listed.

import { must } from '../../base/assert.ts';
import { listHistories, type History } from '../../lab/histories/history.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import type { SessionDb } from '../storage/session-db.ts';
import type { ClusterHistories } from './cluster-histories.ts';
import type { RunningCluster } from './running-cluster.ts';
import type { storedHistories } from './saved-histories.ts';

interface OpenCluster {
  readonly entry: () => ClusterEntry | null;
  readonly historyStore: typeof storedHistories;
  readonly session: () => SessionDb | null;
  readonly keep: (entry: ClusterEntry) => Promise<void>;
}

export class HistoriesLoader {
  readonly #cluster: RunningCluster;
  readonly #open: OpenCluster;
  #cached: { readonly id: string; readonly histories: ClusterHistories } | null = null;

  constructor(cluster: RunningCluster, open: OpenCluster) {
    this.#cluster = cluster;
    this.#open = open;
  }

  /** The running cluster's histories. Null if no cluster is running, or if `deferred-code.ts` has not loaded yet. */
  get loaded(): ClusterHistories | null {
    const id = this.#open.entry()?.id;
    const { running, deferred } = this.#cluster;
    if (id === undefined || running === null || deferred === null) return null;
    if (this.#cached?.id === id) return this.#cached.histories;
    const histories = new deferred.ClusterHistories(this.#cluster, {
      ...this.#open,
      historyStore: this.#open.historyStore(id),
      entry: () => must(this.#open.entry(), 'an open cluster'),
    });
    this.#cached = { id, histories };
    return histories;
  }

  async list(): Promise<History[]> {
    if (this.loaded !== null) return this.loaded.list();
    const entry = this.#open.entry();
    const { running } = this.#cluster;
    if (entry === null || running === null) return [];
    return listHistories({
      historyStore: this.#open.historyStore(entry.id),
      generations: () => ({ live: entry.generation, next: entry.last + 1 }),
      conductor: () => running.lab.conductor,
      date: Date.now,
    });
  }

  /**
   * Updates the current run's entry in the saved histories. With `always`, a missing entry is created. A failure is
   * ignored, because `retireGenerations` later saves the run too.
   */
  async saveCurrent(always = false): Promise<void> {
    await this.loaded?.store(always).catch(() => undefined);
  }

  /** Call this when the histories move to a different storage backend. */
  reset(): void {
    this.#cached = null;
  }
}
