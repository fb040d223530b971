// The demo kit: a script drives Loom's page, and waits until viewers have seen each thing. Films and the fixture share it.

import type { Frame, Locator, Page } from 'playwright';
import type { Remote, ScenePlace } from '../browser/protocol/remote.ts';
import type { RunAnswer } from '../lab/verbs/answers.ts';
import { DEMO_VIEWS, isLarge, type DemoView } from '../projections/views/names.ts';
import './page.ts';

const WIDTH = 1280;
const PICTURE = 720;
/** Captions have a band below the picture, so they cover nothing. */
const BAND = 88;
export const PICTURE_SIZE = { width: WIDTH, height: PICTURE };
export const STAGE_SIZE = { width: WIDTH, height: PICTURE + BAND };

const STAGE = `<!doctype html><meta charset="utf-8"><style>
  html, body { height: 100%; margin: 0; background: #fbfaf7; color: #1b1f24 }
  iframe { display: block; width: ${WIDTH}px; height: ${PICTURE}px; border: 0 }
  p { display: grid; align-items: center; height: ${BAND}px; margin: 0; padding: 0 48px; background: #1b1f24; color: #fbfaf7;
      font: 500 26px/32px 'Inter Variable', system-ui, sans-serif; text-wrap: balance }
  h1 { position: fixed; inset: 0; display: none; place-items: center; margin: 0; background: #fbfaf7;
      font: 700 56px/64px 'Inter Variable', system-ui, sans-serif; text-align: center }
</style><iframe></iframe><p></p><h1></h1>
<script>Object.defineProperty(window, 'lab', { get: () => frames[0].lab })</script>`;

/** Notices and offers to undo are for the person who acts, not for viewers. */
const QUIET =
  '.status-row, .status-line > *, .learn-parts, .present-buttons { display: none !important }';

const POLL_MS = 60;
/** How long a scene's question stays before the answer is played. */
const QUESTION_SECONDS = 3;

/** Releases before the package have no remote. */
type WithRemote = Window & { loomRemote?: () => Promise<Remote> };

export class Demo {
  /** The outer page: the picture, and the band with the caption. */
  readonly page: Page;
  /** Loom's own frame. */
  loom: Frame;
  /** `at` is in milliseconds since the first `open`. */
  readonly chapters: { at: number; title: string }[] = [];
  readonly captions: { at: number; words: string }[] = [];
  readonly #address: string;
  readonly #pace: number;
  #began: number | null = null;

  constructor(page: Page, address: string, pace: number) {
    this.page = page;
    this.loom = page.mainFrame();
    this.#address = address;
    this.#pace = pace;
  }

  /** Opens Loom in large type with this query, such as `?seed=7&stores=5` or `?scene=elect`, and waits until it runs. */
  async open(query = ''): Promise<void> {
    const [, search = '', hash = ''] = /^([^#]*)(.*)$/s.exec(query) ?? [];
    const given = new URLSearchParams(search);
    const address = new URL(hash, this.#address);
    // A demo finds things by their words, so the machine's language must not decide.
    const lang = address.searchParams.get('lang') ?? 'en';
    const all = { storage: 'memory', present: '1', lang, ...Object.fromEntries(given) };
    for (const [name, value] of Object.entries(all)) address.searchParams.set(name, value);
    await this.#load(address);
    // The bank is set up after the first picture, and the last client's read ends that.
    if (given.has('bank'))
      await this.see("ops().some(o => o.client == 'c2' && o.ended) && quiet()");
    if (await this.loom.evaluate(() => 'loomRemote' in window)) {
      if (given.has('scene')) await this.#openScene();
      else if (all.present !== '0') await this.view('auto');
    }
    this.#began ??= Date.now();
  }

  /** Runs a console line, such as `kill s1`. Throws if Loom refuses it. */
  async run(line: string): Promise<Extract<RunAnswer, { ok: true }>> {
    const answer = await this.#opened().evaluate((text) => window.lab.run(text), line);
    if (!answer.ok) throw new Error(`${line}: ${answer.reason}`);
    return answer;
  }

  /** Waits while the page plays until the condition is true, for at most so many real seconds. `lab.until` would jump there. */
  async see(condition: string, { seconds = 60 }: { seconds?: number } = {}): Promise<void> {
    const end = Date.now() + seconds * 1000;
    for (;;) {
      const answer = await this.#opened().evaluate(
        (text) => window.lab.until(text, { within: 0 }),
        condition,
      );
      if (answer.met) return;
      if (answer.kind !== 'timed-out') throw new Error(`${condition}: ${answer.why}`);
      if (Date.now() > end) throw new Error(`${condition} was not seen within ${seconds} s.`);
      await this.page.waitForTimeout(POLL_MS);
    }
  }

  /** Chooses what the picture shows. `keys` and `bank` take one to four keys. */
  async view(view: DemoView, ...keys: string[]): Promise<void> {
    if (!DEMO_VIEWS.includes(view))
      throw new Error(`Unknown view \`${view}\`. Use one of: ${DEMO_VIEWS.join(', ')}.`);
    const problem = await this.#remote('view', view, keys);
    if (problem !== null) throw new Error(problem);
    await this.loom.locator(isLarge(view) ? '.present-words' : '.bench').waitFor();
    await this.loom.locator('[data-loading]').first().waitFor({ state: 'detached' });
  }

  /** Shows a sentence below the picture, and waits for as long as it takes to read. */
  async say(words: string): Promise<void> {
    this.captions.push({ at: this.#now(), words });
    await this.#write('p', words);
    await this.rest(Math.max(2.5, words.split(' ').length / 2.5));
  }

  /** Shows a title over the whole picture. In a film it starts a chapter. */
  async chapter(title: string): Promise<void> {
    this.chapters.push({ at: this.#now(), title });
    await this.#write('p', '');
    await this.#write('h1', title);
    await this.rest(1.8);
    await this.#write('h1', '');
  }

  /** Lets the page play on. The pace shortens this. */
  async rest(seconds: number): Promise<void> {
    await this.page.waitForTimeout((seconds * 1000) / this.#pace);
  }

  /** Plays the scene's next step. A question is shown, and then answered with "I don't know". */
  async next(): Promise<void> {
    let place = await this.#standing();
    const { done, steps } = place;
    if (done === steps) throw new Error('The scene is at its last step.');
    while (place.done <= done) {
      if (place.asking) await this.rest(QUESTION_SECONDS);
      await this.#remote('onward');
      place = await this.#standing();
    }
  }

  /** Plays all remaining steps of the scene. */
  async toTheEnd(): Promise<void> {
    const { done, steps } = await this.#standing();
    for (let step = done; step < steps; step++) await this.next();
  }

  /** What Loom itself says about the picture: the scene's sentence, or the headline in large type. */
  get sentence(): Locator {
    return this.page.frameLocator('iframe').locator('.present-words, .lesson-words');
  }

  /** The journal's fingerprint. */
  async hash(): Promise<string> {
    return this.#opened().evaluate(() => window.lab.hash());
  }

  async #load(address: URL): Promise<void> {
    // The stage has Loom's origin, so that it can reach into the frame.
    const stage = new URL('film', this.#address).href;
    await this.page.route(stage, (route) =>
      route.fulfill({ contentType: 'text/html; charset=utf-8', body: STAGE }),
    );
    await this.page.goto(stage);
    const [frame = this.loom] = this.page.mainFrame().childFrames();
    const response = await frame.goto(address.href).catch(() => null);
    if (response === null || !response.ok() || (await frame.locator('#root').count()) === 0)
      throw new Error(`There is no Loom at ${this.#address}, or it may not be shown in a frame.`);
    this.loom = frame;
    await frame.waitForFunction(() => window.lab?.status().phase.name === 'running');
    await frame.locator('.present-words, .bench, .learn').first().waitFor();
    await frame.addStyleTag({ content: QUIET });
    // The captions use Loom's fonts.
    await this.page.evaluate(() => {
      for (const link of frames[0]?.document.querySelectorAll('link[rel=stylesheet]') ?? [])
        document.head.append(document.importNode(link, true));
    });
  }

  async #openScene(): Promise<void> {
    await this.#standing();
    if (this.#pace !== Infinity) return;
    await this.loom.evaluate(async () => {
      await window.lab.play('max');
      await window.lab.stop();
    });
  }

  /** Waits until the scene is between two steps. */
  async #standing(): Promise<ScenePlace> {
    for (;;) {
      const place = await this.#remote('scene');
      if (place === null)
        throw new Error("No scene is open. Open one that exists, such as open('?scene=elect').");
      if (place.failure !== null) throw new Error(place.failure);
      if (!place.busy) return place;
      await this.page.waitForTimeout(POLL_MS);
    }
  }

  async #remote<Name extends keyof Remote>(
    name: Name,
    ...args: Parameters<Remote[Name]>
  ): Promise<ReturnType<Remote[Name]>> {
    return this.#opened().evaluate(
      async (call) => {
        const remote = await (window as WithRemote).loomRemote?.();
        if (remote === undefined) throw new Error('This Loom is too old for views and scenes.');
        return Reflect.apply(remote[call.name], remote, call.args);
      },
      { name, args: args as unknown[] },
    );
  }

  #opened(): Frame {
    if (this.loom === this.page.mainFrame())
      throw new Error("Loom is not open yet. Begin with: await demo.open('?seed=7')");
    return this.loom;
  }

  #now(): number {
    return Date.now() - (this.#began ?? Date.now());
  }

  async #write(tag: 'p' | 'h1', words: string): Promise<void> {
    this.#opened();
    await this.page.locator(tag).evaluate((element, text) => {
      element.textContent = text;
      if (element instanceof HTMLHeadingElement) element.style.display = text ? 'grid' : 'none';
    }, words);
  }
}
