// Animates the mouse cursor in a recorded demo video: it glides to an element, and then clicks or drags it.

import type { Locator } from 'playwright';
import type { PagePoint, DemoStage } from './stage.ts';
import type { Take } from './take.ts';

const GLIDE_FRAMES = 18;
const PRESS_FRAMES = 8;
const DRAG_FRAMES = 30;
const FIND_MS = 10_000;

export class DemoCursor {
  readonly #take: Take;
  #at: PagePoint | null = null;

  constructor(take: Take) {
    this.#take = take;
  }

  /** `onArrival` runs once the cursor has reached the target, just before the click. */
  async click(
    stage: DemoStage,
    target: Locator | string,
    pace: number,
    onArrival?: () => Promise<void>,
  ): Promise<void> {
    await stage.remote('settle');
    const locator = typeof target === 'string' ? await find(stage, target) : target;
    if (stage.look.exact && (await locator.isDisabled()))
      throw new Error(`“${await locator.innerText()}” is disabled. Play on with see() first.`);
    await locator.scrollIntoViewIfNeeded();
    await this.#approach(stage, locator, pace);
    await onArrival?.();
    await locator.click();
    await stage.cursor(null);
    // Move the pointer away, so that it does not open a tooltip.
    await stage.page.mouse.move(0, 0);
    // Wait for the click to take effect before time advances, because a button may lazy-load its code first.
    await stage.remote('settle');
  }

  /** Drags a handle up or down to the current height of `target`. Both are inside `within`, which may scroll. */
  async drag(
    stage: DemoStage,
    { grip: handle, target, within }: Readonly<Record<'grip' | 'target' | 'within', Locator>>,
    pace: number,
  ): Promise<void> {
    const { mouse } = stage.page;
    const top = async (): Promise<number> => (await within.boundingBox())?.y ?? 0;
    await handle.scrollIntoViewIfNeeded();
    await this.#approach(stage, handle, pace);
    const { x, y } = await centerOf(handle);
    const from = y - (await top());
    const distance = (await centerOf(target)).y - y;
    await mouse.move(x, y);
    await mouse.down();
    for (const progress of progressOf(DRAG_FRAMES / pace)) {
      this.#at = { x, y: (await top()) + from + distance * ease(progress) };
      await mouse.move(x, this.#at.y);
      await stage.cursor(this.#at, 0.6);
      await stage.remote('settle');
      await this.#take.frame(stage);
    }
    await mouse.up();
    await stage.cursor(null);
    await mouse.move(0, 0);
  }

  async #approach(stage: DemoStage, locator: Locator, pace: number): Promise<void> {
    const from = this.#at ?? (await centerOf(stage.page.locator('iframe')));
    for (const progress of progressOf(GLIDE_FRAMES / pace)) {
      // Measure the target on every frame, because it may be moving.
      const to = await centerOf(locator);
      const eased = ease(progress);
      this.#at = { x: from.x + (to.x - from.x) * eased, y: from.y + (to.y - from.y) * eased };
      await stage.cursor(this.#at);
      await this.#take.frame(stage);
    }
    for (const progress of progressOf(PRESS_FRAMES / pace)) {
      await stage.cursor(this.#at, progress);
      await this.#take.frame(stage);
    }
  }
}

const ease = (progress: number): number => progress * progress * (3 - 2 * progress);

/** Returns the progress fraction for each frame of an animation, ending at 1. */
function progressOf(frames: number): number[] {
  const length = Math.ceil(frames);
  return Array.from({ length }, (_, i) => (i + 1) / length);
}

async function centerOf(locator: Locator): Promise<PagePoint> {
  const box = await locator.boundingBox();
  if (box === null) throw new Error('What the demo should click has left the screen.');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

async function locate(stage: DemoStage, name: string): Promise<Locator> {
  const { loom } = stage;
  const selector = await stage.remote('selector', name);
  const named = (exact: boolean): Locator =>
    (['button', 'tab', 'menuitem', 'link'] as const)
      .map((role) => loom.getByRole(role, { name, exact }))
      .reduce((all, one) => all.or(one));
  return selector === null ? named((await named(true).count()) > 0) : loom.locator(selector);
}

/** Checks whether `name` refers to a button that is hidden in presentation mode. */
export async function isHiddenButton(stage: DemoStage, name: string): Promise<boolean> {
  await stage.remote('settle');
  if ((await stage.loom.locator('.present, .schedule-wall').count()) === 0) return false;
  if ((await stage.remote('selector', name)) !== null) return false;
  return (await (await locate(stage, name)).count()) === 0;
}

async function find(stage: DemoStage, name: string): Promise<Locator> {
  const found = (await locate(stage, name)).first();
  await found.waitFor({ timeout: FIND_MS }).catch(() => {
    throw new Error(
      `There is no “${name}” to click. Give a button's name as the page shows it, or a thing such as store:s1.`,
    );
  });
  return found;
}
