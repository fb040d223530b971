// Provides the open cluster's histories (the branches of its past). The code that changes history is downloaded after the
// first screen, so until then the histories can only be listed.

import { must } from '../../base/assert.ts';
import { listHistories, type History } from '../../lab/histories/history.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import type { SessionDb } from '../storage/session-db.ts';
import { parkedAt } from './active-cluster.ts';
import type { ClusterHistories } from './cluster-histories.ts';
import { dropGeneration } from './generations.ts';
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
  /** The open cluster's entry, if the run that “Undo start over” returns to was last seen among its histories. */
  #listedUndo: ClusterEntry | null = null;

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

  /** Stores where the cluster stands, so that reopening it there is not a power cut. A failure is harmless. */
  async markUnseen(): Promise<void> {
    const entry = this.#open.entry();
    const { running } = this.#cluster;
    if (entry === null || running === null) return;
    const unseenAt = parkedAt(running, entry.generation);
    await this.#open.keep({ ...entry, unseenAt }).catch(() => undefined);
  }

  /**
   * Deletes the disks kept for “Undo start over” once the user has opened or deleted that run in the list of histories.
   * Otherwise, the next start over would list the run again. That is also the only harm of a failure.
   */
  async forgetOutdatedUndo(): Promise<void> {
    const entry = this.#open.entry();
    const session = this.#open.session();
    const before = this.#listedUndo;
    const { histories } = this.#cluster.state;
    const isListed = histories.some(({ generation }) => generation === entry?.aside);
    this.#listedUndo = isListed ? entry : null;
    if (isListed || histories.length === 0 || !entry?.aside || session === null) return;
    const { id, aside: generation } = entry;
    if (before?.id !== id || before.aside !== generation) return;
    await this.#open
      .keep({ ...entry, aside: null })
      .then(() => dropGeneration({ entry: { id, generation }, session }))
      .catch(() => undefined);
  }

  /** Call this when the browser loses a database, because a history that goes missing then was not deleted by the user. */
  noteLoss(): void {
    this.#listedUndo = null;
  }

  /** Call this when the histories move to a different storage backend. */
  reset(): void {
    this.#cached = null;
  }
}
