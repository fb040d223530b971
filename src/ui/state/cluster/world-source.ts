// Holds the world (the cluster state) that every view reads, built from the session's records as they arrive. Panels are
// notified at a low rate (`announce`). The stage's cards are notified every frame (`announceStage`), so that they never
// lag behind the messages drawn between them. While the past is shown, views get a separate world (look-back.ts) and this
// one keeps advancing.

import type { Session } from '../../../browser/protocol/session-types.ts';
import { languageNow, type Language } from '../../../language/translate.ts';
import type { EventList } from '../../../projections/explanations/events/event-list.ts';
import type { EventIndex } from '../../../projections/explanations/triggers/triggers.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { newWorld, type World } from '../../../projections/state/world.ts';
import type { ListLine } from '../../../projections/topics/wording/line.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { deferredModule } from '../../components/deferred.ts';
import { LookBack, type PastView } from './look-back.ts';
import { reportFailure, setViewer, useViewer } from '../selection/viewer-store.ts';
import { RecordNumbers } from '../../../projections/explanations/triggers/record-numbers.ts';
import { wallClock } from '../../clock/wall-clock.ts';

/** The event list's text is large, so it loads lazily. The first screen does not wait for it, and embeds never need it. */
const listModule = deferredModule(
  () => import('../../../projections/explanations/events/event-list.ts'),
);

const NO_LINES: readonly ListLine[] = [];

type Subscribe = (listener: () => void) => () => void;

/** The counter behind `WorldSource.history`. All sources share it, so that ids stay unique across lessons. */
let histories = 0;

/** The number of frames over which one round of panel updates is spread. */
const ROUND_FRAMES = 4;
/** The time budget per frame for notifying panels. The remaining panels wait for the next frame. */
const PANELS_MS = 1;

/** Tracks a session's cluster state across history switches. The `announce` methods notify views at different rates. */
export class WorldSource {
  /** Incremented whenever the displayed world changes. */
  version = 0;
  /** Incremented whenever `live` or `lines` changes. */
  liveVersion = 0;
  /** Changes with each new history, because record and operation numbers start over. */
  history = 0;
  /** The present world, even while the past is shown. */
  live = newWorld();
  /** Set while a lesson is replayed toward a step, or runs hidden lines. Views then keep their models. */
  isHeld = false;
  readonly lookBack: LookBack;
  #list: EventList | null = null;
  /** The event list's language, or null if its lines are in more than one. */
  #listLanguage: Language | null = languageNow();
  /** Looks up a record's position in the journal. */
  #numbers = new RecordNumbers();
  /** The sum of `version` and `liveVersion` when the panels were last notified. */
  #announced = -1;
  #announcedToStage = -1;
  /** The listeners still to be notified in this round, and the number of frames left for them. */
  #due: (() => void)[] = [];
  #framesLeft = 0;
  /** The total number of new values that hooks have passed to React. */
  #renders = 0;
  /** The number of panels that have rendered in this round, and the limit per frame. */
  #rendered = 0;
  #rendersPerFrame = 1;
  /** The virtual time that the engine had reached at the last batch of records. */
  #reached: Micros = 0;
  /** The error thrown while applying a record, if any. The world is then incomplete, so “Try again” must not draw it. */
  #foldError: unknown = null;
  readonly #session: Session;
  readonly #listeners = new Set<() => void>();
  readonly #stageListeners = new Set<() => void>();

  constructor(session: Session) {
    this.#session = session;
    this.lookBack = new LookBack(session, () => this.version++);
    session.onRecords({
      reset: (begin) => {
        this.#foldError = null;
        this.live = begin ?? newWorld();
        this.#list = listModule.getState().code?.newEventList() ?? null;
        this.#numbers = new RecordNumbers();
        this.history = ++histories;
        this.lookBack.reset(begin);
        // Clear the selection, which belonged to the previous history.
        setViewer({ selection: null, tool: null, opened: null, region: null, view: null });
        this.version++;
        this.liveVersion++;
      },
      rewind: (begin, shared) => this.#rewind(begin, shared),
      records: (batch, reached) => this.#applyRecords(batch, reached),
    });
  }

  #rewind(begin: World, shared: number): void {
    const kept = this.#session.kept();
    this.#foldError = null;
    this.live = begin;
    this.#list &&=
      listModule.getState().code?.rewoundList(this.#list, begin, { shared, kept }) ?? null;
    this.#numbers.forgetFrom(kept.length === 0 ? 0 : shared);
    this.history = ++histories;
    this.lookBack.rewind(begin);
    // Keep the selection only if it means the same thing in the new history. Numeric ids may now refer to something else.
    const keepsSelection = ['node', 'link', 'key', 'dying'].includes(
      useViewer.getState().selection?.type ?? '',
    );
    setViewer({ opened: null, consoleResult: null, ...(!keepsSelection && { selection: null }) });
    this.version++;
    this.liveVersion++;
  }

  #applyRecords(batch: readonly JournalRecord[], reached: Micros): void {
    if (this.#listLanguage !== languageNow()) this.#listLanguage = null;
    const { code } = listModule.getState();
    try {
      if (this.#list === null) this.#rebuildList();
      for (const record of batch) {
        this.#numbers.take(record);
        if (this.#list !== null) code?.listRecord(this.#list, this.live, record);
        foldRecord(this.live, record);
        this.lookBack.note(this.live);
      }
    } catch (error) {
      this.#foldError ??= error;
      reportFailure(error);
    }
    const first = this.#session.kept()[0]?.n ?? 0;
    this.#numbers.forgetBefore(first);
    this.lookBack.forgetBefore(first);
    if (batch.length > 0 || reached !== this.#reached) {
      this.liveVersion++;
      if (this.looking === null) this.version++;
    }
    this.#reached = reached;
  }

  /** The world at the instant shown. */
  get world(): World {
    return this.looking?.world ?? this.live;
  }

  /** The past instant being shown, or null for the present. */
  get looking(): PastView | null {
    return this.lookBack.looking;
  }

  /** The newest lines, oldest first. */
  get lines(): readonly ListLine[] {
    if (this.#list === null || this.#listLanguage !== languageNow()) this.#rebuildList();
    return this.#list?.lines ?? NO_LINES;
  }

  /**
   * Rebuilds the event list in the current language by replaying the retained records. Older lines cannot be rebuilt, and
   * keep their language.
   */
  #rebuildList(): void {
    const { code } = listModule.getState();
    if (code === null) return;
    this.#list ??= code.newEventList();
    this.#listLanguage = languageNow();
    const world = this.lookBack.earliestWorld();
    if (world === null) return;
    const from = world.records;
    const kept = this.#session.kept();
    const before = kept.filter(({ n }) => n < from);
    this.#list = code.rewoundList(this.#list, world, { shared: from, kept: before });
    for (const record of kept.filter(({ n }) => n >= from && n < this.live.records)) {
      code.listRecord(this.#list, world, record);
      foldRecord(world, record);
    }
  }

  /** The lines together with their journal records, for tracing causes. */
  eventIndex(): EventIndex {
    return { lines: this.lines, kept: this.#session.kept(), numbers: this.#numbers };
  }

  /** The instant to draw. */
  shownAt(): Micros {
    return this.looking?.at ?? this.#session.shownAt();
  }

  /** The cluster's current time. */
  liveAt(): Micros {
    return this.#session.shownAt();
  }

  /** Subscribes at the panels' low rate. Returns a function that unsubscribes. */
  readonly subscribe: Subscribe = (listener) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Subscribes to changes in the same frame in which they are drawn. Returns a function that unsubscribes. */
  readonly subscribeStage: Subscribe = (listener) => {
    this.#stageListeners.add(listener);
    return () => this.#stageListeners.delete(listener);
  };

  /** Called when a hook has a new value, which means that its component will re-render. */
  noteRender(): void {
    this.#renders++;
  }

  /** Notifies the stage if anything has changed since the last call. */
  announceStage(): void {
    if (this.#announcedToStage === this.version) return;
    this.#announcedToStage = this.version;
    for (const listener of this.#stageListeners) listener();
  }

  /** Notifies every view if anything has changed since the last call. */
  announce(): void {
    if (this.#foldError !== null) reportFailure(this.#foldError);
    this.announceStage();
    const version = this.version + this.liveVersion;
    // Also notify if a round of panel updates is unfinished, because time may have stopped and no later frame would
    // finish it.
    if (this.#announced === version && this.#due.length === 0) return;
    this.#announced = version;
    this.#due = [];
    for (const listener of this.#listeners) listener();
  }

  /**
   * Starts a round of panel updates if anything has changed; `announceSome` then notifies a few panels per frame. Each
   * round finishes before the next starts, or a slow machine would only ever notify the same few panels.
   */
  beginRound(): void {
    const version = this.version + this.liveVersion;
    if (this.#announced === version || this.#due.length > 0) return;
    this.#announced = version;
    this.#due = [...this.#listeners];
    this.#framesLeft = ROUND_FRAMES;
    this.#rendersPerFrame = Math.max(1, Math.ceil(this.#rendered / ROUND_FRAMES));
    this.#rendered = 0;
  }

  /**
   * Notifies the next few panels of the round, so that no frame redraws them all. React renders only after this returns,
   * so the timer misses most of the cost. Renders are therefore counted and spread across the frames too.
   */
  announceSome(): void {
    const end = wallClock.now() + PANELS_MS;
    const frames = Math.max(1, this.#framesLeft--);
    const share = Math.ceil(this.#due.length / frames);
    const maxRenders = frames === 1 ? Infinity : this.#rendersPerFrame;
    const before = this.#renders;
    for (let notified = 0; notified < share && this.#renders - before < maxRenders; notified++) {
      const listener = this.#due.shift();
      if (listener !== undefined && this.#listeners.has(listener)) listener();
      if (wallClock.now() > end) break;
    }
    this.#rendered += this.#renders - before;
  }
}
