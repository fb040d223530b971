// Captures the frames of a `loom film` video. An exact demo (one whose script controls time) is captured frame by frame.
// Other demos are captured whenever the browser paints.

import type { CDPSession } from 'playwright';
import type { DemoStage } from '../package/stage.ts';
import { FRAME_MS, MOTION_MS, Take } from '../package/take.ts';
import { ExitError } from './exit-error.ts';
import type { CapturedPicture, FilmSize } from './film-files.ts';
import type { FilmTimes } from './film-length.ts';
import type { TerminalProgress } from './progress.ts';

const QUALITY = 90;

/** Turns pauses into whole frames. It carries each remainder over, so that rounding does not add up over a film. */
class HeldFrames {
  ms = 0;

  add(ms: number): number {
    const before = Math.round(this.ms / FRAME_MS);
    this.ms += ms;
    return Math.round(this.ms / FRAME_MS) - before;
  }
}

/** Measures a film's length by counting frames, without capturing them. Used by `--dry-run` and `--length`. */
export class Stopwatch extends Take {
  readonly #held = new HeldFrames();
  #frames = 0;
  #played = 0;
  #fixed = 0;

  get times(): FilmTimes {
    return { held: this.#held.ms, played: this.#played * FRAME_MS, fixed: this.#fixed * FRAME_MS };
  }

  override now(): number {
    return Math.round(this.#frames * FRAME_MS);
  }

  override async begin({ look }: DemoStage): Promise<void> {
    if (!look.exact) throw new Error('--dry-run and --length need open(query, { exact: true }).');
  }

  override async frame(): Promise<void> {
    this.#frames++;
    this.#fixed++;
  }

  override async play(): Promise<void> {
    this.#frames++;
    this.#played++;
  }

  override async hold(_stage: DemoStage, ms: number): Promise<void> {
    this.#frames += this.#held.add(ms);
  }
}

export class Camera extends Take {
  readonly pictures: CapturedPicture[] = [];
  readonly #held = new HeldFrames();
  readonly #size: FilmSize;
  readonly #progress: TerminalProgress;
  #stage: DemoStage | null = null;
  /** The DevTools session, set only when capturing frame by frame. */
  #devtools: CDPSession | null = null;
  #isSkipping = false;
  #skippedMs = 0;

  constructor(size: FilmSize, progress: TerminalProgress) {
    super();
    this.#size = size;
    this.#progress = progress;
  }

  override now(): number {
    if (this.#devtools === null) return super.now() - this.#skippedMs;
    return Math.round(this.pictures.length * FRAME_MS);
  }

  override async begin(stage: DemoStage): Promise<void> {
    const { page, look } = stage;
    const before = this.#stage;
    if (before !== null && before.look.exact !== look.exact)
      throw new Error('Give { exact: true } to every open of a film, or to none.');
    this.#stage = stage;
    await super.begin(stage);
    if (look.exact) {
      this.#devtools ??= await page.context().newCDPSession(page);
      await this.#devtools.send('Animation.setPlaybackRate', { playbackRate: 0 });
      await this.finishMotion(stage);
    } else if (before === null) {
      const onFrame = ({ data }: { data: Buffer }): void => this.#addFrame(data);
      await page.screencast.start({ size: this.#size, quality: QUALITY, onFrame });
    }
  }

  override async frame(stage: DemoStage): Promise<void> {
    if (this.#devtools === null) return super.frame(stage);
    await stage.remote('drawFrame', FRAME_MS);
    // Capture through DevTools, because Playwright's screenshot has too much overhead for a thousand frames.
    const viewport = stage.page.viewportSize() ?? this.#size;
    const { data } = await this.#devtools.send('Page.captureScreenshot', {
      format: 'jpeg',
      quality: QUALITY,
      clip: { x: 0, y: 0, ...viewport, scale: this.#size.width / viewport.width },
    });
    return this.#addFrame(Buffer.from(data, 'base64'));
  }

  override async hold(stage: DemoStage, ms: number): Promise<void> {
    if (!stage.look.exact) {
      // Take a screenshot now, because the screencast may have dropped the last frame and a static page sends no more.
      await this.#shoot(stage);
      return super.hold(stage, ms);
    }
    const frames = this.#held.add(ms);
    for (let frame = 0; frame < frames; frame++) {
      // After three identical frames the page is static, so repeat the last frame instead of capturing it again.
      const [first, ...others] = frame < 3 ? [] : this.pictures.slice(-3);
      if (first && others.every(({ data }) => data === first.data)) this.#addFrame(first.data);
      else await this.frame(stage);
    }
    return undefined;
  }

  /** Runs all animations to their end. This takes two frames, because the first only sets their start time. */
  override async finishMotion(stage: DemoStage): Promise<void> {
    await stage.remote('drawFrame', MOTION_MS);
    await stage.remote('drawFrame', MOTION_MS);
  }

  override async skip(work: () => Promise<void>): Promise<void> {
    const began = super.now();
    this.#isSkipping = true;
    try {
      await work();
      if (this.#stage?.look.exact) await this.finishMotion(this.#stage);
    } finally {
      this.#isSkipping = false;
      this.#skippedMs += super.now() - began;
    }
  }

  /** Captures the final frame, and returns the page that was filmed. */
  async end(): Promise<DemoStage> {
    const stage = this.#stage;
    if (stage === null)
      throw new ExitError(1, "The film is empty. Begin it with: await demo.open('?seed=7')");
    if (stage.look.exact) await this.frame(stage);
    else {
      await this.#shoot(stage);
      await stage.page.screencast.stop();
    }
    return stage;
  }

  async #shoot({ page }: DemoStage): Promise<void> {
    this.#addFrame(await page.screenshot({ type: 'jpeg', quality: QUALITY }));
  }

  /** Appends a frame. Identical consecutive frames share one buffer to save memory. */
  #addFrame(data: Buffer): void {
    if (this.#isSkipping) return;
    const last = this.pictures.at(-1)?.data;
    this.pictures.push({ data: last?.equals(data) ? last : data, at: this.now() });
    this.#progress.show(() => `Filmed ${(this.now() / 1000).toFixed(1)} s so far.`);
  }
}
