// Controls which past instant the page shows when the user scrubs or replays. This issues no commands, so the cluster
// keeps running or stays paused. The past world is rebuilt at most once per frame, however fast the user drags.

import { countWhile } from '../../../base/sorted.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { recordsAfterStep, recordsBeforeStep } from '../../../projections/fold/whole-steps.ts';
import { WorldHistory, recordsUntil } from '../../../projections/fold/world-history.ts';
import type { ListLine } from '../../../projections/topics/wording/line.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Cut } from '../../../sim/replay.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { advanceReplay, type ReplayPart } from './replay-pace.ts';

/** The state shown while the user views the past. */
export interface PastView {
  readonly at: Micros;
  /** The number of journal records up to this point. It never splits a step, so an action starts from exactly this world. */
  readonly records: number;
  readonly world: World;
  /** Whether the past is playing forward toward the present. */
  readonly replaying: boolean;
}

/** Returns the last `limit` lines, oldest first. While the past is shown, later lines are left out. */
export function newestLines(
  lines: readonly ListLine[],
  looking: Pick<PastView, 'records'> | null,
  limit: number,
): readonly ListLine[] {
  const end = looking === null ? lines.length : countWhile(lines, ({ n }) => n < looking.records);
  return lines.slice(Math.max(0, end - limit), end);
}

/** How much of a run the narrated replay covers. It is `shortened` if the records of the first action have been dropped. */
export type StoryExtent = 'whole' | 'shortened';

/** An interval of the past that plays at its own pace and stops at its end. */
interface Excerpt {
  readonly from: Micros;
  readonly to: Micros;
  readonly parts: readonly ReplayPart[];
  /** Set for the narrated replay of a whole run, which ends by returning to the present even if the cluster has moved on. */
  readonly story?: StoryExtent;
  /** Called if the excerpt plays to its end. */
  readonly onEnd?: (() => void) | undefined;
}

/** The maximum replay speed, regardless of the cluster's speed, so that the user can follow along. */
const FASTEST: Micros = 2_000_000;
const LONGEST_FRAME_MS = 100;

export class LookBack {
  looking: PastView | null = null;
  readonly #session: Session;
  readonly #changed: () => void;
  readonly #listeners = new Set<() => void>();
  readonly #past = new WorldHistory();
  /** The point in the past to show in the next frame, if it has changed. */
  #pending: Cut | null = null;
  /** The real time of the replay's previous frame. */
  #wallMs: number | null = null;
  /** The fraction of a microsecond of virtual time left over from the last frame. */
  #remainder = 0;
  #excerpt: Excerpt | null = null;

  constructor(session: Session, changed: () => void) {
    this.#session = session;
    this.#changed = () => {
      changed();
      this.#requestFrame();
    };
  }

  /** Calls `listener` whenever there is work for a frame, until the returned function is called. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #requestFrame(): void {
    for (const listener of this.#listeners) listener();
  }

  /** Starts over for a new run, either from the state `begin` or, if that is null, from the run's first record. */
  reset(begin: World | null): void {
    this.#past.reset(begin);
    this.backToNow();
  }

  /** Switches to another history of the same cluster, which continues from this world. */
  rewind(begin: World): void {
    this.#past.rewind(begin, this.#session.kept());
    this.backToNow();
  }

  /** Called after new records have been applied to the newest world. */
  note(world: World): void {
    this.#past.note(world);
  }

  /** Called when the journal has dropped all records before `first`. */
  forgetBefore(first: number): void {
    this.#past.forgetBefore(first);
  }

  /** The earliest instant that can be shown, which is 0 if nothing has been dropped. */
  begins(): Micros {
    return this.#past.begins(this.#session.kept())?.at ?? this.#session.shownAt();
  }

  /** Returns the cluster state at the start of the retained records. The caller owns the result. */
  earliestWorld(): World | null {
    const begins = this.#past.begins(this.#session.kept());
    return begins && this.worldAfter(begins.records);
  }

  /** The world after this many records, or null if they are no longer retained. */
  worldAfter(records: number): World | null {
    if (records < this.#firstCount()) return null;
    return this.#past.worldAfter(this.#session.kept(), records);
  }

  /** Moves to an instant, including all of its events. Any time that is not in the past returns the view to the present. */
  to(at: Micros): void {
    if (at >= this.#session.shownAt()) return this.backToNow();
    this.#request({ at: Math.max(Math.round(at), this.begins()), records: null });
  }

  /** Moves to the moment right after the step that wrote the journal record with this number. */
  toRecord(n: number): void {
    const kept = this.#session.kept();
    const record = kept[n - (kept[0]?.n ?? 0)];
    if (record === undefined || n + 1 < this.#firstCount()) return this.to(this.begins());
    return this.#request({ at: record.at, records: recordsAfterStep(kept, n) });
  }

  /** Whether the moment on the screen is the one that `toRecord` shows for this record. */
  isAtRecord(n: number): boolean {
    return this.looking?.records === recordsAfterStep(this.#session.kept(), n);
  }

  /** Returns to a position that was shown before, possibly in another browser. Null is the present. */
  restore(cut: Cut | null): void {
    if (cut === null) return this.backToNow();
    const kept = this.#session.kept();
    const next = (cut.records ?? NaN) - (kept[0]?.n ?? 0);
    const isBetweenRecords =
      (kept[next - 1]?.at ?? Infinity) <= cut.at && cut.at <= (kept[next]?.at ?? -Infinity);
    return isBetweenRecords ? this.#request(cut) : this.to(cut.at);
  }

  /** Moves by this much time, backward if it is negative. */
  moveBy(micros: Micros): void {
    this.to((this.targetAt ?? this.#session.shownAt()) + micros);
  }

  /** Moves back or forward by one step of the simulator. */
  step(direction: 1 | -1): void {
    const kept = this.#session.kept();
    const newest = (kept.at(-1)?.n ?? -1) + 1;
    const cut = this.#pending ?? this.looking;
    const shown = cut === null ? newest : (cut.records ?? recordsUntil(kept, cut.at));
    const count =
      direction === 1 ? recordsAfterStep(kept, shown) : recordsBeforeStep(kept, shown - 1);
    if (count >= newest) return this.backToNow();
    if (count < Math.max(1, this.#firstCount())) return undefined;
    return this.toRecord(count - 1);
  }

  /** Plays or pauses the replay from the past instant. */
  toggleReplay(): void {
    if (this.looking === null) return;
    this.looking = { ...this.looking, replaying: !this.looking.replaying };
    this.#wallMs = null;
    this.#changed();
  }

  replay(excerpt: Excerpt): void {
    this.#wallMs = null;
    this.#pending = null;
    this.#excerpt = excerpt;
    this.#remainder = 0;
    this.#show({ at: excerpt.from, records: null }, true);
  }

  /** The position that the next frame draws, or null for the present. */
  get target(): Cut | null {
    const cut = this.#pending ?? this.looking;
    return cut && { at: cut.at, records: cut.records };
  }

  /** The past instant that the next frame draws, or null for the present. */
  get targetAt(): Micros | null {
    return this.target?.at ?? null;
  }

  /** Set while the narrated replay of the whole run is playing or paused. */
  get story(): StoryExtent | undefined {
    return this.#excerpt?.story;
  }

  /** Whether no past instant is shown or pending. */
  get isLive(): boolean {
    return this.looking === null && this.#pending === null;
  }

  /** Whether the past is playing at the session's speed, as opposed to an excerpt's pace. */
  get playsAtSpeed(): boolean {
    return this.looking?.replaying === true && this.#excerpt === null;
  }

  backToNow(): void {
    this.#excerpt = null;
    this.#pending = null;
    this.#wallMs = null;
    if (this.looking === null) return;
    this.looking = null;
    this.#changed();
  }

  /** Called once per animation frame. */
  frame(wallMs: number): void {
    const { looking } = this;
    if (looking?.replaying === true && this.#pending === null) this.#replay(looking, wallMs);
    const cut = this.#pending;
    if (cut === null) return;
    this.#pending = null;
    this.#show(cut, this.looking?.replaying ?? false);
  }

  #request(cut: Cut): void {
    if (this.#excerpt !== null && this.looking?.replaying === true) this.toggleReplay();
    this.#excerpt = null;
    this.#pending = cut;
    this.#wallMs = null;
    this.#requestFrame();
  }

  #firstCount(): number {
    return this.#past.begins(this.#session.kept())?.records ?? Infinity;
  }

  #replay(looking: PastView, wallMs: number): void {
    const elapsed = Math.min(wallMs - (this.#wallMs ?? wallMs), LONGEST_FRAME_MS);
    this.#wallMs = wallMs;
    const { speed } = this.#session.state();
    const from = looking.at + this.#remainder;
    const due =
      this.#excerpt === null
        ? from + (elapsed * Math.min(speed === 'max' ? FASTEST : speed, FASTEST)) / 1000
        : advanceReplay(this.#excerpt.parts, from, elapsed);
    const at = Math.floor(due);
    this.#remainder = due - at;
    if (this.#excerpt !== null && at >= this.#excerpt.to) return this.#finish(this.#excerpt);
    if (at >= this.#session.shownAt()) return this.backToNow();
    this.#pending = { at, records: null };
  }

  #finish({ to, story, onEnd }: Excerpt): void {
    if (story) this.backToNow();
    else this.to(to);
    onEnd?.();
  }

  #show({ at, records }: Cut, replaying: boolean): void {
    const kept = this.#session.kept();
    // Clamp to the oldest retained record, because records may have been dropped since this position was requested.
    const begins = this.#past.begins(kept);
    if (begins === null) return this.backToNow();
    const asked = Math.max(records ?? recordsUntil(kept, at), begins.records);
    const count = recordsAfterStep(kept, asked - 1);
    const world = this.#past.worldAfter(kept, count, this.looking?.world ?? null);
    this.looking = { at: Math.max(at, begins.at), records: count, world, replaying };
    this.#changed();
  }
}
