// The API for scripted demos, shared by `loom film` (which records videos) and the Playwright fixture. It drives Loom's
// page and pauses so that viewers can follow. In an exact demo, virtual time advances only when the script says so,
// which makes it reproducible.

import type { Frame, Locator, Page } from 'playwright';
import type { RemoteSceneStatus } from '../browser/protocol/remote.ts';
import type { RunAnswer, UntilAnswer } from '../lab/verbs/answers.ts';
import { DEMO_VIEWS, isLarge, type DemoView } from '../projections/pictures/views/names.ts';
import type { Mode } from '../sim/mark.ts';
import { type AddressOptions, demoUrlOf, serveCustomLesson } from './demo-address.ts';
import { DemoCursor, isHiddenButton } from './cursor.ts';
import './page.ts';
import { SENTENCE, DemoStage } from './stage.ts';
import { Take } from './take.ts';

const POLL_MS = 60;
/** How long a lesson's question is shown before its answer. Exact (reproducible) demos use the reading time instead. */
const QUESTION_SECONDS = 3;

const TITLE_SECONDS = 1.8;
/** How long the cluster is shown before a story begins. */
const OPENING_SECONDS = 1.5;
/** The minimum time that a video pauses on each new headline. */
const HEADLINE_SECONDS = 1.5;

export interface OpenOptions extends AddressOptions {
  /** If true, only the script advances virtual time, so every recording shows the same run. */
  readonly exact?: boolean;
  /**
   * By default, captions and Loom's own text share a band below the picture. Otherwise Loom's text stays beside the
   * picture. With `headline`, captions replace it there, and with false they appear only as subtitles.
   */
  readonly captions?: boolean | 'headline';
}

/** The factors by which a film is made longer or shorter. They do not change the run. */
export interface Stretch {
  /** For captions, titles and rests. */
  readonly holds: number;
  /** For played virtual time. */
  readonly play: number;
  /** The milliseconds to rest at the end, in a film that has no holds to stretch. */
  readonly tail: number;
}

interface Setup {
  /** The first folder to search for lesson files. */
  readonly folder?: string;
  /** Whether the demo fills the browser window. Exact demos always do. */
  readonly fills?: boolean;
  readonly take?: Take;
  readonly stretch?: Omit<Stretch, 'tail'>;
}

/** Estimates the reading time of a text. Chinese has no spaces, so two Han characters count as one word. */
function secondsToRead(text: string, least = 2.5): number {
  const words = text.split(/\s/).length + (text.match(/\p{Script=Han}/gu)?.length ?? 0) / 2;
  return Math.max(least, words / 2.5);
}

export class Demo {
  /** The outer page, which contains Loom's iframe and the band for words. */
  readonly page: Page;
  /** The chapter titles shown so far. `at` is in milliseconds since the first `open`. */
  readonly chapters: { at: number; title: string }[] = [];
  readonly captions: { at: number; words: string }[] = [];
  /** The subtitle track: all captions, plus the headlines at which the video paused. */
  readonly subtitles: { at: number; words: string }[] = [];
  /** The titles and sentences that were held for reading, each with the time at which that hold ended. */
  readonly beats: { end: number; words: string }[] = [];
  readonly #address: string;
  readonly #pace: number;
  readonly #setup: Setup;
  readonly #take: Take;
  readonly #cursor: DemoCursor;
  #opened: DemoStage | null = null;
  #isOffCamera = false;
  #isUnseen = false;
  #isPointing = false;
  #hasHeadlines = false;
  #lastGist = '';
  #lastRead = '';
  /** The index of the last lesson step whose title card was shown. */
  #titledStep = -1;

  constructor(page: Page, address: string, pace: number, setup: Setup = {}) {
    this.page = page;
    this.#address = address;
    this.#pace = pace;
    this.#setup = setup;
    this.#take = setup.take ?? new Take();
    this.#cursor = new DemoCursor(this.#take);
  }

  /** The frame that contains Loom. */
  get loom(): Frame {
    return this.#opened?.loom ?? this.page.mainFrame();
  }

  /**
   * Opens Loom in presentation mode with a query such as `?seed=7&stores=5`, `?scene=elect`, `?scene=mine.yaml` or
   * `?schedule=lost-update`.
   */
  async open(
    query = '',
    { exact = false, edition, api, captions = true }: OpenOptions = {},
  ): Promise<void> {
    const { folder = '.', fills = false } = this.#setup;
    const address = demoUrlOf(this.#address, query, exact, { edition, api });
    const params = address.searchParams;
    await serveCustomLesson(this.page, address, folder);
    if (this.#opened !== null) await this.#endCaption();
    const band = params.get('present') === '0' ? 'ordinary' : 'large';
    this.#opened = await DemoStage.open(this.page, address, {
      exact,
      band: captions === true ? band : null,
      fills: fills || exact,
    });
    this.#titledStep = -1;
    this.#hasHeadlines = captions === 'headline';
    // Wait for the bank example, which is set up after the first render and is ready once the last client's read ends.
    if (params.has('bank') && !exact)
      await this.see("ops().some(o => o.client == 'c2' && o.ended) && quiet()");
    await this.#stage.remote('enterStage', captions === true);
    if (params.has('scene') || (await this.#stage.remote('scene'))) await this.#openScene();
    // A screen without a cluster, such as the gradebook, has no view to choose.
    else if (params.get('present') !== '0' && (await this.#stage.showsCluster()))
      await this.view('auto');
    if (exact) await this.#stage.remote('begin');
    if (exact || params.has('edition') || params.has('api'))
      throwIf(await this.#stage.remote('refusal'));
    if (this.#isUnseen) await this.#setUnseen(true);
    await this.#write('');
    await this.#take.begin(this.#stage);
  }

  /** Runs a console line, such as `kill s1`. Throws if Loom refuses it. */
  async run(line: string): Promise<Extract<RunAnswer, { ok: true }>> {
    requireText('run', line, 'kill s1');
    await this.#endCaption();
    const answer = await this.loom.evaluate((text) => window.lab.run(text), line);
    if (!answer.ok) throw new Error(`${line}: ${answer.reason}`);
    return answer;
  }

  /** Plays until the condition is true. An exact demo stops at that event, and measures the timeout in virtual time. */
  async see(condition: string, { seconds = 60 }: { seconds?: number } = {}): Promise<void> {
    requireText('see', condition, 'locks().length == 2');
    const isVirtual = this.#isExact || this.#isOffCamera;
    const answer = await (isVirtual
      ? this.#advanceTo(condition, seconds * 1000)
      : this.#poll(condition, seconds * 1000));
    if (answer.met) return;
    if (answer.kind !== 'timed-out') throw new Error(`${condition}: ${answer.why}`);
    const clock = isVirtual ? ' of virtual time' : '';
    const typos = answer.typos === undefined ? '' : ` ${answer.typos}`;
    throw new Error(`${condition} was not seen within ${seconds} s${clock}.${typos}`);
  }

  /** Plays this much virtual time, such as `'1.5s'`. Only available in an exact demo. */
  async wait(duration: string): Promise<void> {
    if (!this.#isExact) throw new Error('wait needs open(query, { exact: true }). Use rest.');
    const answer = typeof duration === 'string' ? await this.#advanceTo('false', duration) : null;
    if (answer?.met !== false || answer.kind !== 'timed-out')
      throw new Error(`Cannot wait ${duration}. Give a duration of at most a day, such as '1.5s'.`);
  }

  /**
   * Shows a transaction schedule such as `r1(x) w2(x) c1 c2`, or an example such as `write-skew`, by default in the
   * current mode. Throws if it is invalid.
   */
  async schedule(text: string, { mode }: { mode?: Mode } = {}): Promise<void> {
    requireText('schedule', text, 'r1(x) w2(x) c1 c2');
    await this.#endCaption();
    throwIf(await this.#stage.remote('schedule', text, mode));
  }

  /**
   * Drags a schedule step before or after another one. A write needs no value (`w1(ann)`), and `r1(x)#2` is the second
   * `r1(x)`.
   */
  async moveStep(step: string, place: { after: string } | { before: string }): Promise<void> {
    const { after, before }: { after?: string; before?: string } = place ?? {};
    const other = after ?? before;
    if (typeof step !== 'string' || typeof other !== 'string' || (after && before))
      throw new TypeError(
        "moveStep needs a step and one place. Try demo.moveStep('r2(x)', { after: 'c1' }).",
      );
    const stage = this.#stage;
    await this.#endCaption();
    await stage.remote('settle');
    const move = await stage.remote('planMove', step, other === after ? 'after' : 'before', other);
    if (typeof move === 'string') throw new Error(move);
    if (move.from === move.to) return;
    const sheet = stage.loom.locator('.schedule-sheet .steps-sheet');
    const grip = (index: number): Locator => sheet.locator('.step-grip').nth(index);
    if (!this.#isHurried)
      await this.#cursor.drag(
        stage,
        { grip: grip(move.from), target: grip(move.to), within: sheet },
        this.#pace,
      );
    // Set the final schedule explicitly, so that the result does not depend on the pace or on scrolling during the drag.
    await this.schedule(move.text);
  }

  /** Chooses what the picture shows. `keys` and `bank` take one to four keys. */
  async view(view: DemoView, ...keys: string[]): Promise<void> {
    if (!DEMO_VIEWS.includes(view))
      throw new Error(`Unknown view \`${view}\`. Use one of: ${DEMO_VIEWS.join(', ')}.`);
    throwIf(await this.#stage.remote('view', view, keys));
    await this.loom
      .locator(isLarge(view) ? '.present-words' : '.bench')
      .waitFor({ state: 'attached' });
  }

  /** Shows a sentence below the picture, and waits long enough for viewers to read it. */
  async say(words: string): Promise<void> {
    if (this.#isOffCamera) return;
    const largeType = this.loom.locator('.present-words, .schedule-wall');
    if (this.#hasHeadlines && (await largeType.count()) === 0)
      throw new Error("This view has no large type for a headline. Go back with view('auto').");
    await this.#caption(words);
    if (words !== '' || !this.#isExact) await this.#holdWords(words, secondsToRead(words));
  }

  /** Shows a title card over the whole picture. In a video, it starts a chapter. */
  async chapter(title: string): Promise<void> {
    if (this.#isOffCamera) return;
    await this.#endCaption();
    await this.point();
    this.chapters.push({ at: this.#take.now(), title });
    await this.#write('');
    await this.#stage.title(title);
    await this.rest(TITLE_SECONDS);
    this.beats.push({ end: this.#take.now(), words: `# ${title}` });
    await this.#stage.title('');
  }

  /** Pauses the script. Virtual time stops in an exact demo, and otherwise keeps running. A higher pace shortens the pause. */
  async rest(seconds: number): Promise<void> {
    if (this.#isExact) await this.#stage.remote('settle');
    const ms = (seconds * 1000 * (this.#setup.stretch?.holds ?? 1)) / this.#pace;
    if (!this.#isOffCamera) await this.#take.hold(this.#stage, ms);
  }

  /** Highlights entities such as `store:s1` or `key:ann`, until the next `point`, chapter or step. */
  async point(...things: string[]): Promise<void> {
    if (things.length === 0 && !this.#isPointing) return;
    this.#isPointing = things.length > 0;
    throwIf(await this.#stage.remote('point', things));
  }

  /**
   * Moves the cursor to a locator, an entity such as `store:s1` or a named button, and clicks. A button that is hidden
   * in presentation mode is clicked off camera.
   */
  async click(target: Locator | string): Promise<void> {
    // A caption in the headline's place stays until the click, or that place would be empty while the cursor travels.
    if (!this.#hasHeadlines) await this.#endCaption();
    const pace = this.#isHurried ? Infinity : this.#pace;
    if (typeof target === 'string' && (await isHiddenButton(this.#stage, target)))
      await this.#offCamera(() => this.#clickOnOrdinaryPage(target));
    else await this.#cursor.click(this.#stage, target, pace, () => this.#endCaption());
    // Play any lesson step that the click started.
    if (this.#isExact) await this.#play();
  }

  /** Runs `setup` at full speed, and hides it from viewers. Its commands leave no trace on cards or in Loom's text. */
  async unseen(setup: () => Promise<unknown>): Promise<void> {
    const wasUnseen = this.#isUnseen;
    await this.#offCamera(async () => {
      await this.#setUnseen(true);
      try {
        await setup();
      } finally {
        await this.#setUnseen(wasUnseen);
      }
    });
  }

  /** Saves a `.png` or `.jpg` screenshot of Loom without the band for words, or only of the element `of`. */
  async still(file: string, { of }: { of?: Locator } = {}): Promise<void> {
    await this.#stage.remote('settle');
    if (this.#isExact) await this.#take.finishMotion(this.#stage);
    const style = 'body { opacity: 1 !important }';
    await (of ?? this.page.locator('iframe')).screenshot({ path: file, style });
  }

  /** Plays the lesson's next step, after the title of a chapter that it begins. A question is shown, and then answered with "I don't know". */
  async next(): Promise<void> {
    let status = await this.#awaitPause();
    const { done, steps } = status;
    // Outside presentation mode, a schedule shows all of its steps at once, so there is no next step.
    if (steps === 0) return;
    if (done === steps) throw new Error('The scene is at its last step.');
    await this.point();
    await this.#showChapter(status, done);
    while (status.done <= done) {
      if (status.asking) await (this.#isExact ? this.#pauseToRead() : this.rest(QUESTION_SECONDS));
      await this.#endCaption();
      await this.#stage.remote('onward');
      status = await this.#awaitPause();
    }
  }

  /** Plays all remaining steps of the lesson. An exact demo leaves time to read each of them. */
  async toTheEnd(): Promise<void> {
    for (;;) {
      const status = await this.#awaitPause();
      const { done, steps, asking, isOpening } = status;
      // A lesson opens with its first step played, so that step's chapter has not been shown yet.
      if (done === 1) await this.#showChapter(status, 0);
      if (this.#isExact && !asking)
        await this.#pauseToRead(isOpening ? OPENING_SECONDS : undefined);
      if (done === steps) return;
      await this.next();
    }
  }

  /**
   * Locates Loom's own text about the picture: a lesson's sentence, or the headline. The element is hidden while the
   * screen shows neither.
   */
  get sentence(): Locator {
    return this.page.frameLocator('iframe').locator(SENTENCE).first();
  }

  /** The current value of an expression, such as `leader('r1')`. */
  async value(expression: string): Promise<unknown> {
    requireText('value', expression, 'leader()');
    const found = await this.#stage.remote('evaluate', expression);
    if (!found.ok) throw new Error(`${expression}: ${found.reason}`);
    return found.value;
  }

  /** Returns the journal's hash. For a transaction schedule, this is the hash of its complete run with no crash injected. */
  async hash(): Promise<string> {
    if ((await this.#stage.loom.locator('.schedule-main').count()) > 0)
      return this.#stage.remote('scheduleHash');
    return this.#stage.loom.evaluate(() => window.lab.hash());
  }

  get #stage(): DemoStage {
    if (this.#opened === null)
      throw new Error("Loom is not open yet. Begin with: await demo.open('?seed=7')");
    return this.#opened;
  }

  get #isExact(): boolean {
    return this.#stage.look.exact;
  }

  get #isHurried(): boolean {
    return this.#isOffCamera || this.#pace === Infinity;
  }

  async #setUnseen(isUnseen: boolean): Promise<void> {
    this.#isUnseen = isUnseen;
    await this.#opened?.remote('markAsSetup', isUnseen);
  }

  /** Runs `work` at full speed, and leaves it out of a film. */
  async #offCamera(work: () => Promise<unknown>): Promise<void> {
    if (this.#isOffCamera) {
      await work();
      return;
    }
    await this.#take.skip(async () => {
      await this.#opened?.hide(true);
      this.#isOffCamera = true;
      try {
        await work();
      } finally {
        this.#isOffCamera = false;
        await this.#opened?.hide(false);
      }
    });
  }

  async #clickOnOrdinaryPage(name: string): Promise<void> {
    await this.#endCaption();
    await this.#stage.remote('present', false);
    try {
      await this.#cursor.click(this.#stage, name, Infinity);
    } finally {
      await this.#stage.remote('present', true);
    }
  }

  /** Advances time to the exact event that makes the condition true. */
  async #advanceTo(condition: string, within: number | string): Promise<UntilAnswer> {
    await this.#endCaption();
    await this.#stage.remote('aim', condition, within);
    await this.#play();
    return this.#stage.remote('outcome');
  }

  async #play(): Promise<void> {
    const stage = this.#stage;
    if (this.#isHurried) await stage.remote('hurry');
    else if (this.#setup.take !== undefined) await this.#playHeadlines();
    else while (await stage.remote('advance', 1)) await this.#take.play(stage);
    await stage.remote('settle');
  }

  /** Plays the simulation for a video, pausing at each new headline long enough to read it. Tests skip these pauses. */
  async #playHeadlines(): Promise<void> {
    const stage = this.#stage;
    const share = 1 / (this.#setup.stretch?.play ?? 1);
    const isLesson = (await stage.loom.locator('.present[data-phase]').count()) > 0;
    await stage.setBrief(true);
    while (await stage.remote('advance', share)) {
      // A lesson has its own pauses, so its frames need not wait for a headline.
      if (!isLesson) await stage.remote('settle');
      await this.#take.play(stage);
      if (isLesson) continue;
      const headline = await stage.headline();
      // A headline does not count as new if only its numbers changed.
      const gist = headline.replaceAll(/\b\d[\d.,]*/g, '');
      if (gist !== '' && gist !== this.#lastGist) {
        this.subtitles.push({ at: this.#take.now(), words: headline });
        await this.rest(secondsToRead(headline, HEADLINE_SECONDS));
        this.subtitles.push({ at: this.#take.now(), words: '' });
      }
      this.#lastGist = gist;
    }
    await stage.setBrief(false);
  }

  /** Polls the condition for up to this many real milliseconds while the page runs on its own. */
  async #poll(condition: string, ms: number): Promise<UntilAnswer> {
    const end = Date.now() + ms;
    const check = (text: string): Promise<UntilAnswer> => window.lab.until(text, { within: 0 });
    for (;;) {
      const answer = await this.loom.evaluate(check, condition);
      if (answer.met || answer.kind !== 'timed-out' || Date.now() > end) return answer;
      await this.page.waitForTimeout(POLL_MS);
    }
  }

  #noteCaption(words: string): void {
    const caption = { at: this.#take.now(), words };
    this.captions.push(caption);
    this.subtitles.push(caption);
  }

  async #caption(words: string): Promise<void> {
    this.#noteCaption(words);
    await this.#write(words);
  }

  async #write(words: string): Promise<void> {
    return this.#hasHeadlines ? this.#stage.remote('headline', words) : this.#stage.caption(words);
  }

  /** Holds the words that are on screen, and shares the time among the band's pages. */
  async #holdWords(words: string, seconds: number): Promise<void> {
    const pages = await this.#stage.turnTo(0);
    for (let page = 0; page < pages; page++) {
      if (page > 0) await this.#stage.turnTo(page);
      await this.rest(seconds / pages);
    }
    this.beats.push({ end: this.#take.now(), words });
  }

  /** Removes the caption in an exact demo, because it describes one moment and could become false once the run continues. */
  async #endCaption(): Promise<void> {
    if (this.#isExact && this.captions.at(-1)?.words) await this.#caption('');
  }

  /** Pauses long enough to read the lesson's text, and adds that text to the subtitles. */
  async #pauseToRead(seconds?: number): Promise<void> {
    if (this.#isHurried) return;
    await this.#endCaption();
    await this.#stage.remote('settle');
    const words = (await this.sentence.allInnerTexts()).join(' ').replaceAll(/\s+/g, ' ');
    this.#noteCaption(words);
    // A schedule's last steps keep its headline or add to it, and the viewer need not read that part again.
    const unread = words.startsWith(this.#lastRead) ? words.slice(this.#lastRead.length) : words;
    this.#lastRead = words;
    await this.#holdWords(words, seconds ?? secondsToRead(unread));
  }

  async #showChapter({ chapters }: RemoteSceneStatus, step: number): Promise<void> {
    const title = chapters?.[step];
    if (!title || step <= this.#titledStep) return;
    this.#titledStep = step;
    await this.chapter(title);
  }

  async #openScene(): Promise<void> {
    await this.#awaitPause();
    if (this.#pace !== Infinity || this.#isExact) return;
    await this.loom.evaluate(async () => {
      await window.lab.play('max');
      await window.lab.stop();
    });
  }

  /** Plays until the lesson is between two steps. */
  async #awaitPause(): Promise<RemoteSceneStatus> {
    for (;;) {
      const status = await this.#stage.remote('scene');
      if (status === null) {
        const why = await this.#stage.remote('refusal').catch(() => null);
        const remedy = "Open one that exists, such as open('?scene=elect').";
        throw new Error(`No scene is open. ${why ?? remedy}`);
      }
      throwIf(status.failure);
      if (!status.busy) return status;
      // Do not advance time before the first step, because a lesson reaches it on its own.
      if (status.done > 0 && (this.#isExact || this.#isOffCamera)) await this.#play();
      await this.page.waitForTimeout(POLL_MS);
    }
  }
}

function requireText(method: string, given: unknown, example: string): void {
  if (typeof given !== 'string')
    throw new TypeError(`${method} needs a string. Try demo.${method}('${example}').`);
}

function throwIf(problem: string | null): void {
  if (problem !== null) throw new Error(problem);
}
