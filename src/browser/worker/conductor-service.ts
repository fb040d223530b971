// Serves the page's calls to the conductor (the simulation driver): advancing time for each frame, running commands and
// switching clusters. It runs in the conductor's worker, or in the page if workers are unavailable.

import type { Wording } from '../../projections/explanations/narrator/narration.ts';
import { perLanguage, t } from '../../language/translate.ts';
import { withoutPlace } from '../../lab/verbs/refusals.ts';
import { apiProblem, APIS, pageDialect } from '../../lab/dialects/meanings.ts';
import type { NodePlace } from '../protocol/browser-lab.ts';
import {
  clusterProblem,
  readEdition,
  readRecording,
  refuse,
  writeRecording,
} from '../../lab/recording/recording-format.ts';
import type { ImportAnswer } from '../../lab/client/page-api.ts';
import type { ProgramCall, ProgramCalls, ProgramProgress } from '../../lab/client/program-calls.ts';
import type { RunAnswer, UntilAnswer } from '../../lab/verbs/answers.ts';
import { assert, must } from '../../base/assert.ts';
import { equalPlain } from '../../base/plain.ts';
import { CHECKPOINT_EVERY } from '../storage/checkpoints.ts';
import { packRecords } from '../../sim/packed-records.ts';
import type { ClusterHistories } from './cluster-histories.ts';
import { historyCalls } from './history-calls.ts';
import { ClusterSwitcher } from './cluster-switcher.ts';
import type { PlaygroundFollower, FeedSocket } from './playground-follower.ts';
import { LogRefused } from '../storage/disk-log.ts';
import { RunningCluster } from './running-cluster.ts';
import type { NodeThread } from '../hosts/hosts.ts';
import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { workerLocks } from '../hosts/worker-locks.ts';
import { browserLocks, type Locks } from '../storage/locks.ts';
import type { FrameStep } from '../protocol/pace.ts';
import {
  crashFallbacks,
  isStorageRefusing,
  isStuck,
  type ConductorCalls,
  type OpenRequest,
  type PumpAnswer,
} from '../protocol/protocol.ts';
import { pumpMax, pumpStep } from './advance-frame.ts';
import type { LineWait, LineWaitAnswer } from '../../lab/script-runs/line-wait.ts';
import type * as laterCode from './lazy-code.ts';
import type * as lineCode from './polled-goal.ts';
import { serve, type RpcHandlers, type Port } from '../protocol/rpc.ts';
import type { Done, IssueResult } from '../protocol/session-types.ts';
import { isQuotaExceeded, reasonOf } from '../protocol/open-database.ts';
import { tryOnce } from '../protocol/downloads.ts';
import type { Command } from '../../sim/command.ts';
import { type ActiveCluster, setAdvancing, goLive, watch } from './active-cluster.ts';
import type { Allowance } from '../../lab/commands/allowance.ts';
import { advisingWithin } from '../../projections/topics/wording/advice.ts';

export interface ServiceOptions {
  readonly loom: string;
  readonly build: string;
  readonly engine: string;
  /** Creates a worker for a node. Null if this thread cannot start workers. */
  readonly spawn: (() => NodeThread) | null;
  readonly locks?: Locks;
  /** The maximum number of records between two checkpoints. */
  readonly checkpointEvery?: number;
  /** Opens a playground's WebSocket. */
  readonly connect?: (address: string) => FeedSocket;
  /** Returns a promise while the thread is loading a new UI language, and null otherwise. */
  readonly languageArriving?: () => Promise<void> | null;
}

const notRunning = (): string => t('No cluster is running on this page.');
/** These calls need deferred-code.ts. They wait for it before joining the queue, so a slow download cannot block saving. */
const NEEDS_DEFERRED_CODE =
  /^(?:program|until|reach|evaluate|link|open|import|create|remove|startOver|undo|fence|histories)/;
/** PD commands also need the deferred code, which contains PD's error messages. */
const needsDeferredCode = (call: string, [first]: readonly unknown[]): boolean =>
  call === 'give' ? (first as Command | null)?.type === 'pd' : NEEDS_DEFERRED_CODE.test(call);
/** These calls write nothing, so they are answered from memory while storage is rejecting writes. */
const STORES_NOTHING = new Set(['now', 'state', 'events', 'hash', 'idle', 'cancel']);
const NOT_ENDED: PumpAnswer = { ended: false };
const noCluster = perLanguage(() => crashFallbacks(notRunning()));

/** Serves the page's calls on `port`. */
export function serveConductor(port: Port, options: ServiceOptions): void {
  const service = new ConductorService(port, options);
  serve<ConductorCalls>(
    port,
    service.calls,
    (call, value) => service.finish(call, value),
    (call, args) =>
      options.languageArriving?.()?.then(async () => {
        await service.prepare(call, args);
      }) ?? service.prepare(call, args),
  );
  service.greet();
}

class ConductorService {
  /** The RPC handlers. The replay handlers are added once their code has loaded. */
  readonly calls: RpcHandlers<ConductorCalls>;
  /** The exports of lazy-code.ts, or null until it has loaded. */
  #lazyCode: typeof laterCode | null = null;
  #lineCode: typeof lineCode | null = null;
  #programCalls: ProgramCalls | null = null;
  /** The headline of each of a lesson's steps. Playing a step again replaces its entry. */
  readonly #headlines = new Map<string, () => Wording>();
  readonly #cluster: RunningCluster;
  readonly #switcher: ClusterSwitcher;
  readonly #spawn: (() => NodeThread) | null;
  readonly #connect: (address: string) => FeedSocket;
  /** Null unless the page's URL names a playground. */
  #follower: PlaygroundFollower | null = null;
  /** Serializes opening, closing and deleting clusters. */
  #lastTask: Promise<unknown> = Promise.resolve();
  /** Resolves once the latest storage interruption has been handled. */
  #recovered: Promise<void> = Promise.resolve();
  /** The number of calls in progress. Frames do not advance time while it is nonzero. */
  #activeCalls = 0;
  /** The calls that report cluster state. Their responses are held back until that state is stored. */
  readonly #stateCalls = this.#newStateCalls();

  constructor(port: Port, options: ServiceOptions) {
    const { loom, build, engine, spawn, locks = browserLocks() } = options;
    this.#spawn = spawn;
    this.#connect = options.connect ?? ((address) => new WebSocket(address));
    this.#cluster = new RunningCluster({
      post(event) {
        if (event.news !== 'records') return port.postMessage(event);
        const batch = packRecords(event.batch);
        return port.postMessage({ ...event, batch }, { transfer: [batch.words.buffer] });
      },
      locks,
      loom,
      build,
      engine,
      wallMs: () => performance.now(),
      checkpointEvery: options.checkpointEvery ?? CHECKPOINT_EVERY,
    });
    this.#switcher = new ClusterSwitcher(
      this.#cluster,
      locks,
      spawn !== null && locks.exclusive ? workerLocks(spawn, locks) : locks,
    );
    // Ignore the rejection, because the failure is already shown through the page's `phase`.
    this.#switcher.schedule = (work) => void this.#enqueue(work).catch(() => undefined);
    this.#cluster.historyLines = {
      run: (request) =>
        this.#withHistories(
          (histories) => histories.run(request),
          refuse(notRunning(), 'no-cluster'),
        ),
      // Bypass the queue to avoid a deadlock: a queued history change may be waiting for the command that calls this.
      copyOfLab: async () =>
        (this.#cluster.running &&
          (await this.#switcher.histories.loaded?.draftOfNow(this.#cluster.edition))?.lab) ??
        null,
    };
    this.#cluster.onInterrupted = (interruption) => {
      // Queue an empty task, because every task runs recovery first. A failure is shown through the page's `phase`.
      if (this.#switcher.interrupt(interruption))
        this.#recovered = this.#enqueue(() => undefined).catch(() => undefined);
    };
    this.calls = this.#table();
  }

  /** Loads the code that a call needs, or returns null if it is already loaded. `export` never waits for a download. */
  prepare(call: string, args: readonly unknown[]): Promise<void> | null {
    if (call === 'export') return null;
    const name = call === 'program.start' ? (args[1] as ProgramCall).type : call;
    const isLazy = ['run', 'inside', 'histories.actAt'].includes(name) || !(call in this.calls);
    if (isLazy && this.#lazyCode === null) return this.#loadRest();
    const { running, deferred } = this.#cluster;
    const isDeferred = needsDeferredCode(call, args) || running?.judging.needsJudges === true;
    return isDeferred && deferred === null
      ? this.#cluster.loadDeferred().then(() => undefined)
      : null;
  }

  /** The exports of deferred-code.ts. Use them only in calls that `prepare` has made wait for the download. */
  get #deferred() {
    return must(this.#cluster.deferred, 'the code that this call needs');
  }

  async #loadRest(): Promise<void> {
    const [code] = await Promise.all([import('./lazy-code.ts'), this.#cluster.loadDeferred()]);
    if (this.#lazyCode === null) Object.assign(this.calls, code.replayTable());
    this.#lazyCode = code;
  }

  /** Delays a response until the state that it reports is stored. Ordinary frames report nothing, so they are not delayed. */
  async finish(call: string, value: unknown): Promise<unknown> {
    const reportsState = call === 'pump' ? value !== NOT_ENDED : call in this.#stateCalls;
    if (!reportsState || (call === 'export' && this.#stuckCluster !== null)) return value;
    if (STORES_NOTHING.has(call) && isStorageRefusing(this.#cluster.state)) return value;
    try {
      await this.#cluster.sent();
      await this.#recovered;
      return value;
    } catch (error) {
      if (!(error instanceof LogRefused)) throw error;
      return (noCluster() as Record<string, unknown>)[call];
    }
  }

  /** Tells the page that the thread has started. */
  greet(): void {
    this.#cluster.set({});
  }

  #table(): RpcHandlers<ConductorCalls> {
    const switcher = this.#switcher;
    const cluster = this.#cluster;
    return {
      begin: (request) =>
        this.#enqueue(() => {
          cluster.spawn = request.host === 'one' ? null : this.#spawn;
          if (request.host === 'workers') cluster.mayGather = false;
          cluster.set({ host: cluster.spawn === null ? 'one' : 'workers' });
          const edition = this.#chooseEdition(request.edition ?? null);
          const problem = apiProblem(request.api, edition);
          if (problem !== null) cluster.notice({ kind: 'link-refused', reason: problem });
          cluster.dialect = pageDialect(
            edition,
            APIS.find((api) => api === request.api),
          );
          return this.#open(request);
        }),
      chooseEdition: (text) => this.#chooseEdition(text),
      chooseDialect: (dialect) => void (cluster.dialect = dialect),
      'playground.rejoin': () =>
        this.#enqueueSwitch(async () => {
          await this.#follower?.join();
        }),
      'playground.pause': async (on) =>
        (await this.#follower?.order({ type: 'pause', on })) ?? noCluster()['playground.pause'],
      'playground.hold': (on) => this.#follower?.hold(on),
      pump: (step, onlyToGoal) => this.#pump(step, onlyToGoal),
      leave: () => cluster.running?.live.noteClock(true),
      heard: (count) => cluster.outbox.acknowledge(count),
      dismiss: (notice) => cluster.dismiss(notice),
      skipRerun: () => cluster.endRerun('disks'),
      loadRest: async () => {
        await tryOnce(() => this.#loadRest());
      },
      ...this.#stateCalls,
      // Skip the queue during a replay, so that a long history does not block access to the other clusters.
      list: () =>
        cluster.state.phase.name === 'rerunning'
          ? switcher.list()
          : this.#enqueue(() => switcher.list()),
      create: (plan) => this.#enqueueSwitch(() => switcher.create(plan)),
      open: (id) => this.#enqueueSwitch(() => switcher.open(id)),
      switchCluster: (target) =>
        this.#enqueueSwitch(() => {
          if (typeof target === 'string') return switcher.open(target, true);
          return target ? switcher.openTraffic(target) : switcher.leaveTraffic();
        }),
      rename: (id, name) => this.#enqueue(() => switcher.rename(id, name)),
      remove: (id) => this.#enqueue(() => switcher.remove(id)),
      undoRemove: () => this.#enqueue(() => switcher.undoRemove()),
      forgetDeleted: () => this.#enqueue(() => switcher.forgetDeleted()),
      startOver: (filled) => this.#enqueue(() => switcher.startOver(filled)),
      undoStartOver: () => this.#enqueue(() => switcher.undoStartOver()),
      history: (id, key) => this.#enqueue(() => switcher.history(id, key)),
      removeHistory: (id, key) => this.#enqueue(() => switcher.removeHistory(id, key)),
      dump: () => this.#enqueue(() => switcher.dump()),
      ...historyCalls(noCluster, (work, fallback) => this.#withHistories(work, fallback)),
      fence: () => switcher.histories.loaded?.fence(),
      inside: (query, cut) =>
        cluster.running &&
        must(this.#lazyCode, 'the inspector').inside(cluster.running, query, cut),
      nodes: () => this.#nodes(),
      terminate: (node) => this.#terminate(node),
    };
  }

  #newStateCalls() {
    return {
      give: (command, mark, allowance) =>
        this.#withLab(
          async ({ lab }) =>
            issueResultOf(await advisingWithin(allowance, () => lab.give(command, { mark }))),
          noCluster().give,
        ),
      'program.start': (id, call) => this.#startCall(id, call),
      'program.move': () => this.#moveForProgram(),
      run: (line, allowance) =>
        this.#withLab(
          (running) =>
            advisingWithin(allowance, () =>
              running.lab.waits.finish(() => this.#beginLine(running, line, allowance)),
            ),
          noCluster().run,
        ),
      runSetup: (line, isOpening) =>
        this.#withLab(async ({ lab }) => {
          const { runSetupLine } = await import('./lazy-code.ts');
          return runSetupLine(lab, line, isOpening);
        }, noCluster().run),
      markAsSetup: (isOn) =>
        this.#withLab(async ({ lab }) => void (lab.marksAsSetup = isOn), undefined),
      until: (expression, options) =>
        this.#withLab(({ lab }) => lab.until(expression, options), noCluster().until),
      reach: (expression, options) => this.#reach(expression, options),
      checkLine: async (wait) => {
        this.#lineCode ??= await import('./polled-goal.ts');
        return this.#awaitLine({ ...wait, within: 0 });
      },
      awaitLine: (wait) => this.#awaitLine(wait),
      hurry: () => this.#hurry(),
      evaluate: (text) => this.#cluster.running?.lab.evaluate(text) ?? noCluster().evaluate,
      headline: (step) =>
        this.#withLab(async ({ lab }) => {
          const headline = (await import('../../lab/explain/headline.ts')).keptHeadline(lab);
          this.#headlines.set(step, headline);
          return headline();
        }, noCluster().headline),
      headlineAgain: (step) => this.#headlines.get(step)?.() ?? null,
      bind: (name, value) => this.#cluster.running?.lab.bind(name, value),
      cancel: () => this.#cluster.running?.lab.cancel(),
      step: () => this.#step(),
      now: () => this.#cluster.running?.lab.now() ?? 0,
      // Return a snapshot, because the live cluster state keeps changing.
      state: async () => keepWorld((await this.#opened()).lab.state()),
      events: async (since) => (await this.#opened()).lab.events(since),
      hash: async () => (await this.#opened()).lab.hash(),
      idle: () => this.#cluster.running?.lab.idle() ?? { idle: false, why: notRunning() },
      link: async (past) => {
        const { lab } = await this.#opened();
        return past === null ? this.#deferred.linkToNow(lab) : this.#deferred.linkToPast(lab, past);
      },
      openLink: (link) => this.#openLink(link),
      export: () => this.#export(),
      import: (recording, from) => this.#import(recording, from),
    } satisfies Partial<RpcHandlers<ConductorCalls>>;
  }

  #beginLine(running: ActiveCluster, line: unknown, allowance?: Allowance) {
    return must(this.#lazyCode, 'the console').beginOn(running, line, allowance);
  }

  /** Tracks pending `window.lab` calls. It outlives a cluster, because results must still be delivered after it closes. */
  get #program(): ProgramCalls {
    return (this.#programCalls ??= new this.#deferred.ProgramCalls());
  }

  async #startCall(id: number, call: ProgramCall): Promise<ProgramProgress> {
    // Handle `step` separately, because it is the only call that continues a recording's playback instead of ending it.
    if (call.type === 'step' && this.#cluster.running?.playback)
      return { ok: true, ended: [{ id, type: 'step', answer: await this.#step() }] };
    return this.#withLab(
      (running) =>
        this.#program.start(running.lab, id, call, (line) => this.#beginLine(running, line)),
      noCluster()['program.start'],
    );
  }

  async #moveForProgram(): Promise<ProgramProgress> {
    await this.#lastTask;
    if (this.#program.hasResults) return this.#program.takeResults();
    const lostWaitRefusal = noCluster()['program.move'];
    // The script expects a pending wait. If there is none, it must have been lost when the previous thread crashed.
    if (this.#cluster.running?.lab.waits.isEmpty !== false) return lostWaitRefusal;
    return this.#withLab(({ lab }) => this.#program.move(lab), lostWaitRefusal);
  }

  /** The running cluster, if it is waiting for the browser's storage. */
  get #stuckCluster(): ActiveCluster | null {
    const { running, state } = this.#cluster;
    return isStuck(state) ? running : null;
  }

  /**
   * Exports the recording without waiting for storage. If storage is stuck, a command may be half done, so the hash is
   * omitted.
   */
  async #export(): Promise<string> {
    const recording = this.#stuckCluster?.lab.conductor.recording();
    return recording ? writeRecording(recording) : (await this.#opened()).lab.export();
  }

  /** Waits for a cluster that is being opened, unless storage is rejecting writes, in which case the wait might never end. */
  async #opened(): Promise<ActiveCluster> {
    if (this.#cluster.running === null || !isStorageRefusing(this.#cluster.state))
      await this.#lastTask;
    const { running } = this.#cluster;
    assert(running !== null, 'No cluster is running on this page.');
    return running;
  }

  /** Runs `work` after all earlier queued work. An unexpected error puts the page into the `failed` phase. */
  #enqueue<T>(work: () => Promise<T> | T): Promise<T> {
    return this.#serialize(async () => {
      const result = await work();
      await this.#showHistories();
      await this.#switcher.refresh();
      return result;
    });
  }

  #serialize<T>(work: () => Promise<T>): Promise<T> {
    const switcher = this.#switcher;
    const task = this.#lastTask.then(async () => {
      try {
        await switcher.recover();
        return await work();
      } catch (error) {
        // Keep the in-memory cluster after a storage loss. It may be the only copy, and the next task will save it.
        if (await switcher.isInterrupted()) throw error;
        await switcher.refresh();
        throw this.#fail(error);
      }
    });
    this.#lastTask = task.catch(() => undefined);
    return task;
  }

  async #showHistories(): Promise<void> {
    this.#follower?.leaveIfReplaced();
    const histories = await this.#switcher.histories.list().catch(() => []);
    if (!equalPlain(histories, this.#cluster.state.histories)) this.#cluster.set({ histories });
  }

  /**
   * Queues work on the histories, during which frames do not advance time. The response does not wait for a new history's
   * disks to be written, but the next call does.
   */
  #withHistories<T>(
    work: (histories: ClusterHistories) => Promise<T>,
    fallback: NoInfer<T>,
  ): Promise<T> {
    const task = this.#serialize(async () => {
      const histories = this.#switcher.histories.loaded;
      this.#activeCalls += 1;
      try {
        return histories === null ? fallback : await work(histories);
      } catch (error) {
        if (error instanceof LogRefused) return fallback;
        throw error;
      } finally {
        this.#activeCalls -= 1;
      }
    });
    // Refresh the history list in the background. A failure is shown through the page's `phase`.
    this.#enqueue(async () => {
      await this.#showHistories();
      await this.#switcher.histories.loaded?.settled();
    }).catch(() => undefined);
    return task;
  }

  /** Queues work that opens another cluster, and abandons any replay in progress. */
  #enqueueSwitch<T>(work: () => Promise<T>): Promise<T> {
    this.#cluster.endRerun('other');
    return this.#enqueue(work);
  }

  #fail(error: unknown): unknown {
    this.#cluster.abandon();
    const why = isQuotaExceeded(error) ? 'storage-full' : 'bug';
    this.#cluster.set({ phase: { name: 'failed', why, reason: reasonOf(error) } });
    return error;
  }

  /** Runs a user's request once the cluster is open. Any playback ends, because the user has taken control. */
  async #withLab<T>(
    work: (running: ActiveCluster) => Promise<T>,
    fallback: NoInfer<T>,
  ): Promise<T> {
    await this.#lastTask;
    const { running } = this.#cluster;
    if (running === null) return fallback;
    goLive(running);
    this.#activeCalls += 1;
    setAdvancing(running, true);
    try {
      const answer = await work(running);
      await this.#cluster.afterCall();
      this.#flush(running);
      return answer;
    } catch (error) {
      if (error instanceof LogRefused) return fallback;
      throw (await this.#switcher.isInterrupted()) ? error : this.#fail(error);
    } finally {
      setAdvancing(running, false);
      this.#activeCalls -= 1;
    }
  }

  /** Lets animation frames advance time until the expression is true. `running.shown` holds the pending condition. */
  async #reach(
    expression: string,
    { within }: { readonly within?: number | string } = {},
  ): Promise<UntilAnswer> {
    await this.#lastTask;
    const { running } = this.#cluster;
    if (running === null) return noCluster().reach;
    const { lab } = running;
    const goal = lab.goal(expression, within);
    if (typeof goal === 'string')
      return { met: false, kind: 'bad-expression', at: lab.now(), why: goal };
    return watch(running, goal);
  }

  async #awaitLine(wait: LineWait): Promise<LineWaitAnswer> {
    await this.#lastTask;
    const { running } = this.#cluster;
    if (running === null) return noCluster().awaitLine;
    const { PolledGoal } = must(this.#lineCode, 'the code that `checkLine` loads');
    return watch(running, new PolledGoal(running.lab, wait));
  }

  /** Fast-forwards to the condition that `reach` is waiting for. */
  async #hurry(): Promise<void> {
    const { running } = this.#cluster;
    if (running === null || running.shown === null) return;
    const { shown } = running;
    running.shown = null;
    await this.#withLab(() => shown.hurry(), undefined);
  }

  /** Sends the page all pending records, so that they arrive before the call's response. */
  #flush(running: ActiveCluster): void {
    if (this.#cluster.running !== running) return;
    this.#cluster.outbox.flush(running.lab.conductor.now);
    running.live.noteClock(false);
  }

  /** Advances time for one animation frame, unless a call is already doing so. `ended` tells the page to pause. */
  async #pump(step: FrameStep | 'max', onlyToGoal: boolean): Promise<PumpAnswer> {
    const { running } = this.#cluster;
    if (running === null || this.#activeCalls > 0 || running.lab.waits.ownsTime) return NOT_ENDED;
    if (this.#follower?.follows === true) return this.#follow(this.#follower);
    const { lab, underWay, judging } = running;
    const { violations } = judging;
    setAdvancing(running, true);
    this.#cluster.outbox.setInFrame(true);
    try {
      const ended = await lab.serve(() => {
        if (this.#cluster.running !== running) return false;
        if (onlyToGoal && running.shown === null) return false;
        const { playback } = running;
        const goal = running.shown?.goal ?? null;
        const hasCommand = (): boolean => this.#activeCalls > 0;
        const context = { conductor: lab.conductor, playback, underWay, judging, goal, hasCommand };
        return step === 'max' ? pumpMax(context, () => performance.now()) : pumpStep(context, step);
      });
      if (ended) goLive(running);
      lab.waits.sweep();
      this.#flush(running);
      if (running.shown?.settle() === true) running.shown = null;
      // On a new violation, skip the `NOT_ENDED` fast path, so the page learns of it before requesting another frame.
      return ended || judging.violations !== violations ? { ended } : NOT_ENDED;
    } catch (error) {
      await this.#handleAdvanceError(running, error);
      return { ended: true };
    } finally {
      this.#cluster.outbox.setInFrame(false);
      setAdvancing(running, false);
    }
  }

  async #follow(follower: PlaygroundFollower): Promise<PumpAnswer> {
    try {
      return { ended: await follower.frame() };
    } catch (error) {
      throw this.#fail(error);
    }
  }

  async #step(): Promise<{ moved: boolean; at: number }> {
    const { running } = this.#cluster;
    if (running === null) return { moved: false, at: 0 };
    try {
      const { playback, lab } = running;
      const moved =
        playback === null
          ? (await lab.step()).moved
          : await lab.serve(async () => !(await playback.step()));
      if (playback !== null && !moved) goLive(running);
      this.#flush(running);
      return { moved, at: lab.now() };
    } catch (error) {
      await this.#handleAdvanceError(running, error);
      return { moved: false, at: 0 };
    }
  }

  /**
   * Handles an error thrown while time was advancing. During playback the recording may be at fault, so this reopens the
   * previous cluster instead of failing.
   */
  async #handleAdvanceError({ playback }: ActiveCluster, error: unknown): Promise<void> {
    if (error instanceof LogRefused) return;
    if (playback === null) throw this.#fail(error);
    await this.#enqueue(() => this.#switcher.leaveFollowed(error));
  }

  #chooseEdition(text: string | null): number {
    const read = text === null ? null : readEdition(text);
    if (read?.ok === true) this.#cluster.set({ chosenEdition: read.edition });
    if (read?.ok === false) this.#cluster.notice({ kind: 'link-refused', reason: read.reason });
    return this.#cluster.edition;
  }

  /** Opens the link in the URL, falling back to the most recent cluster. */
  async #open(requested: OpenRequest): Promise<{ linked: boolean }> {
    const problem = clusterProblem(requested.first);
    const request =
      problem === null ? requested : { ...requested, first: { ...requested.first, settings: {} } };
    const link =
      request.link === null ? null : (await this.#cluster.loadDeferred()).readLink(request.link);
    const opened = await this.#switcher.begin(request, link?.ok === true ? link.moment : null);
    if (request.feed !== undefined) await this.#joinPlayground(request.feed, request);
    if (problem !== null) this.#cluster.notice({ kind: 'link-refused', reason: problem });
    if (link === null) return { linked: false };
    const result = link.ok ? opened : link;
    if (!result.ok) this.#cluster.notice({ kind: 'link-refused', reason: result.reason });
    return { linked: result.ok };
  }

  /** Follows the playground, unless the URL has opened something else. If there is no playground, starts a cluster in memory. */
  async #joinPlayground(feed: string, { first }: OpenRequest): Promise<void> {
    const switcher = this.#switcher;
    const { PlaygroundFollower } = await import('./playground-follower.ts');
    const follower = new PlaygroundFollower({
      cluster: this.#cluster,
      connect: () => this.#connect(feed),
      open: (recording) =>
        switcher.openRecording({ recording, hash: null }, 'beginning', 'Playground'),
      inTurn: (work) => this.#enqueue(work),
    });
    this.#follower = follower;
    if (this.#cluster.state.phase.name !== 'starting') follower.leave('private');
    else if (!(await follower.join())) await switcher.create(first);
  }

  async #openLink(link: string): Promise<Done> {
    const read = this.#deferred.readLink(link);
    const done = read.ok
      ? await this.#enqueueSwitch(() => this.#switcher.openMoment(read.moment))
      : read;
    if (!done.ok) this.#cluster.notice({ kind: 'link-refused', reason: done.reason });
    return done.ok ? { ok: true } : done;
  }

  async #import(recording: unknown, from: 'end' | 'beginning'): Promise<ImportAnswer> {
    const read = readRecording(recording);
    if (!read.ok) return read;
    return this.#enqueueSwitch(() => this.#switcher.openRecording(read, from));
  }

  /** Terminates a node's worker. If the nodes share this thread, they are first moved to their own workers. */
  async #terminate(node: NodeId): Promise<boolean> {
    const { running } = this.#cluster;
    if (running === null) return false;
    await running.lab.serve(() => running.live.moveToWorkers());
    return running.live.hosts?.terminate(node) ?? false;
  }

  #nodes(): NodePlace[] {
    const { running } = this.#cluster;
    if (running === null) return [];
    const workers = running.live.hosts?.workers() ?? [];
    return [...running.lab.conductor.nodes].map(([node, status]) => ({
      node,
      status,
      worker: workers.includes(node),
    }));
  }
}

function issueResultOf(answer: RunAnswer): IssueResult {
  if (!answer.ok) return withoutPlace(answer);
  return answer.kind === 'command'
    ? { ok: true, op: answer.op, line: answer.line }
    : { ok: true, op: null };
}
