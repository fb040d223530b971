// The page's side of a session with a cluster. It owns the frame clock, mirrors the state of the conductor (which drives
// the simulation in another thread) and forwards calls to it. The methods are arrow functions, because views pass them
// around unbound.

import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { FrameClock } from './frame-clock.ts';
import { unpackRecords } from '../../sim/packed-records.ts';
import type { Packed } from '../../sim/packing.ts';
import { PageJournal } from './page-journal.ts';
import { OPENING_SPEED } from '../protocol/pace.ts';
import {
  isStorageRefusing,
  STARTING,
  type ClockState,
  type ConductorCalls,
  type ConductorEvent,
  type OpenRequest,
} from '../protocol/protocol.ts';
import { EXACT_FRAME } from '../protocol/remote.ts';
import type { Caller, Port } from '../protocol/rpc.ts';
import {
  isCatchingUp,
  pauseWarning,
  type Clusters,
  type Notice,
  type Session,
  type SessionState,
} from '../protocol/session-types.ts';
import { reasonOf } from '../protocol/open-database.ts';
import type { Allowance } from '../../lab/commands/allowance.ts';

/** The timeout, in virtual time, for a user's `until` command. */
const UNTIL_WITHIN = '60s';

/** The page acknowledges records in batches of this size. The simulation waits if the page falls far behind (outbox.ts). */
const ACK_EVERY = 10_000;

/** Notices created by the page have negative ids, to distinguish them from the engine's notices. */
const HIDDEN: Notice = { id: -1, kind: 'tab-was-hidden' };

export class PageSession implements Session {
  /** True in a demo that must replay exactly, where time is advanced by the demo's script instead of the frame clock. */
  readonly isScripted = (globalThis as { name?: unknown }).name === EXACT_FRAME;
  readonly #caller: Caller<ConductorCalls>;
  readonly #clock = new FrameClock((step) => this.#pump(step));
  readonly #journal = new PageJournal();
  readonly #listeners = new Set<() => void>();
  #engine = STARTING;
  /** The page's part of the state. `#engine` mirrors the simulation thread's part. */
  #clockState: ClockState = { playing: true, speed: OPENING_SPEED, autoPace: true, behind: 1 };
  #notices: readonly Notice[] = [];
  #state: SessionState = { ...this.#engine, ...this.#clockState };
  /** A speed that overrides the user's choice, such as the narrator's, or null if there is none. */
  #tempo: number | null = null;
  #isSteady = false;
  #visible = true;
  #isCovered = false;
  #drawn = true;
  /** Whether the engine is in the middle of a long call, such as `wait 10m`. */
  #isInLongCall = false;
  #unacknowledged = 0;
  /** Counts the times that a program has acted or advanced time through `window.lab`. */
  #timesDriven = 0;
  /** Whether frames advance time only while a condition is being waited for. */
  #onlyToGoal = false;
  /** The number of callers that expect invariant violations. While it is nonzero, a violation does not pause time. */
  #expectingViolations = 0;

  constructor(caller: Caller<ConductorCalls>) {
    this.#caller = caller;
    const { call } = caller;
    this.clusters = call;
    this.histories = {
      list: call['histories.list'],
      prepare: call['histories.prepare'],
      actAt: call['histories.actAt'],
      backTo: call['histories.backTo'],
      open: call['histories.open'],
      adopt: call['histories.adopt'],
      undo: call['histories.undo'],
      rename: call['histories.rename'],
      remove: call['histories.remove'],
      export: call['histories.export'],
      link: call['histories.link'],
    };
    this.playground = {
      rejoin: () => call['playground.rejoin']().then(this.play),
      pause: call['playground.pause'],
      hold: call['playground.hold'],
    };
  }

  /** Starts listening for the conductor's notifications on this port. */
  listenTo(port: Port): void {
    port.addEventListener(
      'message',
      ({ data }: MessageEvent<ConductorEvent | ConductorEvent<Packed>>) => this.#receive(data),
    );
  }

  /** Opens the page's cluster. This must be the first call. */
  open(request: OpenRequest): void {
    // Pause when opening a shared link, so that the cluster stays at the linked point in time.
    if (request.link !== null) this.stop();
    this.#caller.call
      .begin(request)
      .then(({ linked }) => request.link !== null && !linked && this.play())
      .catch(this.#fail);
  }

  /** Reopens the cluster in a new thread after the conductor's thread has crashed. */
  reopen(request: Omit<OpenRequest, 'link'>): void {
    this.#clock.stop();
    const { cluster, storage } = this.#engine;
    this.#engine = { ...STARTING, cluster };
    if (request.stopped === null)
      this.#addNotice({ id: -2, kind: 'thread-replaced', inMemory: storage.kind === 'memory' });
    this.open({ ...request, link: null });
  }

  #addNotice(notice: Notice): void {
    this.#notices = [...this.#notices.filter(({ id }) => id !== notice.id), notice];
    this.#changed();
  }

  /** Marks the session as failed, because the conductor's thread and all its state are gone. */
  lose(reason: string): void {
    const error = new Error(reason);
    this.#caller.fail(error);
    this.#fail(error);
  }

  #receive(event: ConductorEvent | ConductorEvent<Packed>): void {
    switch (event.news) {
      case 'state': {
        const known = this.#engine.violations.length;
        this.#engine = event.state;
        // Pause on a new invariant violation, but not while replaying a recording, whose violations are already known.
        const isReplay = event.state.phase.name !== 'running';
        if (event.state.violations.length > known && !isReplay && this.#expectingViolations === 0)
          this.stop();
        return this.#changed();
      }
      case 'reset':
        this.#isInLongCall = false;
        this.#clock.stop();
        return event.shared === undefined || event.begin === null
          ? this.#journal.reset(event.begin)
          : this.#journal.rewind(event.begin, event.shared);
      case 'records': {
        // A batch with `words` is still packed for transfer between threads.
        const batch = 'words' in event.batch ? unpackRecords(event.batch) : event.batch;
        this.#drawn = this.#drawn && batch.length === 0 && !this.#isInLongCall;
        this.#isInLongCall = event.rushes === true;
        this.#acknowledge(batch.length);
        return this.#journal.append(batch, event.reached);
      }
      default:
        // Ignore RPC responses, which arrive on the same port.
        return;
    }
  }

  #acknowledge(records: number): void {
    this.#unacknowledged += records;
    if (this.#unacknowledged < ACK_EVERY) return;
    this.#caller.call.heard(this.#unacknowledged).catch(this.#fail);
    this.#unacknowledged = 0;
  }

  #changed(): void {
    const notices = [...this.#engine.notices, ...this.#notices];
    this.#state = { ...this.#engine, ...this.#clockState, notices };
    for (const listener of this.#listeners) listener();
  }

  #set(change: Partial<ClockState>): void {
    this.#clockState = { ...this.#clockState, ...change };
    this.#changed();
  }

  readonly #fail = (error: unknown): void => {
    if (this.#engine.phase.name === 'failed') return;
    this.#engine = {
      ...this.#engine,
      phase: { name: 'failed', why: 'bug', reason: reasonOf(error) },
    };
    this.#changed();
  };

  async #pump(step: Parameters<ConductorCalls['pump']>[0]): Promise<void> {
    try {
      const { ended } = await this.#caller.call.pump(step, this.#onlyToGoal);
      if (ended) this.stop();
    } catch (error) {
      this.#fail(error);
    }
  }

  /**
   * If `only` is true, frames advance time only while a wait condition is pending. This prevents overshooting when the
   * page learns late that the condition was met.
   */
  onlyToGoal(only: boolean): void {
    this.#onlyToGoal = only;
  }

  /** Pauses the simulation and waits for the in-flight frame request to finish. */
  readonly stand = (): Promise<void> => {
    this.stop();
    return this.unlessStorageRefuses(
      () => this.#clock.settled(),
      () => Promise.resolve(),
    );
  };

  /** Calls `request`, but falls back to `fallback` if storage is rejecting writes, because `request` may then never resolve. */
  unlessStorageRefuses<T>(request: () => Promise<T>, fallback: () => Promise<T>): Promise<T> {
    if (isStorageRefusing(this.#engine)) return fallback();
    return new Promise((resolve, reject) => {
      const check = (): void => {
        if (!isStorageRefusing(this.#engine)) return;
        unsubscribe();
        fallback().then(resolve, reject);
      };
      const unsubscribe = this.subscribe(check);
      void request().then(resolve, reject).finally(unsubscribe);
    });
  }

  get #isFollowing(): boolean {
    return this.#engine.playground?.link === 'following';
  }

  /** Whether a frame has been drawn since the newest records arrived. */
  get drawn(): boolean {
    return this.#drawn;
  }

  /** Returns the RPC connection to the simulation thread, which the demo kit uses to advance time. */
  readonly conductor = (): Caller<ConductorCalls> => this.#caller;
  readonly state = (): SessionState => this.#state;
  readonly subscribe: Session['subscribe'] = (listener) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };
  readonly onRecords: Session['onRecords'] = (listener) => this.#journal.listen(listener);
  readonly kept: Session['kept'] = () => this.#journal.kept;
  readonly older: Session['older'] = () => this.#journal.older;

  readonly noteDriven = (): void => void (this.#timesDriven += 1);
  readonly timesDriven = (): number => this.#timesDriven;
  readonly runsByItself = (): boolean =>
    this.#clockState.playing && !this.isScripted && (!this.#isCovered || this.#isFollowing);
  readonly frame: Session['frame'] = (wallMs, napMs) => {
    this.#drawn = true;
    const runs = this.runsByItself() && this.#visible && this.#engine.phase.name === 'running';
    if (!runs || isStorageRefusing(this.#engine)) return this.#clock.stop();
    const pace = {
      speed: this.#tempo ?? this.#clockState.speed,
      autoPace: this.#clockState.autoPace && this.#tempo === null && !this.#isSteady,
    };
    this.#clock.frame(wallMs, this.#journal.reached, pace, napMs);
    // Report no lag while following a playground or during narration, because both set their own speed.
    const behind = this.#isFollowing || this.#tempo !== null ? 1 : this.#clock.behind;
    if (behind !== this.#clockState.behind) this.#set({ behind });
  };
  readonly shownAt = (): number => this.#journal.reached;
  readonly rushes = (): boolean =>
    this.#isInLongCall || (this.#clockState.playing && isCatchingUp(this.#engine.playground));
  readonly setVisible: Session['setVisible'] = (visible) => {
    const hasReturned = visible && !this.#visible && this.#clockState.playing && !this.#isCovered;
    this.#visible = visible;
    if (hasReturned && !this.#isFollowing) this.#addNotice(HIDDEN);
    if (visible) return;
    this.#clock.stop();
    this.#caller.call.leave().catch(this.#fail);
  };

  readonly setCovered: Session['setCovered'] = (isCovered) => {
    if (isCovered === this.#isCovered) return;
    this.#isCovered = isCovered;
    this.#changed();
  };

  readonly play = (): void => this.#set({ playing: true });
  readonly stop = (): void => {
    this.#clock.stop();
    if (this.#clockState.playing || this.#clockState.behind !== 1)
      this.#set({ playing: false, behind: 1 });
  };
  readonly step = async (): Promise<boolean> => {
    await this.stand();
    return (await this.#caller.call.step()).moved;
  };
  readonly until: Session['until'] = async (expression) => {
    await this.stand();
    return this.#caller.call.until(expression, { within: UNTIL_WITHIN });
  };
  readonly cancel = (): void => void this.#caller.call.cancel().catch(this.#fail);
  readonly setSpeed: Session['setSpeed'] = (speed) => this.#set({ speed });
  readonly setAutoPace: Session['setAutoPace'] = (autoPace) => this.#set({ autoPace });
  readonly setTempo: Session['setTempo'] = (speed) => {
    const hasChanged = (this.#tempo === null) !== (speed === null);
    this.#tempo = speed;
    if (hasChanged) this.#set({ hasTempo: speed !== null });
  };
  readonly setSteady: Session['setSteady'] = (isSteady) => void (this.#isSteady = isSteady);
  readonly expectViolations: Session['expectViolations'] = () => {
    this.#expectingViolations += 1;
    return () => void (this.#expectingViolations -= 1);
  };
  readonly dismiss: Session['dismiss'] = (notice) => {
    if (notice > 0) return void this.#caller.call.dismiss(notice).catch(this.#fail);
    this.#notices = this.#notices.filter(({ id }) => id !== notice);
    this.#changed();
  };

  readonly skipRerun: Session['skipRerun'] = () =>
    void this.#caller.call.skipRerun().catch(this.#fail);

  /** A failed preload is ignored here. The call that needs the code reports the error later. */
  readonly loadRest: Session['loadRest'] = () =>
    void this.#caller.call.loadRest().catch(() => undefined);

  readonly give: Session['give'] = (...args) => this.#caller.call.give(...args);
  readonly run = (line: string, allowance?: Allowance): Promise<RunAnswer> =>
    this.#caller.call.run(line, allowance).then(this.setPace);
  /** The page executes `run`, `stop` and `speed` itself, because the conductor's thread has no clock. */
  readonly setPace = async (answer: RunAnswer): Promise<RunAnswer> => {
    if (!answer.ok || answer.kind !== 'pace') return answer;
    const { pace } = answer;
    if (this.#isFollowing && pace.type !== 'speed') {
      const paused = await this.playground.pause(pace.type === 'stop');
      this.play();
      if (!paused.ok) return paused;
      return pace.type === 'run' ? answer : { ...paused, kind: 'text', text: pauseWarning() };
    }
    if (pace.type === 'speed') this.setSpeed(pace.speed);
    else if (pace.type === 'run') this.play();
    else await this.stand();
    return answer;
  };
  readonly clusters: Clusters;
  readonly histories: Session['histories'];
  readonly playground: Session['playground'];
  readonly inside: Session['inside'] = (query, cut) => this.#caller.call.inside(query, cut);
  readonly link: Session['link'] = (past = null) => this.#caller.call.link(past);
  readonly openLink: Session['openLink'] = async (link) => {
    const { playing } = this.#clockState;
    await this.stand();
    const done = await this.#caller.call.openLink(link);
    if (!done.ok && playing) this.play();
    return done;
  };
  readonly switchCluster: Session['switchCluster'] = (target) =>
    this.#caller.call.switchCluster(target);
  readonly exportRecording: Session['exportRecording'] = () =>
    this.unlessStorageRefuses(this.#caller.call.export, this.#caller.call.export);
  readonly importRecording: Session['importRecording'] = (json) =>
    this.#caller.call.import(json, 'end');
}
