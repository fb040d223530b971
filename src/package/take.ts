// How a demo spends its viewers' time. In a test, that is real time. The cameras of `loom film` extend this.

import { FRAMES_PER_SECOND } from '../browser/protocol/remote.ts';
import type { Stage } from './stage.ts';

export const FRAME_MS = 1000 / FRAMES_PER_SECOND;
/** Every glide and transition in the page is over after this long. */
export const MOTION_MS = 800;

export class Take {
  #began: number | null = null;
  #framedAt = 0;

  /** In milliseconds since the first `open`. */
  now(): number {
    return Date.now() - (this.#began ?? Date.now());
  }

  /** This is called after each `open`. */
  async begin(_stage: Stage): Promise<void> {
    this.#began ??= Date.now();
  }

  /** Shows the present picture for one frame. */
  async frame({ page }: Stage): Promise<void> {
    await page.waitForTimeout(Math.max(0, this.#framedAt + FRAME_MS - Date.now()));
    this.#framedAt = Date.now();
  }

  async hold({ page }: Stage, ms: number): Promise<void> {
    await page.waitForTimeout(ms);
  }

  /** Lets whatever is gliding arrive. */
  async finishMotion({ page }: Stage): Promise<void> {
    await page.waitForTimeout(MOTION_MS);
  }

  /** Viewers do not see this work. A film leaves it out. */
  async skip(work: () => Promise<void>): Promise<void> {
    await work();
  }
}
