// Opens, creates, deletes and restarts this page's clusters, and recovers from lost storage and lock conflicts with other
// tabs. It runs in the simulation thread, one call at a time. (determinism.md#reloads, #one-owner)

import { must } from '../../base/assert.ts';
import { nothingToUndo } from '../../lab/histories/history.ts';
import type { Divergence } from '../../lab/recording/divergence.ts';
import type { LinkedMoment } from '../../lab/recording/moment-link.ts';
import type { ImportAnswer } from '../../lab/client/page-api.ts';
import { clusterProblem, refuse, seedProblem } from '../../lab/recording/recording-format.ts';
import { paragraph, t } from '../../language/translate.ts';
import { mismatchWords } from '../../projections/topics/commands/refusal-words.ts';
import type { Recording } from '../../sim/recording.ts';
import { ReplayRefused } from '../../sim/replay.ts';
import {
  freshPlan,
  infoOf,
  LIST_NAME,
  entryForRecording,
  newEntry,
  nextGeneration,
  openingOf,
  openRepairedList,
  recentOutsideTraffic,
  type ClusterEntry,
  type ClusterList,
  type StoredCluster,
} from '../storage/cluster-list.ts';
import { DatabaseWatch, type Interruption } from '../storage/database-watch.ts';
import { isAllStored } from '../protocol/storage-advice.ts';
import { retryStorage } from './retry-storage.ts';
import {
  describeDeleted,
  discardCluster,
  discardUnstarted,
  purgeDeleted,
} from './deleted-clusters.ts';
import { HistoriesLoader } from './histories-loader.ts';
import { listClusters } from './cluster-rows.ts';
import {
  RerunEnded,
  bugRefusal,
  clusterGone,
  lockRefusal,
  newerWords,
  switchRefusalOf,
} from './switch-refusals.ts';
import { cancelMove, finishMove } from './unfinished-move.ts';
import { clearGeneration, openSession, retireGenerations } from './generations.ts';
import {
  memoryHistoryStores,
  removeSavedHistory,
  historyDbName,
  storedHistories,
  historyText,
} from './saved-histories.ts';
import type { RunningCluster } from './running-cluster.ts';
import { startFromRecording, startNew, finishStartup, type ClusterEnv } from './live-cluster.ts';
import type { Locks, Release } from '../storage/locks.ts';
import { ClusterLocks } from './cluster-locks.ts';
import { isLockedOut, type OpenRequest } from '../protocol/protocol.ts';
import { sessionName, type SessionDb } from '../storage/session-db.ts';
import type { ClusterPlan, Clusters, Done, TrafficRequest } from '../protocol/session-types.ts';
import type { ImportedRecording } from './start-recording.ts';
import { dumpUnder } from '../storage/stored-rows.ts';
import { reportWaiting } from '../protocol/database-requests.ts';
import { DamagedData, reasonOf } from '../protocol/open-database.ts';
import { resumeLoads } from './resume-loads.ts';

const DONE: Done = { ok: true };

/** The open cluster's lock and session database. This tab holds them even if the data turns out to be damaged. */
interface ClusterResources {
  release: Release;
  session: SessionDb | null;
}

export class ClusterSwitcher {
  /** Queues background work, so that it never overlaps a call from the page. */
  schedule: (work: () => Promise<void>) => void = () => undefined;
  readonly histories: HistoriesLoader;
  readonly #cluster: RunningCluster;
  readonly #locks: ClusterLocks;
  /** The list of stored clusters, or null if the page runs in memory only. */
  #list: ClusterList | null = null;
  #storeOf = storedHistories;
  /** The cluster that the page has selected, even if it could not be opened. */
  #entry: ClusterEntry | null = null;
  /** The id of the last cluster shown outside the Traffic view. That cluster reopens when the user leaves the view. */
  #userClusterId: string | null = null;
  /** If there is no storage, this keeps the recording of each cluster that the page has switched away from. */
  readonly #parked = new Map<string, readonly [ClusterEntry, Recording]>();
  #resources: ClusterResources | null = null;
  /** Reopens the cluster that the last call to `#replaceWith` replaced. */
  #reopenPrevious = (): Promise<void> => this.#openRecent();
  /** The configuration for the first cluster, used if none exists yet. */
  #first: ClusterPlan = { stores: 3, clients: 1, seed: 1, settings: {} };
  /**
   * Reports when the browser closes or clears a database, or a newer version of Loom wants to upgrade it. It covers the
   * cluster list, the session and the saved histories. A running cluster watches its disks' databases itself.
   */
  readonly #watch = new DatabaseWatch((interruption) => this.#cluster.onInterrupted(interruption));
  /** The kinds of interruption that `recover` has not handled yet, each with the first database that reported it. */
  readonly #interruptions = new Map<Interruption['kind'], string>();

  constructor(cluster: RunningCluster, locks: Locks, locksAfterLoss: Locks = locks) {
    this.#cluster = cluster;
    this.#locks = new ClusterLocks(locks, locksAfterLoss);
    this.histories = new HistoriesLoader(cluster, {
      entry: () => this.#entry,
      historyStore: (id) => this.#storeOf(id),
      session: () => this.#resources?.session ?? null,
      keep: (entry) => this.#saveEntry(entry),
    });
  }

  /**
   * Connects to storage and opens the page's first cluster. This is normally the most recently used one, but if the URL
   * links to a `moment` of a recorded run, that run opens instead.
   */
  async begin(request: OpenRequest, moment: LinkedMoment | null): Promise<Done> {
    const { memory, first, cluster, stopped } = request;
    this.#first = first;
    const reason = memory ?? (await this.#openList());
    if (reason !== null) this.#switchToMemory(reason);
    if (this.#cluster.state.phase.name === 'newer') return refuse(newerWords(), 'newer-data');
    await this.#showDeleted();
    if (stopped !== null) {
      this.#cluster.set({ phase: { name: 'failed', why: 'bug', reason: stopped } });
      return refuse(stopped, 'cannot-start');
    }
    if (moment !== null) return this.openMoment(moment);
    if (request.traffic !== undefined) return this.openTraffic(request.traffic);
    if (request.feed === undefined) await this.#openRecent(cluster, request.isUnseen);
    return DONE;
  }

  /** Opens the cluster with this id, or else the most recent one. Creates a cluster if there is none. */
  async #openRecent(id: string | null = null, isUnseen = false): Promise<void> {
    const entry =
      (id === null ? null : await this.#list?.get(id)) ?? (await recentOutsideTraffic(this.#list));
    await (entry === null ? this.#createOrFallBack(this.#first) : this.#open(entry));
    if (isUnseen) await this.histories.markUnseen();
  }

  /** Opens the list of clusters. Returns null on success, or else the reason why storage is unavailable. */
  async #openList(): Promise<string | null> {
    reportWaiting((waitingFor) => this.#cluster.set({ waitingFor }));
    try {
      const list = await this.#connectList(null);
      await this.#locks.check();
      await discardUnstarted(list, this.#locks);
      return null;
    } catch (error) {
      if (!(error instanceof DamagedData)) return reasonOf(error);
      this.#cluster.set({ phase: { name: 'newer', where: error.where } });
      return newerWords();
    }
  }

  async #connectList(runningEntry: ClusterEntry | null): Promise<ClusterList> {
    this.#watch.clear();
    this.#list?.close();
    this.#interruptions.delete('lost');
    const { list, found } = await openRepairedList(runningEntry);
    this.#list = list;
    await this.#watch.add(LIST_NAME);
    if (found > 0) this.#cluster.notice({ kind: 'clusters-found', count: found });
    return list;
  }

  async #connectSession(resources: ClusterResources, id: string): Promise<SessionDb> {
    resources.session?.close();
    resources.session = await openSession(id);
    await this.#watch.add(sessionName(id));
    return resources.session;
  }

  /**
   * Records that a database was lost or is about to be upgraded, which can happen during any other call. Returns true
   * if `recover` must run.
   */
  interrupt({ kind, where }: Interruption): boolean {
    if (this.#list === null) return false;
    const cluster = this.#cluster;
    // A newer version of Loom wants to upgrade the databases. If this tab has unsaved work, first treat this as a storage
    // loss, so that recovery either saves the work or keeps the cluster running in memory.
    if (kind === 'upgrade' && !isAllStored(cluster.state)) this.interrupt({ kind: 'lost', where });
    cluster.running?.live.interrupt(kind);
    if (this.#interruptions.has(kind)) return false;
    this.#interruptions.set(kind, where);
    if (kind === 'lost') {
      this.histories.noteLoss();
      cluster.dismissAll('storage-lost');
      cluster.set({ isBehindOnStoring: true });
    } else if (cluster.running === null) cluster.endRerun('other');
    return true;
  }

  /** Whether a database has been lost or is about to be upgraded, which may explain why a call has failed. */
  async isInterrupted(): Promise<boolean> {
    if (this.#interruptions.size > 0) return true;
    const isClosed = (await this.#list?.isClosed()) === true;
    if (isClosed) this.#watch.report({ kind: 'lost', where: LIST_NAME });
    return isClosed;
  }

  /** Handles all pending interruptions: first lost databases, then an upgrade by a newer version of Loom. */
  async recover(): Promise<void> {
    while (this.#interruptions.has('lost')) await this.#storeAgain();
    const where = this.#interruptions.get('upgrade');
    if (where === undefined) return;
    await this.histories.loaded?.settled().catch(() => undefined);
    await this.#close();
    this.#switchToMemory(newerWords());
    this.#entry = null;
    this.#cluster.dismissAll('storage-lost');
    this.#cluster.set({ phase: { name: 'newer', where, gaveWay: true } });
  }

  async #storeAgain(): Promise<void> {
    const cluster = this.#cluster;
    const { running } = cluster;
    running?.live.interrupt('lost');
    this.#locks.renew();
    // Wait for any new history to write its disks. A failure is harmless, because they are written again below.
    await this.histories.loaded?.settled().catch(() => undefined);
    try {
      if (running === null) await retryStorage(() => this.#connectList(null));
      else {
        const entry = must(this.#entry, 'an open cluster');
        const reconnect = (): Promise<SessionDb> => this.#reconnect(entry);
        const keep = (next: ClusterEntry): Promise<void> => this.#saveEntry(next);
        await running.lab.serve(async () => {
          const { storeAgain } = await cluster.loadDeferred();
          await storeAgain(cluster, running, { entry, reconnect, keep });
        });
        // The lock may have been lost along with the databases, so claim it again.
        if (this.#resources !== null) await this.#claim(entry);
      }
    } catch (error) {
      this.#switchToMemory(reasonOf(error));
    }
    if (this.#interruptions.has('lost')) return;
    const keptIn = this.#list === null ? 'memory' : 'stored';
    cluster.set({ isBehindOnStoring: false });
    cluster.dismissAll('storage-lost', 'recording-not-stored');
    cluster.notice({ kind: 'storage-lost', cluster: running === null ? 'none' : keptIn });
    await this.#showDeleted();
    if (running !== null || cluster.state.phase.name === 'elsewhere') return;
    await this.#close();
    await this.#openRecent(this.#entry?.id);
  }

  async #reconnect(entry: ClusterEntry): Promise<SessionDb> {
    const list = await this.#connectList(entry);
    await list.setRecent(entry.id);
    return this.#connectSession(must(this.#resources, 'a stored cluster'), entry.id);
  }

  /**
   * Recounts the other stored clusters, and watches the open cluster's database of saved histories if it exists. Call
   * this after any change to the cluster list or to the saved histories.
   */
  async refresh(): Promise<void> {
    const id = this.#entry?.id;
    if (this.#resources !== null && id !== undefined)
      await this.#watch.addIfThere(historyDbName(id));
    await this.histories.forgetOutdatedUndo();
    const entries = (await this.#list?.all().catch(() => null)) ?? [];
    const otherClusters = entries.filter((entry) => entry.id !== id).length;
    if (otherClusters !== this.#cluster.state.otherClusters) this.#cluster.set({ otherClusters });
  }

  #show(entry: ClusterEntry): void {
    this.#entry = entry;
    this.#parked.delete(entry.id);
    if (!entry.isTraffic) this.#userClusterId = entry.id;
    this.#cluster.set({ cluster: infoOf(entry) });
  }

  /** Saves a cluster's entry in the cluster list, and updates the page if that cluster is the open one. */
  async #saveEntry(entry: ClusterEntry): Promise<void> {
    await this.#list?.put(entry);
    if (this.#entry?.id === entry.id) this.#show(entry);
  }

  /** Stops the open cluster and releases its lock. */
  async #close(): Promise<void> {
    await this.#cluster.end();
    this.#release();
  }

  #release(): void {
    for (const name of [sessionName, historyDbName])
      this.#watch.remove(name(this.#entry?.id ?? ''));
    this.#resources?.session?.close();
    this.#resources?.release();
    this.#resources = null;
  }

  /**
   * Acquires the cluster's lock and runs `work` with its session database. If another tab holds the lock or a newer Loom
   * wrote the data, the problem is reported in the page's `phase` instead of being thrown.
   */
  async #withLock(
    entry: ClusterEntry,
    work: (databases: StoredCluster) => Promise<void>,
  ): Promise<void> {
    this.#show(entry);
    this.#cluster.set({ phase: { name: 'starting' } });
    const resources = await this.#claim(entry);
    if (resources === null) return;
    // Add a new cluster to the list only after acquiring its lock. For an existing cluster, recheck its entry, because
    // another tab may have changed it before this tab got the lock.
    if (entry.starting === true) await this.#list?.put(entry);
    else if ((await this.#list?.isCurrent(entry)) === false)
      return this.#close().then(() => this.#openRecent(entry.id));
    try {
      await work({ entry, session: await this.#connectSession(resources, entry.id) });
      // Ignore a failure, such as full storage. At worst, Loom forgets which cluster was opened last.
      if (!entry.isTraffic) await this.#list?.setRecent(entry.id).catch(() => undefined);
    } catch (error) {
      if (!(error instanceof DamagedData) || !error.later) throw error;
      this.#cluster.set({ phase: { name: 'newer', where: error.where } });
    }
  }

  /** Acquires the cluster's lock. On failure, stops the cluster, shows the reason and returns null. */
  async #claim(entry: ClusterEntry): Promise<ClusterResources | null> {
    this.#resources?.release();
    this.#locks.cancelWait();
    const claimed = await this.#locks.claim(entry, () => this.#giveUp());
    if (claimed.status === 'owned') this.#giveUp();
    if (claimed.status === 'unanswered') void this.#waitForLock(entry);
    if (claimed.status !== 'granted') return null;
    this.#resources = { release: claimed.release, session: this.#resources?.session ?? null };
    return this.#resources;
  }

  /** Opens the cluster once its lock is free. This is never awaited, so the page can open another cluster in the meantime. */
  async #waitForLock({ id, seed, isTraffic }: ClusterEntry): Promise<void> {
    this.#cluster.abandon();
    this.#cluster.set({ phase: { name: 'waiting' } });
    const outcome = await this.#locks.wait(id);
    this.schedule(async () => {
      const isWanted = this.#entry?.id === id && this.#cluster.state.phase.name === 'waiting';
      if (outcome === 'canceled' || !isWanted) return;
      await this.#close();
      if (outcome === 'free') await this.#openRecent(id);
      else if (isTraffic) await this.openTraffic({ seed, last: null });
      else this.#giveUp();
    });
  }

  /** Gives up the cluster, because another tab owns it. */
  #giveUp(): void {
    this.#cluster.abandon();
    this.#cluster.set({ phase: { name: 'elsewhere' } });
  }

  async #open(entry: ClusterEntry): Promise<void> {
    const next = nextGeneration(entry);
    try {
      await this.#withLock(entry, async (databases) => {
        const freshStart = {
          prepare: async () => {
            await retireGenerations(databases.session, entry);
            return { ...databases, entry: next };
          },
          flip: () => this.#commitGeneration(databases, next),
        };
        // If a tab closed in the middle of a change of history, finish that change. Otherwise, reopen as usual.
        const historyStore = this.#storeOf(entry.id);
        const move = { historyStore, from: databases, generation: next.generation };
        if (!(await finishMove(this.#cluster, move, freshStart)))
          await this.#cluster.reopen(entry, databases, freshStart);
        await resumeLoads(this.#cluster, entry);
        this.#cluster.left.delete(entry.id);
      });
    } catch (error) {
      // RerunEnded is not a failure: the user chose another cluster during the replay, and that one opens next.
      if (!(error instanceof RerunEnded)) throw error;
    }
  }

  /**
   * Makes `next.generation` the cluster's current generation, and cleans up older ones. A generation is one run of the
   * cluster with its own disks. The new one must already be fully stored.
   */
  async #commitGeneration({ session }: StoredCluster, next: ClusterEntry): Promise<void> {
    await this.#saveEntry(next);
    // A failed cleanup is harmless: the old generations keep their databases until the next cleanup.
    await retireGenerations(session, next).catch(() => undefined);
  }

  /** Creates a cluster, falling back to memory if storage is full. */
  async #createOrFallBack(plan: ClusterPlan): Promise<void> {
    const entry = await newEntry(plan, this.#list);
    try {
      await this.#beginNew(entry, plan.filled);
    } catch (error) {
      const refused = switchRefusalOf(error, this.#cluster.state);
      if (refused === null || this.#list === null) throw error;
      await this.#close();
      this.#switchToMemory(refused.reason);
      await this.#beginNew(entry, plan.filled);
    }
  }

  #beginNew(entry: ClusterEntry, filled?: true): Promise<void> {
    return this.#begin(entry, (databases) => {
      const start = (environment: ClusterEnv) =>
        startNew(
          databases,
          freshPlan(entry, this.#cluster.edition),
          environment,
          openingOf(entry, filled),
        );
      return filled ? this.#cluster.runAtOnce(start) : this.#cluster.run(start);
    });
  }

  /** Closes the databases. From now on, clusters and their histories are kept in memory only. */
  #switchToMemory(reason: string): void {
    this.#release();
    this.#watch.clear();
    this.#interruptions.clear();
    this.histories.reset();
    this.#list?.close();
    this.#list = null;
    this.#storeOf = memoryHistoryStores();
    this.#cluster.set({ storage: { kind: 'memory', reason }, host: 'one', deleted: null });
  }

  /** Starts a new cluster. `start` receives its storage location, or null if the page runs in memory only. */
  async #begin(
    entry: ClusterEntry,
    start: (databases: StoredCluster | null) => Promise<void>,
  ): Promise<void> {
    if (this.#list === null) {
      this.#show(entry);
      return start(null);
    }
    await this.#withLock({ ...entry, starting: true }, start);
    await this.#saveEntry(entry);
  }

  async list(): ReturnType<Clusters['list']> {
    const isHeld = this.#list && (await this.#locks.held());
    // Exclude this tab's own lock, which it keeps even after its cluster has failed.
    const isOwnLock = (id: string) => this.#resources !== null && this.#entry?.id === id;
    return listClusters(await this.#entries(), {
      isStored: this.#list !== null,
      historyStore: this.#storeOf,
      open: (id) => {
        if (this.#isRunningHere(id)) return 'here';
        return isHeld?.(id) === true && !isOwnLock(id) ? 'elsewhere' : 'no';
      },
    });
  }

  async #entries(): Promise<ClusterEntry[]> {
    const parked = [...this.#parked.values()].map(([entry]) => entry);
    return this.#list?.all() ?? parked.concat(this.#entry ?? []);
  }

  #isRunningHere(id: string): boolean {
    return this.#entry?.id === id && this.#cluster.running !== null;
  }

  /**
   * Creates and opens a cluster, and remembers the previous one so that the page can switch back to it. If there is no
   * storage, the previous cluster is kept only if `isSwitch` is set.
   */
  async create(plan: ClusterPlan, isSwitch = false): Promise<Done> {
    const problem = seedProblem(plan.seed) ?? clusterProblem(plan);
    if (problem !== null) return refuse(problem);
    const entry = await newEntry(plan, this.#list);
    if (isSwitch || this.#list !== null) this.#park();
    return this.#replaceWith(
      () => this.#beginNew(entry, plan.filled),
      () => discardCluster(this.#list, entry.id),
    );
  }

  /** Replaces the open cluster with another, and reopens the original if that fails for any reason. */
  async #replaceWith(begin: () => Promise<void>, discard?: () => Promise<void>): Promise<Done> {
    const before = this.#entry;
    const recording = this.#cluster.running?.lab.conductor.recording();
    this.#reopenPrevious = async () => {
      await this.#close();
      await discard?.();
      if (before === null) await this.#openRecent();
      else if (this.#list !== null) await this.#open(before);
      else if (recording === undefined) await this.#beginNew(before);
      else await this.#resume(before, recording);
    };
    try {
      await this.#close();
      await begin();
      return DONE;
    } catch (error) {
      if (await this.#isLost()) return this.#revertAfterLoss(before, recording, discard);
      await this.#reopenPrevious();
      return switchRefusalOf(error, this.#cluster.state) ?? bugRefusal(error);
    }
  }

  /** Opens a stored cluster in place of the current one. A damaged one stays selected, so the page can say what is wrong. */
  async #openInstead(entry: ClusterEntry, beforeSwitch?: () => Promise<void>): Promise<Done> {
    const before = this.#entry;
    const recording = this.#cluster.running?.lab.conductor.recording();
    try {
      await beforeSwitch?.();
      await this.#close();
      await this.#open(entry);
    } catch (error) {
      if (!(await this.#isLost())) throw error;
    }
    // Check for lost storage even after a success, because `#open` may have read databases that were just cleared.
    const canRevert = recording !== undefined || this.#cluster.running === null;
    return canRevert && (await this.#isLost()) ? this.#revertAfterLoss(before, recording) : DONE;
  }

  async #isLost(): Promise<boolean> {
    return (await this.isInterrupted()) && this.#interruptions.has('lost');
  }

  async #revertAfterLoss(
    before: ClusterEntry | null,
    recording: Recording | undefined,
    discard?: () => Promise<void>,
  ): Promise<Done> {
    await this.#close();
    await discard?.().catch(() => undefined);
    if (before !== null && recording !== undefined) await this.#resume(before, recording);
    return refuse(t('The browser closed or cleared Loom’s storage.'), 'cannot-start');
  }

  /** Rebuilds a cluster in memory from its recording. If its databases were lost, `recover` later stores it again. */
  async #resume(entry: ClusterEntry, recording: Recording): Promise<void> {
    const isStored = this.#list !== null;
    this.#show(entry);
    if (isStored && (await this.#claim(entry)) === null) return;
    await this.#cluster.run((environment) => startFromRecording(null, recording, environment));
    this.#cluster.set({ isBehindOnStoring: isStored });
  }

  /** Called if the engine throws while it plays back a recording. Reopens the previous cluster and shows a notice. */
  async leaveFollowed(error: unknown): Promise<void> {
    await this.#reopenPrevious();
    this.#cluster.notice({
      kind: 'link-refused',
      reason: mismatchWords({ kind: 'engine-failed', error: reasonOf(error) }),
    });
  }

  /** Remembers where the open cluster is, so that it can later resume without a simulated power cut. */
  #park(): void {
    const { running } = this.#cluster;
    if (this.#entry === null || running === null) return;
    if (this.#list !== null) running.parkedAs = this.#entry;
    else this.#parked.set(this.#entry.id, [this.#entry, running.lab.conductor.recording()]);
  }

  async openTraffic(request: TrafficRequest): Promise<Done> {
    const { chooseTraffic } = await import('./choose-traffic.ts');
    const claim = (entry: ClusterEntry) => this.#locks.claim(entry);
    const chosen = await chooseTraffic(request, await this.#entries(), this.#list && claim);
    if ('open' in chosen) return this.#switchTo(chosen.open);
    this.#park();
    await this.#close();
    this.#show(chosen.waitFor);
    void this.#waitForLock(chosen.waitFor);
    return DONE;
  }

  async leaveTraffic(): Promise<Done> {
    const entries = await this.#entries();
    const previous =
      entries.find(({ id }) => id === this.#userClusterId) ??
      (await recentOutsideTraffic(this.#list));
    return this.#switchTo(previous ?? this.#first);
  }

  #switchTo(next: ClusterEntry | ClusterPlan): Promise<Done> {
    return 'id' in next ? this.open(next.id, true) : this.create(next, true);
  }

  /**
   * Opens the cluster with this id. Its nodes normally restart as if they had lost power. With `isSwitch` (used by the
   * Traffic view), it resumes where it left off instead, and so will the cluster that is being closed.
   */
  async open(id: string, isSwitch = false): Promise<Done> {
    const parked = this.#parked.get(id);
    if (parked !== undefined) {
      this.#park();
      return this.#replaceWith(() => this.#resume(...parked));
    }
    const entry = await this.#list?.get(id);
    if (!entry) return clusterGone();
    if (this.#isRunningHere(id)) return DONE;
    if (isSwitch) this.#park();
    else this.#cluster.left.delete(id);
    return this.#openInstead(entry);
  }

  async rename(id: string, name: string): Promise<Done> {
    const entry = this.#entry?.id === id ? this.#entry : await this.#list?.get(id);
    if (!entry) return clusterGone();
    if (name.trim() === '') return refuse(t('A cluster needs a name.'));
    const renamed = { ...entry, name: name.trim().slice(0, 80) };
    await this.#list?.rename(renamed);
    if (this.#entry?.id === id) this.#show(renamed);
    return DONE;
  }

  async remove(id: string): Promise<Done> {
    const entry = await this.#list?.get(id);
    if (this.#list === null || !entry) return clusterGone();
    const isOurs = this.#entry?.id === id;
    if (isOurs) await this.#close();
    const claimed = await this.#locks.claim(entry);
    if (claimed.status !== 'granted') return lockRefusal(entry, claimed.status === 'owned');
    await this.forgetDeleted();
    await this.#list.putAside((await this.#list.get(id)) ?? entry);
    await this.#showDeleted();
    claimed.release();
    const { stores, clients, seed, settings } = entry;
    if (isOurs && entry.isTraffic) await this.#openRecent(this.#userClusterId);
    else if (isOurs) await this.#createOrFallBack({ stores, clients, seed, settings });
    return DONE;
  }

  /** Restores the most recently deleted cluster, and opens it in place of the current one. */
  async undoRemove(): Promise<Done> {
    const entry = await this.#list?.deleted();
    if (!entry) return refuse(t('There is no deleted cluster to restore.'), 'no-cluster');
    await this.#list?.bringBack(entry);
    await this.#showDeleted();
    return this.open(entry.id);
  }

  async forgetDeleted(): Promise<Done> {
    await purgeDeleted(this.#list);
    await this.#showDeleted();
    return DONE;
  }

  async #showDeleted(): Promise<void> {
    this.#cluster.set({ deleted: await describeDeleted(this.#list) });
  }

  async startOver(filled?: true): Promise<Done> {
    const entry = this.#entry;
    if (entry === null) return refuse(t('No cluster is open.'), 'no-cluster');
    const restarted = { ...nextGeneration(entry), aside: entry.generation };
    await this.histories.saveCurrent(this.#list === null || this.#cluster.hasUserRun);
    if (this.#list === null) {
      await this.#close();
      await this.#beginNew(nextGeneration(entry), filled);
      return DONE;
    }
    const begin = () =>
      this.#withLock(entry, async (databases) => {
        await cancelMove(this.#storeOf(entry.id), restarted.generation);
        await retireGenerations(databases.session, entry);
        const empty = { ...databases, entry: restarted };
        const plan = freshPlan(entry, this.#cluster.edition);
        await this.#cluster.run((environment) =>
          finishStartup(startNew(empty, plan, environment, openingOf(entry, filled)), () =>
            this.#commitGeneration(databases, restarted),
          ),
        );
      });
    return this.#replaceWith(begin, () => clearGeneration(restarted));
  }

  async undoStartOver(): Promise<Done> {
    const entry = this.#entry;
    if (entry === null || entry.aside === null) return nothingToUndo();
    const { phase } = this.#cluster.state;
    if (isLockedOut(phase)) return lockRefusal(entry, phase.name === 'elsewhere');
    const previousRun = { ...entry, generation: entry.aside, aside: entry.generation };
    await this.histories.saveCurrent(this.#cluster.hasUserRun);
    return this.#openInstead(previousRun, () => this.#saveEntry(previousRun));
  }

  /** Opens a recording as a new cluster, either at its end, or at its beginning so that the user can watch it play. */
  async openRecording(
    opened: ImportedRecording,
    from: 'end' | 'beginning',
    name = opened.build === undefined ? t('Opened recording') : t('From a link'),
  ): Promise<ImportAnswer> {
    const entry = await entryForRecording(opened.recording, name, this.#list);
    const found: { differs?: Divergence } = {};
    const start = async (databases: StoredCluster | null): Promise<void> => {
      const { id } = entry;
      const target = { cluster: this.#cluster, historyStore: this.#storeOf(id), id, databases };
      const { startRecording } = await this.#cluster.loadDeferred();
      const differs = await startRecording(opened, from, target);
      if (differs !== null) found.differs = differs;
    };
    const begin = () =>
      this.#begin(entry, start).catch((error: unknown) => {
        // If an imported recording makes the engine throw, refuse it. `#replaceWith` then reopens the previous cluster.
        if (switchRefusalOf(error, this.#cluster.state) !== null) throw error;
        throw new ReplayRefused({ kind: 'engine-failed', error: reasonOf(error) });
      });
    const done = await this.#replaceWith(begin, () => discardCluster(this.#list, entry.id));
    return done.ok ? { ok: true, ...found } : done;
  }

  /** Creates a cluster from a shared link, by replaying the link's recording to its end. */
  async openMoment(moment: LinkedMoment): Promise<Done> {
    const done = await this.openRecording(moment, 'end');
    if (done.ok) return done;
    return refuse(paragraph([t('This version of Loom cannot replay it.'), done.reason]), done.kind);
  }

  history(id: string, key: string): ReturnType<Clusters['history']> {
    return historyText(this.#storeOf(id), key);
  }

  async removeHistory(id: string, key: string): Promise<Done> {
    const entry = this.#entry?.id === id ? this.#entry : await this.#list?.get(id);
    return entry ? removeSavedHistory(this.#storeOf(id), key, entry) : DONE;
  }

  dump(): Promise<string> {
    return dumpUnder(this.#entry === null ? 'loom/' : `loom/${this.#entry.id}/`);
  }
}
