// Owns the cluster that runs in this thread, and the state that the page shows for it. Opening a cluster creates a fresh
// event journal, and closing it has the same effect as closing the tab. (determinism.md#reloads-and-crashes)

import { LabCore, type LinkProgress } from '../../lab/core/lab-core.ts';
import { pageDialect } from '../../lab/dialects/meanings.ts';
import { mismatchWords } from '../../projections/topics/commands/refusal-words.ts';
import { isLarge } from '../../projections/topics/cluster/selectors.ts';
import { isBusy } from '../../projections/topics/traffic/loads.ts';
import type { RebaseResult } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { ReplayRefused } from '../../sim/replay.ts';
import type { Micros } from '../../tikv/ids.ts';
import { checkpointBefore } from '../storage/checkpoints.ts';
import {
  freshPlan,
  type ClusterEntry,
  type ParkedPosition,
  type StoredCluster,
} from '../storage/cluster-list.ts';
import { LogRefused, redoLog } from '../storage/disk-log.ts';
import { readStored, recordingOf } from './generations.ts';
import { CannotStart, type NodeThread } from '../hosts/hosts.ts';
import {
  startFromRecording,
  startNew,
  finishStartup,
  type LiveCluster,
  type ClusterEnv,
} from './live-cluster.ts';
import type { ReloadState } from './restart-cluster.ts';
import type * as deferredCode from './deferred-code.ts';
import { Judging } from './judging.ts';
import { RecordOutbox } from './outbox.ts';
import type { Playback } from './playback.ts';
import { STARTING, type EngineState, type ConductorEvent } from '../protocol/protocol.ts';
import type { StoredSession } from '../storage/session-db.ts';
import type { NewHistoryReason, Notice, RerunKind } from '../protocol/session-types.ts';
import { DamagedData, isQuotaExceeded, reasonOf } from '../protocol/open-database.ts';
import { Readers, type ReadersState } from './readers.ts';
import type { BackgroundReplay } from './background-replay.ts';
import { Savepoints } from './savepoints.ts';
import { must } from '../../base/assert.ts';
import { RerunEnded } from './switch-refusals.ts';
import { parkedAt, goLive, type ActiveCluster } from './active-cluster.ts';

export interface EngineOptions extends Pick<
  ClusterEnv,
  'locks' | 'build' | 'engine' | 'wallMs' | 'checkpointEvery'
> {
  readonly post: (news: ConductorEvent) => void;
  readonly loom: string;
}

/** The steps that move a cluster to a new generation. The old one stays current until `flip` is called. */
export interface NextGeneration {
  readonly prepare: () => Promise<StoredCluster>;
  readonly flip: () => Promise<void>;
}

/** A notice without its id. The conditional type applies `Omit` to each member of the union. */
type NoticeFacts<Each = Notice> = Each extends Notice ? Omit<Each, 'id'> : never;

type StartCluster = (environment: ClusterEnv) => Promise<LiveCluster>;
type StartPlayback = (live: LiveCluster) => Playback;

const PROGRESS_EVERY_MS = 80;

/** The notices that would be false, or whose buttons would do harm, in another history or cluster. */
const ABOUT_ONE_HISTORY: readonly Notice['kind'][] = [
  'node-died',
  'storage-full',
  'history-begins-anew',
  'disks-lost',
  'disks-restored',
  'link-refused',
];

export class RunningCluster {
  readonly outbox: RecordOutbox;
  /** Creates workers for nodes. If null, nodes run in this thread. */
  spawn: (() => NodeThread) | null = null;
  /** Whether nodes may run together in this thread at high speed. */
  mayGather = true;
  /** What lines and buttons mean in the clusters that open from now on. */
  dialect = pageDialect();
  running: ActiveCluster | null = null;
  /** Runs the console commands that manage histories. It is shared by every cluster in this thread. */
  historyLines: LabCore['histories'] = null;
  onInterrupted: ClusterEnv['onInterrupted'] = () => undefined;
  /** The exports of deferred-code.ts, or null until it has loaded. */
  deferred: typeof deferredCode | null = null;
  /** Where each cluster left off when the page switched away from it, by id. The rest of its state is in its databases. */
  readonly left = new Map<string, ParkedPosition>();
  #state = STARTING;
  #lastNoticeId = 0;
  /** Set when the user cancels a replay, to the error that ends it. */
  #replayCancellation: RerunEnded | null = null;
  /** Resolves when an abandoned cluster's nodes have released their disks. */
  #ending: Promise<void> | undefined;
  readonly #options: EngineOptions;

  constructor(options: EngineOptions) {
    this.#options = options;
    this.outbox = new RecordOutbox(options.post, options.wallMs);
    this.outbox.settle = () => this.running?.live.settle() ?? null;
  }

  get state(): EngineState {
    return this.#state;
  }

  /** The engine version that new clusters use and that older ones are upgraded to. */
  get edition(): number {
    return this.#state.chosenEdition;
  }

  set(change: Partial<EngineState>): void {
    this.#state = { ...this.#state, ...change };
    this.#options.post({ news: 'state', state: this.#state });
  }

  /** Cancels the replay in progress, if there is one. */
  endRerun(instead: RerunEnded['instead']): void {
    if (this.#state.phase.name === 'rerunning') this.#replayCancellation = new RerunEnded(instead);
  }

  /** Shows a notice, unless one of the same kind about the same node was already shown. */
  notice(facts: NoticeFacts): void {
    const same = (notice: Notice) =>
      notice.kind === facts.kind &&
      ('node' in notice ? notice.node : null) === ('node' in facts ? facts.node : null);
    if (this.#state.notices.some(same)) return;
    this.#lastNoticeId += 1;
    const notice = { ...facts, id: this.#lastNoticeId } as Notice;
    this.set({ notices: [...this.#state.notices, notice] });
  }

  /** Resolves once all records so far are stored and sent to the page. Null if they already are. Rejects if storing fails. */
  sent(): Promise<unknown> | null {
    const settled = this.running?.live.settle() ?? null;
    const { sent } = this.outbox;
    return settled === null && sent === null ? null : Promise.all([settled, sent]);
  }

  /** Takes any checkpoint that was postponed during a long call, so that the next reload stays fast. */
  async afterCall(): Promise<void> {
    const { running } = this;
    if (running === null || !this.outbox.rushes) return;
    await running.lab.serve(() => (this.running === running ? running.live.checkpoint() : null));
  }

  /** Whether the running history holds anything that starting over would not reproduce. */
  get hasUserRun(): boolean {
    const recording = this.running?.lab.conductor.recording();
    if (recording === undefined) return false;
    return recording.base !== undefined || recording.commands.some(({ mark }) => !mark?.isOpening);
  }

  dismiss(id: number): void {
    this.set({ notices: this.#state.notices.filter((notice) => notice.id !== id) });
  }

  dismissAll(...kinds: readonly Notice['kind'][]): void {
    for (const { id, kind } of this.#state.notices) if (kinds.includes(kind)) this.dismiss(id);
  }

  /** Dismisses the notices that say that a node has stopped, if these records show that it started again. */
  #dismissRestarted(records: readonly JournalRecord[]): void {
    for (const notice of this.#state.notices) {
      if (!('node' in notice)) continue;
      if (records.some(({ event }) => event.type === 'node/booted' && event.node === notice.node))
        this.dismiss(notice.id);
    }
  }

  async loadDeferred(): Promise<typeof deferredCode> {
    return (this.deferred ??= await import('./deferred-code.ts'));
  }

  /** Starts a cluster with a fresh journal by calling `start`, and makes it the open one. Errors from `start` propagate. */
  async run(start: StartCluster, startPlayback?: StartPlayback): Promise<void> {
    await this.loadDeferred();
    return this.runAtOnce(start, startPlayback);
  }

  /** Like `run`, but does not wait for the invariant checkers to load. Used for the first screen's cluster. */
  async runAtOnce(start: StartCluster, startPlayback?: StartPlayback): Promise<void> {
    const readers = this.newReaders(new Savepoints());
    this.outbox.reset(readers.lab.world);
    this.#showHistory(readers);
    const live = await start(this.environmentOf(readers));
    readers.lab.attach(live.conductor);
    this.#activate(readers, live, startPlayback?.(live) ?? null);
  }

  /** Switches to a history that was replayed in the background. The caller must stop the previous one. */
  enter({ readers, shared, handOver }: BackgroundReplay, live: LiveCluster): ActiveCluster {
    this.running?.lab.cancel();
    // `shown` is the wait condition that frames are advancing time toward.
    this.running?.shown?.end();
    this.running = null;
    const { begin, records } = handOver(this.environmentOf(readers).onRecords);
    this.outbox.reset(begin, shared);
    this.outbox.take(records);
    const running = this.#activate(readers, live, null);
    this.#showHistory(readers);
    return running;
  }

  #showHistory({ judging: { violations } }: Readers): void {
    if (this.#state.violations.length + violations.length > 0) this.set({ violations });
    // Dismiss any “replay differs” notices, because they apply only to the previous history.
    for (const notice of this.#state.notices) if ('divergence' in notice) this.dismiss(notice.id);
  }

  #activate(readers: Readers, live: LiveCluster, playback: Playback | null): ActiveCluster {
    const { lab, underWay, judging, savepoints } = readers;
    const running = {
      lab,
      underWay,
      judging,
      savepoints,
      readers,
      live,
      edition: this.edition,
      advancingCalls: 0,
      playback,
      shown: null,
    };
    this.running = running;
    if (playback === null) goLive(running);
    this.outbox.flush(live.conductor.now);
    this.set({
      phase: { name: 'running' },
      edition: live.conductor.recording().edition,
      isBehindOnStoring: false,
    });
    return running;
  }

  /** Creates a fresh set of journal readers, including the invariant checkers. */
  newReaders(savepoints: Savepoints): Readers {
    const { loom, build } = this.#options;
    const reportThrottled = this.#throttled();
    const onLinking = async (linking: LinkProgress | null): Promise<void> => {
      if (linking !== null) return reportThrottled(() => this.set({ linking }));
      return this.set({ linking });
    };
    const deferredModule = () => must(this.deferred, 'the code for conditions');
    const { dialect } = this;
    const lab = new LabCore({ loom, build, dialect, onLinking, paced: true }, deferredModule);
    lab.histories = this.historyLines;
    const judging = new Judging(() => this.deferred && new this.deferred.InvariantMonitor());
    return new Readers(lab, savepoints, judging);
  }

  /** Shows the progress of a replay once it has run for `quietMs`, and throws RerunEnded if the user cancels it. */
  progress(quietMs = 0) {
    const reportThrottled = this.#throttled(quietMs);
    return async (done: Micros, total: Micros, whose: RerunKind = 'opened'): Promise<void> => {
      await this.outbox.waitForPage();
      await reportThrottled(() =>
        this.set({ phase: { name: 'rerunning', whose, done, of: total } }),
      );
      const cancellation = this.#replayCancellation;
      this.#replayCancellation = null;
      if (cancellation !== null) throw cancellation;
    };
  }

  environmentOf(readers: Readers): ClusterEnv {
    const { lab, judging, savepoints } = readers;
    return {
      ...this.#options,
      dialect: lab.dialect,
      spawn: this.spawn,
      mayGather: this.mayGather,
      isHeavy: () => isBusy(lab.world) || isLarge(lab.world),
      savepoints,
      onRecords: (records) => {
        const violates = readers.take(records);
        this.outbox.take(records, readers.lab.isUnseen);
        if (violates) this.#reportViolation(readers);
        this.#dismissRestarted(records);
      },
      waitForPage: () => this.outbox.waitForPage(),
      rushes: () => this.outbox.rushes,
      onBase: (base) => {
        lab.begin(base);
        this.outbox.reset(lab.world);
      },
      followers: {
        save: () => readers.save(),
        // Restores the journal readers, and sends the page the restored cluster state as its starting point.
        load: (state: ReadersState) => {
          readers.load(state);
          this.outbox.reset(lab.world);
          this.set({ violations: judging.violations });
        },
      },
      onProgress: this.progress(),
      onFilling: (filling) => this.set({ filling }),
      onDeath: (node, reason, storageFull) =>
        this.notice({ kind: storageFull ? 'storage-full' : 'node-died', node, reason }),
      onNotStored: (reason) => this.notice({ kind: 'recording-not-stored', reason }),
      onBehind: (isBehindOnStoring) => {
        if (isBehindOnStoring !== this.#state.isBehindOnStoring) this.set({ isBehindOnStoring });
        if (!isBehindOnStoring) this.dismissAll('recording-not-stored');
      },
      onInterrupted: this.onInterrupted,
      onStuck: (error) => this.#showStuck(error),
      onMended: ({ destroyed, restored }) => {
        if (destroyed.length > 0)
          this.notice({ kind: 'disks-lost', nodes: destroyed, data: 'all' });
        if (restored.length > 0) this.notice({ kind: 'disks-restored', nodes: restored });
      },
    };
  }

  /** Returns a throttled progress reporter for long-running work. It also yields, so that the page's calls still get answered. */
  #throttled(quietMs = 0): (report: () => void) => Promise<void> {
    const { wallMs } = this.#options;
    let reportedMs = wallMs() + quietMs;
    return async (report) => {
      if (wallMs() - reportedMs < PROGRESS_EVERY_MS) return;
      report();
      await new Promise((resolve) => setTimeout(resolve));
      reportedMs = wallMs();
    };
  }

  /** Handles an invariant violation: cancels all waits, and reports it to the page after the records that prove it. */
  #reportViolation({ lab, judging }: Readers): void {
    lab.cancel();
    this.outbox.flush(lab.world.at);
    const { violations } = judging;
    const sent = this.sent();
    if (sent === null) return this.set({ violations });
    sent
      .then(() => judging === this.running?.judging && this.set({ violations }))
      .catch(() => undefined);
  }

  #showStuck(error: unknown): void {
    if (error === null) return this.dismissAll('nothing-stored');
    this.notice({ kind: 'nothing-stored', full: isQuotaExceeded(error), reason: reasonOf(error) });
  }

  /** Shuts the cluster down immediately after an internal error, and sends nothing more to the page. */
  abandon(): void {
    const { running } = this;
    this.running = null;
    running?.lab.cancel();
    running?.shown?.end();
    running?.live.giveUp();
    this.#ending = running?.live.stop().catch(() => undefined);
  }

  /** Shuts down the running cluster cleanly, storing everything up to its current time. */
  async end(): Promise<void> {
    await this.#ending;
    const { running } = this;
    this.running = null;
    if (running === null) return;
    await this.stop(running);
    if (running.parkedAs === undefined) return;
    const { id, generation } = running.parkedAs;
    this.left.set(id, parkedAt(running, generation));
  }

  /** Stops a cluster that the page no longer shows. */
  async stop(running: ActiveCluster): Promise<void> {
    this.dismissAll(...ABOUT_ONE_HISTORY);
    running.lab.cancel();
    running.shown?.end();
    running.live.giveUp();
    await running.lab.serve(async () => {
      running.live.noteClock(true);
      try {
        await running.live.stop();
      } catch (error) {
        // Ignore rejected writes. The page never showed that data, so it is safe to lose.
        if (!(error instanceof LogRefused)) throw error;
      }
    });
  }

  /**
   * Resumes a stored cluster. If its history cannot be replayed, restarts it from its disks in a new generation. Throws
   * CannotStart, RerunEnded, or DamagedData if a newer Loom wrote the data.
   */
  async reopen(
    entry: ClusterEntry,
    databases: StoredCluster,
    nextGeneration: NextGeneration,
  ): Promise<void> {
    const {
      availableData,
      disksOf,
      lostDisksOf,
      startFromDisks,
      withoutRecording,
      withRecoveredPd,
    } = await this.loadDeferred();
    const read = await readStored(databases);
    const session = read.ok
      ? read.stored
      : await withoutRecording(databases, freshPlan(entry, this.edition));
    const stored = { ...session, clock: await redoLog(databases.entry, session.clock) };
    // Load both in parallel, so that this thread decodes the checkpoint while the browser reads the disks.
    const [checkpoint, onDisks] = await Promise.all([
      read.ok ? checkpointBefore(databases.entry, stored.clock.at, this.#options.engine) : null,
      disksOf(databases, stored, this.#options.locks),
    ]);
    const found = { stored, disks: onDisks, checkpoint };
    const resumeFailure = read.ok
      ? await this.#resumeHistory(entry, databases, found)
      : ({ why: 'unreadable', reason: read.reason } as const);
    if (resumeFailure === null) return;
    // The history cannot be resumed and is about to be archived, so update its clock to the end of its log.
    if (read.ok) await databases.session.clock(databases.entry.generation, stored.clock);
    const disks = withRecoveredPd(found.disks);
    const stillLost = lostDisksOf(disks);
    const data = availableData(disks);
    const lostBeforePdRecovery = lostDisksOf(found.disks);
    if (data !== 'all' && read.ok && (await this.#replayInFull(stored, nextGeneration)))
      return this.notice({ kind: 'disks-restored', nodes: lostBeforePdRecovery });
    await this.#startGeneration(nextGeneration, (next, environment) =>
      data === 'none'
        ? startNew(next, freshPlan(entry, this.edition), environment)
        : startFromDisks(next, { stored, disks }, environment),
    );
    const restored = lostBeforePdRecovery.filter((node) => !stillLost.includes(node));
    if (restored.length > 0) this.notice({ kind: 'disks-restored', nodes: restored });
    if (stillLost.length > 0) this.notice({ kind: 'disks-lost', nodes: stillLost, data });
    if (data === 'all') this.notice({ kind: 'history-begins-anew', ...resumeFailure });
  }

  async #startGeneration(
    { prepare, flip }: NextGeneration,
    start: (next: StoredCluster, environment: ClusterEnv) => Promise<LiveCluster>,
  ): Promise<void> {
    const next = await prepare();
    await this.run((environment) => finishStartup(start(next, environment), flip));
  }

  /** Tries to recover data that the disks alone cannot provide, by replaying the whole history. */
  async #replayInFull(stored: StoredSession, nextGeneration: NextGeneration): Promise<boolean> {
    const { divergenceOf } = await this.loadDeferred();
    const recording = recordingOf(stored);
    const rejectDivergence = (rebased: RebaseResult): void => {
      if (divergenceOf(rebased, null) !== null)
        throw new ReplayRefused({ kind: 'history-differs' });
    };
    try {
      await this.#startGeneration(nextGeneration, (next, environment) =>
        startFromRecording(next, recording, environment, rejectDivergence),
      );
      return true;
    } catch (error) {
      if (error instanceof RerunEnded && error.instead === 'other') throw error;
      return false;
    }
  }

  /** Resumes the stored history. Returns null on success, or else the reason why it failed. */
  async #resumeHistory(
    entry: ClusterEntry,
    databases: StoredCluster,
    found: ReloadState,
  ): Promise<{ readonly why: NewHistoryReason; readonly reason: string | null } | null> {
    const { isUnchangedSinceParked, restartCluster } = await this.loadDeferred();
    const { stored, checkpoint } = found;
    const { build } = this.#options;
    let reason = '';
    // If replaying from the checkpoint does not match the disks, fall back to replaying the whole history.
    const attempts: Partial<ReloadState>[] = checkpoint === null ? [{}] : [{ checkpoint }, {}];
    const parked = this.left.get(entry.id) ?? entry.unseenAt;
    if (parked?.generation === entry.generation && isUnchangedSinceParked(found, parked))
      attempts.unshift({ checkpoint, left: parked });
    for (const attempt of attempts)
      try {
        await this.run((environment) =>
          restartCluster(databases, { ...found, checkpoint: null, ...attempt }, environment),
        );
        return null;
      } catch (error) {
        if (error instanceof RerunEnded && error.instead === 'disks')
          return { why: 'skipped', reason: null };
        const isFinal = [DamagedData, CannotStart, RerunEnded].some(
          (kind) => error instanceof kind,
        );
        if (isFinal) throw error;
        reason = error instanceof ReplayRefused ? mismatchWords(error.misfit) : reasonOf(error);
      }
    return { why: stored.head.build === build ? 'disks-differ' : 'other-build', reason };
  }
}
