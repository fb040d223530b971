// Renders and controls the stage: the wrapper page for a demo, with Loom's iframe, the band for words, a title card
// and a cursor.

import type { Frame, Page } from 'playwright';
import { EXACT_FRAME, type Remote } from '../browser/protocol/remote.ts';
import { BAND_HEIGHT, BAND_HTML, BAND_STYLE, installBand, type WithBand } from './band.ts';
import './page.ts';

/** The size of the picture and the band together. */
export const STAGE_SIZE = { width: 1280, height: 720 };

export interface StageOptions {
  readonly exact: boolean;
  /** What the band below the picture is sized for, or null if there is no band. */
  readonly band: keyof typeof BAND_HEIGHT | null;
  /** Whether the stage fills the window instead of using `STAGE_SIZE`. */
  readonly fills: boolean;
}

export interface PagePoint {
  readonly x: number;
  readonly y: number;
}

const FIXED_SIZE = `body { width: ${STAGE_SIZE.width}px; height: ${STAGE_SIZE.height}px }`;

const stageHtml = ({ exact, band, fills }: StageOptions): string => `<!doctype html>
<meta charset="utf-8">
<style>
  html, body { height: 100%; margin: 0; background: var(--paper); color: var(--ink) }
  body { --band: ${band === null ? 0 : BAND_HEIGHT[band]}px }
  iframe { display: block; width: 100%; height: calc(100% - var(--band)); border: 0 }
  ${BAND_STYLE}
  ${band === null ? 'footer { display: none }' : ''}
  h1 { position: fixed; inset: 0; display: grid; place-items: center; margin: 0; padding: 0 80px; background: var(--paper);
      font: 700 56px/64px 'Inter Variable', system-ui, sans-serif; text-align: center; text-wrap: balance; overflow-wrap: anywhere }
  h1:empty, svg:not([style]) { display: none }
  svg { position: fixed; top: 0; left: 0; width: 1px; height: 1px; overflow: visible; pointer-events: none }
  ${fills ? '' : FIXED_SIZE}
</style>
<iframe name="${exact ? EXACT_FRAME : ''}"></iframe>${BAND_HTML}<h1></h1>
<svg>
  <circle r="28" fill="var(--replication)" opacity="0.45" style="scale: var(--press)" />
  <path d="M0 0v28l7-6 5 11 5-2-5-11h9z" fill="#fff" stroke="#000" stroke-width="2" stroke-linejoin="round" />
</svg>
<script>Object.defineProperty(window, 'lab', { get: () => frames[0].lab })</script>`;

/** Selects interactive elements to hide from viewers, such as notices and undo prompts. */
const HIDDEN_CONTROLS = '.notice-bar, .story-links, .learn-parts, .present-buttons';

/** Selects what says that time is stopped, which an exact demo hides because the script controls time. */
const TIME_STATUS = '.present-foot, .go-on';

/** Selects the sentence below the headline while time runs. */
const MUTED_NARRATION = '[data-brief] .present:not([data-phase]) .present-words p';

/**
 * Selects the text that moves to the band. Some views have no large type, so a demo in large type also takes the ordinary
 * page's text.
 */
const LARGE_WORDS = '.present-words, .schedule-wall .schedule-headline [aria-live]';
const BAND_WORDS = {
  large: `${LARGE_WORDS}, .headline-words, .lesson-words`,
  ordinary: LARGE_WORDS,
};

/** The elements in which each screen shows Loom's own text. */
const NARRATION = [
  '.present-words',
  '.lesson-words',
  '.schedule-headline [aria-live]',
  '.first-visit-head',
  '.headline-words',
  '.bench-headline',
  '.program-status + .job-headline',
].join(', ');

/** Selects Loom's current narration, with a hidden fallback element so that a script never hangs when none is shown. */
export const SENTENCE = `${NARRATION}, #unshown-sentence`;

/** Selects any screen once it is drawn. A `.page` only reports on startup, and a `.present` is empty at first. */
const DRAWN_SCREEN = '.present-words, .bench, .learn, .schedule-main, main:not(.page, .present)';

/** The page has its remote-control API by the time that it draws a screen. */
type WithRemote = Window & { loomRemote: () => Promise<Remote> };

const TOO_SLOW =
  'Loom’s page did not load in time. This machine may be too busy, so try again when it has less to do.';

const isTimeout = (error: unknown): boolean =>
  error instanceof Error && error.name === 'TimeoutError';

/** Loads the stage with Loom in its frame, and returns that frame once it has drawn a screen. */
async function loadLoom(page: Page, address: URL, options: StageOptions): Promise<Frame> {
  // Serve the wrapper page from Loom's origin, so that it can access the iframe.
  const stage = new URL('film', address).href;
  await page.route(stage, (route) =>
    route.fulfill({ contentType: 'text/html; charset=utf-8', body: stageHtml(options) }),
  );
  await page.goto(stage);
  if (options.exact) await page.evaluate(clearSavedState);
  const [loom = page.mainFrame()] = page.mainFrame().childFrames();
  const response = await loom.goto(address.href).catch((error: unknown) => {
    if (isTimeout(error)) throw error;
    return null;
  });
  if (response === null || !response.ok() || (await loom.locator('#root').count()) === 0)
    throw new Error(
      `There is no Loom at ${address.origin}${address.pathname}, or it may not be shown in a frame.`,
    );
  await loom.waitForFunction(() => window.lab?.status().phase.name === 'running');
  await loom.locator(DRAWN_SCREEN).first().waitFor();
  return loom;
}

export class DemoStage {
  readonly page: Page;
  readonly loom: Frame;
  readonly look: StageOptions;

  private constructor(page: Page, loom: Frame, options: StageOptions) {
    this.page = page;
    this.loom = loom;
    this.look = options;
  }

  /** Opens Loom at this URL, and waits until it is running. */
  static async open(page: Page, address: URL, options: StageOptions): Promise<DemoStage> {
    const loom = await loadLoom(page, address, options).catch((error: unknown) => {
      throw isTimeout(error) ? new Error(TOO_SLOW, { cause: error }) : error;
    });
    const hidden = options.exact ? `${HIDDEN_CONTROLS}, ${TIME_STATUS}` : HIDDEN_CONTROLS;
    const moved = options.band === null ? ':not(*)' : BAND_WORDS[options.band];
    // Make Loom's text transparent instead of removing it, so that scripts can still read it.
    await loom.addStyleTag({
      content: `${hidden} { display: none !important } ${MUTED_NARRATION}, ${moved} { opacity: 0 }`,
    });
    await loom.evaluate(keepUnshownSentence, NARRATION);
    await page.evaluate(copyStyles);
    await page.evaluate(installBand, moved);
    return new DemoStage(page, loom, options);
  }

  async remote<Name extends keyof Remote>(
    name: Name,
    ...args: Parameters<Remote[Name]>
  ): Promise<Awaited<ReturnType<Remote[Name]>>> {
    return this.loom.evaluate(
      async (call) => {
        const remote = await (window as unknown as WithRemote).loomRemote();
        return Reflect.apply(remote[call.name], undefined, call.args);
      },
      { name, args },
    );
  }

  async showsCluster(): Promise<boolean> {
    const otherScreen = 'main:not(.present, .learn-picture, .bench-picture, .page)';
    return (await this.loom.locator(otherScreen).count()) === 0;
  }

  /** Shows a caption in the band, or Loom's own text if `words` is empty. */
  async caption(words: string): Promise<void> {
    await this.page.evaluate((text) => (window as WithBand).band?.write(text), words);
  }

  /** Shows a page of the band's text, and returns how many there are. */
  async turnTo(page: number): Promise<number> {
    if (this.look.band === null) return 1;
    return this.page.evaluate((to) => (window as WithBand).band?.turnTo(to) ?? 1, page);
  }

  /** Shows a title card, or removes it if `words` is empty. */
  async title(words: string): Promise<void> {
    await this.page.locator('h1').evaluate(async (card, text) => {
      await document.fonts.load('1em "Inter Variable"', text);
      card.textContent = text;
    }, words);
  }

  /** Hides or shows the sentence below Loom's headline. */
  async setBrief(isBrief: boolean): Promise<void> {
    await this.page.evaluate((is) => {
      frames[0]?.document.documentElement.toggleAttribute('data-brief', is);
      (window as WithBand).band?.setBrief(is);
    }, isBrief);
  }

  /** Returns the headline shown in presentation mode. It is empty during a lesson, which already pauses for the reader. */
  headline(): Promise<string> {
    return this.loom.evaluate(
      () =>
        document.querySelector('.present:not([data-phase]) .present-words h1')?.textContent ?? '',
    );
  }

  /** Moves the cursor, or hides it if `at` is null. As `press` goes from 0 to 1, a circle grows under it to show a click. */
  async cursor(at: PagePoint | null, press = 0): Promise<void> {
    const style = at && `translate: ${at.x}px ${at.y}px; --press: ${press}`;
    await this.page.locator('svg').evaluate((cursor, text) => {
      if (text === null) cursor.removeAttribute('style');
      else cursor.setAttribute('style', text);
    }, style);
  }

  /** Hides or shows the page by changing its opacity, so that it can still be clicked while hidden. */
  async hide(isHidden: boolean): Promise<void> {
    await this.page.evaluate(
      (opacity) => void (document.body.style.opacity = opacity),
      isHidden ? '0' : '',
    );
  }
}

/** Runs in the page. Clears saved state, which could make the demo start with an empty cluster or at a different speed. */
function clearSavedState(): void {
  localStorage.removeItem('loom.tools');
  sessionStorage.clear();
}

/** Runs in Loom's frame. Whenever no narration is visible, mirrors the headline into a hidden element for scripts to read. */
function keepUnshownSentence(shown: string): void {
  const hidden = document.createElement('p');
  hidden.id = 'unshown-sentence';
  hidden.hidden = true;
  const update = (): void => {
    if (document.querySelector(shown) !== null) return hidden.remove();
    const words = document.querySelector('[data-headline]')?.getAttribute('data-headline') ?? '';
    if (hidden.textContent !== words) hidden.textContent = words;
    if (!hidden.isConnected) document.body.append(hidden);
  };
  const changes = { childList: true, subtree: true, attributeFilter: ['data-headline'] };
  new MutationObserver(update).observe(document.body, changes);
  update();
}

/** Runs in the wrapper page, and copies Loom's fonts and colors into it. */
async function copyStyles(): Promise<void> {
  const inner = frames[0]?.document ?? document;
  document.documentElement.dataset['theme'] = inner.documentElement.dataset['theme'];
  // Copy the inline `@font-face` rules too, because the text font is declared in Loom's HTML rather than a stylesheet.
  for (const style of inner.head.querySelectorAll('style'))
    for (const rule of style.sheet?.cssRules ?? [])
      if (rule.cssText.startsWith('@font-face')) document.styleSheets[0]?.insertRule(rule.cssText);
  const loads = [...inner.querySelectorAll('link[rel=stylesheet]')].map((link) => {
    const copy = document.head.appendChild(document.importNode(link));
    return new Promise((resolve) => {
      for (const type of ['load', 'error']) copy.addEventListener(type, resolve);
    });
  });
  await Promise.all(loads);
}
