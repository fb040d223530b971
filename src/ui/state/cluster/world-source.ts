// The page's world: folded from the session's records as they come, and read by every view. Panels hear of changes at a
// calm rate (`announce`); the cards of the stage hear of them with the frame (`announceStage`), so that they never lag
// behind the messages that are drawn between them; what moves reads it once a frame. In the past, views get another
// world, folded to a past instant (look-back.ts), while this one goes on.

import type { Session } from '../../../browser/protocol/session-types.ts';
import { languageNow, type Language } from '../../../language/translate.ts';
import type { EventList } from '../../../projections/explanations/events/event-list.ts';
import type { EventIndex } from '../../../projections/explanations/triggers/triggers.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { newWorld, type World } from '../../../projections/state/world.ts';
import type { Line } from '../../../projections/topics/wording/line.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { soonModule } from '../../components/soon.ts';
import { LookBack, type Looking } from './look-back.ts';
import { reportFailure, setViewer, useViewer } from '../selection/viewer-store.ts';
import { RecordNumbers } from '../../../projections/explanations/triggers/record-numbers.ts';
import { wallClock } from '../../clock/wall-clock.ts';

/** The sentences for all events are a large download. The first screen does not wait for them, and an embed has none. */
const listing = soonModule(() => import('../../../projections/explanations/events/event-list.ts'));

const NO_LINES: readonly Line[] = [];

type Subscribe = (listener: () => void) => () => void;

/** Of all sources of the page: a scene has one of its own. */
let histories = 0;

/** A round of the panels is spread over so many frames. */
const ROUND_FRAMES = 4;
/** Once panels have taken this long in a frame, the others wait for the next one. */
const PANELS_MS = 1;

/** Follows a session through its histories. The `announce` methods tell the views, and are called at their rates. */
export class WorldSource {
  /** Counts up with each change of what is drawn. */
  version = 0;
  /** Counts up with each change of `live` and `lines`. */
  liveVersion = 0;
  /** Grows with each new history, because records and operations are numbered from the start again. */
  history = 0;
  /** The present, even while you view the past. */
  live = newWorld();
  readonly lookBack: LookBack;
  #list: EventList | null = null;
  /** The language of the list's lines, or null if they are in several. */
  #listedIn: Language | null = languageNow();
  /** Where in the journal a record stands. */
  #numbers = new RecordNumbers();
  #announced = -1;
  #announcedToStage = -1;
  /** Of a round: who is still to be told, and in how many frames. */
  #due: (() => void)[] = [];
  #framesLeft = 0;
  /** New values that hooks have handed to React, ever. */
  #renders = 0;
  /** Of a round: how many panels had to render so far, and how many may in one frame. */
  #rendered = 0;
  #rendersPerFrame = 1;
  #reached: Micros = 0;
  /** Why a record could not be folded. The world is then incomplete, and Try again must not draw it. */
  #foldError: unknown = null;
  readonly #session: Session;
  readonly #listeners = new Set<() => void>();
  readonly #stage = new Set<() => void>();

  constructor(session: Session) {
    this.#session = session;
    this.lookBack = new LookBack(session, () => this.version++);
    session.onRecords({
      reset: (begin) => {
        this.#foldError = null;
        this.live = begin ?? newWorld();
        this.#list = listing.getState().code?.newEventList() ?? null;
        this.#numbers = new RecordNumbers();
        this.history = ++histories;
        this.lookBack.reset(begin);
        // What was chosen belonged to the history before.
        setViewer({ selection: null, tool: null, opened: null, region: null, view: null });
        this.version++;
        this.liveVersion++;
      },
      rewind: (begin, shared) => this.#rewind(begin, shared),
      records: (batch, reached) => this.#take(batch, reached),
    });
  }

  #rewind(begin: World, shared: number): void {
    const kept = this.#session.kept();
    this.#foldError = null;
    this.live = begin;
    this.#list &&=
      listing.getState().code?.rewoundList(this.#list, begin, { shared, kept }) ?? null;
    this.#numbers.forgetFrom(kept.length === 0 ? 0 : shared);
    this.history = ++histories;
    this.lookBack.rewind(begin);
    // Stores and keys are the same in every history. Whatever has a number may be something else now.
    const isSame = ['node', 'link', 'key', 'dying'].includes(
      useViewer.getState().selection?.type ?? '',
    );
    setViewer({ opened: null, said: null, ...(!isSame && { selection: null }) });
    this.version++;
    this.liveVersion++;
  }

  #take(batch: readonly JournalRecord[], reached: Micros): void {
    if (this.#listedIn !== languageNow()) this.#listedIn = null;
    const { code } = listing.getState();
    try {
      if (this.#list === null) this.#listAgain();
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

  /** As it is at the instant that is drawn. */
  get world(): World {
    return this.looking?.world ?? this.live;
  }

  /** Which past instant is drawn; null: the newest. */
  get looking(): Looking | null {
    return this.lookBack.looking;
  }

  /** The newest lines, oldest first. */
  get lines(): readonly Line[] {
    if (this.#list === null || this.#listedIn !== languageNow()) this.#listAgain();
    return this.#list?.lines ?? NO_LINES;
  }

  /** A line is worded from the world before its record. Those whose records are gone keep their language. */
  #listAgain(): void {
    const { code } = listing.getState();
    if (code === null) return;
    this.#list ??= code.newEventList();
    this.#listedIn = languageNow();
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

  /** The lines with the journal that they tell of: for what led to what. */
  told(): EventIndex {
    return { lines: this.lines, kept: this.#session.kept(), numbers: this.#numbers };
  }

  /** The instant to draw. */
  shownAt(): Micros {
    return this.looking?.at ?? this.#session.shownAt();
  }

  /** The instant that the cluster has come to. */
  liveAt(): Micros {
    return this.#session.shownAt();
  }

  /** At the calm rate of panels; the answer ends it. */
  readonly subscribe: Subscribe = (listener) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** In the frame that draws the change; the answer ends it. */
  readonly subscribeStage: Subscribe = (listener) => {
    this.#stage.add(listener);
    return () => this.#stage.delete(listener);
  };

  /** A hook has a new value, so its component will render. */
  noteRender(): void {
    this.#renders++;
  }

  /** Tells the stage, where anything has changed since the last time. */
  announceStage(): void {
    if (this.#announcedToStage === this.version) return;
    this.#announcedToStage = this.version;
    for (const listener of this.#stage) listener();
  }

  /** Tells every view, where anything has changed since the last time. */
  announce(): void {
    if (this.#foldError !== null) reportFailure(this.#foldError);
    this.announceStage();
    const now = this.version + this.liveVersion;
    // Time may have stopped in the middle of a round, and no later frame would finish it.
    if (this.#announced === now && this.#due.length === 0) return;
    this.#announced = now;
    this.#due = [];
    for (const listener of this.#listeners) listener();
  }

  /**
   * Begins a round of the panels, where anything has changed: `announceSome` tells them, a few in each frame. One round ends
   * before the next begins. Otherwise on a slow machine the same few would always be told, and the others never.
   */
  beginRound(): void {
    const now = this.version + this.liveVersion;
    if (this.#announced === now || this.#due.length > 0) return;
    this.#announced = now;
    this.#due = [...this.#listeners];
    this.#framesLeft = ROUND_FRAMES;
    this.#rendersPerFrame = Math.max(1, Math.ceil(this.#rendered / ROUND_FRAMES));
    this.#rendered = 0;
  }

  /**
   * The next few of a round, so that no frame has to redraw every panel. React renders only after this has returned, so the
   * clock misses the larger cost: panels that render are counted, and shared among the frames too.
   */
  announceSome(): void {
    const end = wallClock.now() + PANELS_MS;
    const frames = Math.max(1, this.#framesLeft--);
    const share = Math.ceil(this.#due.length / frames);
    const most = frames === 1 ? Infinity : this.#rendersPerFrame;
    const before = this.#renders;
    for (let told = 0; told < share && this.#renders - before < most; told++) {
      const listener = this.#due.shift();
      if (listener !== undefined && this.#listeners.has(listener)) listener();
      if (wallClock.now() > end) break;
    }
    this.#rendered += this.#renders - before;
  }
}
