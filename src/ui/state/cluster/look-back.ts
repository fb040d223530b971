// Looking back: which past instant the page draws. The cluster goes on, or stands, as it was; nothing that is done here
// is a command. The world of a past instant is folded once a frame at most, however fast you drag.

import { countWhile } from '../../../base/sorted.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { Past, recordsUntil } from '../../../projections/fold/past.ts';
import type { Line } from '../../../projections/topics/wording/line.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Cut } from '../../../sim/replay.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { advanceReplay, type ReplayPart } from './replay-pace.ts';

/** What is drawn while you view the past. */
export interface Looking {
  readonly at: Micros;
  /** How many records of the journal led there. */
  readonly records: number;
  readonly world: World;
  /** It runs on by itself, up to now. */
  readonly replaying: boolean;
}

/** The newest of these lines, oldest first; in the past, those that had been told by then. */
export function newestLines(
  lines: readonly Line[],
  looking: Pick<Looking, 'records'> | null,
  most: number,
): readonly Line[] {
  const told = looking === null ? lines.length : countWhile(lines, ({ n }) => n < looking.records);
  return lines.slice(Math.max(0, told - most), told);
}

/** A story is `shortened` if its first action is older than the records that the page keeps. */
export type Story = 'whole' | 'shortened';

/** A stretch of the past that plays at a pace of its own, and stops at its end. */
interface Excerpt {
  readonly from: Micros;
  readonly to: Micros;
  readonly parts: readonly ReplayPart[];
  /** The replay of a run's story ends in the present, even if the cluster has run on meanwhile. */
  readonly story?: Story;
  /** Called if the excerpt plays to its end. */
  readonly onEnd?: (() => void) | undefined;
}

/** A replay goes no faster than this, whatever the cluster does: it is for watching. */
const FASTEST: Micros = 2_000_000;
const LONGEST_FRAME_MS = 100;

export class LookBack {
  looking: Looking | null = null;
  readonly #session: Session;
  readonly #changed: () => void;
  readonly #listeners = new Set<() => void>();
  readonly #past = new Past();
  #wanted: Cut | null = null;
  #wallMs: number | null = null;
  /** Virtual time that was due, less than a microsecond. */
  #rest = 0;
  #excerpt: Excerpt | null = null;

  constructor(session: Session, changed: () => void) {
    this.#session = session;
    this.#changed = () => {
      changed();
      this.#askForFrame();
    };
  }

  /** Calls `listener` whenever there is work for a frame, until the returned function is called. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #askForFrame(): void {
    for (const listener of this.#listeners) listener();
  }

  /** Another history begins: with its first record, or with this world. */
  reset(begin: World | null): void {
    this.#past.reset(begin);
    this.backToNow();
  }

  /** Another history of the same cluster goes on from this world. */
  rewind(begin: World): void {
    this.#past.rewind(begin, this.#session.kept());
    this.backToNow();
  }

  /** The newest world has been folded on. */
  note(world: World): void {
    this.#past.note(world);
  }

  /** The journal is kept only from this record on. */
  forgetBefore(first: number): void {
    this.#past.forgetBefore(first);
  }

  /** The earliest instant that can be drawn; 0: the beginning. */
  begins(): Micros {
    return this.#past.begins(this.#session.kept())?.at ?? this.#session.shownAt();
  }

  /** The earliest world from which the kept records lead on. It is the caller's own. */
  earliestWorld(): World | null {
    const begins = this.#past.begins(this.#session.kept());
    return begins && this.worldAfter(begins.records);
  }

  /** The world after this many records. It is null if they are no longer kept. */
  worldAfter(records: number): World | null {
    return records < this.#firstCount()
      ? null
      : this.#past.worldAfter(this.#session.kept(), records);
  }

  /** To an instant, as it was once everything at it had happened. At or after now is now. */
  to(at: Micros): void {
    if (at >= this.#session.shownAt()) return this.backToNow();
    this.#want({ at: Math.max(Math.round(at), this.begins()), records: null });
  }

  /** To the moment right after a record, by its number in the journal. */
  toRecord(n: number): void {
    const kept = this.#session.kept();
    const record = kept[n - (kept[0]?.n ?? 0)];
    if (record === undefined || n + 1 < this.#firstCount()) return this.to(this.begins());
    return this.#want({ at: record.at, records: n + 1 });
  }

  /** By so much time, backward below 0. */
  by(micros: Micros): void {
    this.to((this.targetAt ?? this.#session.shownAt()) + micros);
  }

  /** One record back or forward. */
  step(by: 1 | -1): void {
    const kept = this.#session.kept();
    const newest = (kept.at(-1)?.n ?? -1) + 1;
    const place = this.#wanted ?? this.looking;
    const shown = place === null ? newest : (place.records ?? recordsUntil(kept, place.at));
    const count = shown + by;
    if (count >= newest) return this.backToNow();
    if (count < Math.max(1, this.#firstCount())) return undefined;
    return this.toRecord(count - 1);
  }

  /** Runs on from the past instant, or holds it. */
  toggleReplay(): void {
    if (this.looking === null) return;
    this.looking = { ...this.looking, replaying: !this.looking.replaying };
    this.#wallMs = null;
    this.#changed();
  }

  replay(excerpt: Excerpt): void {
    this.#wallMs = null;
    this.#wanted = null;
    this.#excerpt = excerpt;
    this.#rest = 0;
    this.#show({ at: excerpt.from, records: null }, true);
  }

  /** The past instant that the next frame draws, or null for the present. */
  get targetAt(): Micros | null {
    return (this.#wanted ?? this.looking)?.at ?? null;
  }

  /** Set while a replay of the run's story is playing or paused. */
  get story(): Story | undefined {
    return this.#excerpt?.story;
  }

  /** No past instant is drawn, or about to be. */
  get isLive(): boolean {
    return this.looking === null && this.#wanted === null;
  }

  /** The past plays at the session's speed, and not at an excerpt's own. */
  get playsAtSpeed(): boolean {
    return this.looking?.replaying === true && this.#excerpt === null;
  }

  backToNow(): void {
    this.#excerpt = null;
    this.#wanted = null;
    this.#wallMs = null;
    if (this.looking === null) return;
    this.looking = null;
    this.#changed();
  }

  /** Once an animation frame. */
  frame(wallMs: number): void {
    const { looking } = this;
    if (looking?.replaying === true && this.#wanted === null) this.#replay(looking, wallMs);
    const place = this.#wanted;
    if (place === null) return;
    this.#wanted = null;
    this.#show(place, this.looking?.replaying ?? false);
  }

  #want(place: Cut): void {
    if (this.#excerpt !== null && this.looking?.replaying === true) this.toggleReplay();
    this.#excerpt = null;
    this.#wanted = place;
    this.#wallMs = null;
    this.#askForFrame();
  }

  #firstCount(): number {
    return this.#past.begins(this.#session.kept())?.records ?? Infinity;
  }

  #replay(looking: Looking, wallMs: number): void {
    const elapsed = Math.min(wallMs - (this.#wallMs ?? wallMs), LONGEST_FRAME_MS);
    this.#wallMs = wallMs;
    const { speed } = this.#session.state();
    const from = looking.at + this.#rest;
    const due =
      this.#excerpt === null
        ? from + (elapsed * Math.min(speed === 'max' ? FASTEST : speed, FASTEST)) / 1000
        : advanceReplay(this.#excerpt.parts, from, elapsed);
    const at = Math.floor(due);
    this.#rest = due - at;
    if (this.#excerpt !== null && at >= this.#excerpt.to) return this.#finish(this.#excerpt);
    if (at >= this.#session.shownAt()) return this.backToNow();
    this.#wanted = { at, records: null };
  }

  #finish({ to, story, onEnd }: Excerpt): void {
    if (story) this.backToNow();
    else this.to(to);
    onEnd?.();
  }

  #show({ at, records }: Cut, replaying: boolean): void {
    const kept = this.#session.kept();
    // Old records may be gone since the request.
    const begins = this.#past.begins(kept);
    if (begins === null) return this.backToNow();
    const count = Math.max(records ?? recordsUntil(kept, at), begins.records);
    const world = this.#past.worldAfter(kept, count, this.looking?.world ?? null);
    this.looking = { at: Math.max(at, begins.at), records: count, world, replaying };
    this.#changed();
  }
}
