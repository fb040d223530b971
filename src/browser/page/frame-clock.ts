// The page's clock. It turns animation frames into requests to advance virtual time, one at a time. If the engine is
// busy, the missed time is added to the next request. Time does not move while the page is hidden, and does not jump when
// it becomes visible again.

import type { Micros } from '../../tikv/ids.ts';
import {
  addFrameSteps,
  behindOf,
  NO_LAG,
  noteLag,
  paceFrame,
  STOPPED_PACE,
  type Lag,
  type FrameStep,
} from '../protocol/pace.ts';
import type { Speed } from '../protocol/session-types.ts';

const NOTHING: FrameStep = { by: 0, idleBy: 0 };

export interface ClockSettings {
  readonly speed: Speed;
  readonly autoPace: boolean;
}

export class FrameClock {
  /** Asks the engine to advance virtual time by one step, or as far as it can with `max`. */
  readonly #pump: (step: FrameStep | 'max') => Promise<void>;
  #pace = STOPPED_PACE;
  /** Virtual time that animation frames asked for while the engine was busy. */
  #due = NOTHING;
  #lag: Lag = NO_LAG;
  /** The virtual time that the previous frame requested. Frames vary in length, so progress is compared with this amount. */
  #requested: Micros = 0;
  /** The engine's virtual time at the previous frame. */
  #reached: Micros = 0;
  #pumping: Promise<void> | null = null;

  constructor(pump: (step: FrameStep | 'max') => Promise<void>) {
    this.#pump = pump;
  }

  /** The factor by which time runs slower than requested. */
  get behind(): number {
    return behindOf(this.#lag);
  }

  /** Resolves once no request to advance time is in flight. */
  async settled(): Promise<void> {
    await this.#pumping;
  }

  /** Stops the clock and discards any backlog of virtual time. */
  stop(): void {
    this.#pace = STOPPED_PACE;
    this.#due = NOTHING;
    this.#lag = NO_LAG;
  }

  /** Handles an animation frame at `wallMs`. `reached` is the engine's current virtual time. */
  frame(wallMs: number, reached: Micros, { speed, autoPace }: ClockSettings, napMs = 0): void {
    if (speed === 'max') {
      this.stop();
      this.#send('max');
      return;
    }
    const wasStopped = this.#pace.wallMs === null;
    const { state, stretch } = paceFrame(this.#pace, wallMs, { speed, autoPace, napMs });
    this.#pace = state;
    if (!wasStopped)
      this.#lag = noteLag(this.#lag, this.#requested, Math.max(0, reached - this.#reached));
    this.#requested = stretch.by;
    this.#reached = reached;
    this.#due = addFrameSteps(this.#due, stretch, { speed, autoPace, napMs });
    if (this.#pumping !== null || this.#due.by === 0) return;
    const due = this.#due;
    this.#due = NOTHING;
    this.#send(due);
  }

  #send(step: FrameStep | 'max'): void {
    if (this.#pumping !== null) return;
    this.#pumping = this.#pump(step).finally(() => {
      this.#pumping = null;
    });
  }
}
