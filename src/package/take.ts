// Controls the timing of frames and pauses in one take (recording) of a demo. This base class waits in real time, for
// tests, and the video recorders of `loom film` extend it.

import { FRAMES_PER_SECOND } from '../browser/protocol/remote.ts';
import type { DemoStage } from './stage.ts';

export const FRAME_MS = 1000 / FRAMES_PER_SECOND;
/** Every animation and transition in the page finishes within this time. */
export const MOTION_MS = 800;

export class Take {
  #startedAt: number | null = null;
  #lastFrameAt = 0;

  /** Returns the milliseconds since the demo's first `open`. */
  now(): number {
    return Date.now() - (this.#startedAt ?? Date.now());
  }

  /** Starts the clock if it is not running yet. Called after each `open`. */
  async begin(_stage: DemoStage): Promise<void> {
    this.#startedAt ??= Date.now();
  }

  /** Shows the current picture for one frame. */
  async frame({ page }: DemoStage): Promise<void> {
    await page.waitForTimeout(Math.max(0, this.#lastFrameAt + FRAME_MS - Date.now()));
    this.#lastFrameAt = Date.now();
  }

  /** Shows one frame of played virtual time. */
  play(stage: DemoStage): Promise<void> {
    return this.frame(stage);
  }

  async hold({ page }: DemoStage, ms: number): Promise<void> {
    await page.waitForTimeout(ms);
  }

  async finishMotion({ page }: DemoStage): Promise<void> {
    await page.waitForTimeout(MOTION_MS);
  }

  /** Runs work that viewers should not see. Video recorders override this to cut it out. */
  async skip(work: () => Promise<void>): Promise<void> {
    await work();
  }
}
