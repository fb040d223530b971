// `loom film`: plays a demo script in a browser, and records it.

import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright';
import { builtPage } from '../package/built-page.ts';
import { Demo, STAGE_SIZE } from '../package/demo.ts';
import { findChromium } from '../package/find-chromium.mjs';
import { serveFolder } from '../package/server.ts';
import { ExitError, orExit, readOptions } from './exit-error.ts';
import { saveFilm, type Footage, type Picture } from './film-files.ts';
import { film as killTheLeader } from './films/kill-the-leader.film.mjs';
import { film as nothingIsLost } from './films/nothing-is-lost.film.mjs';
import { say } from './program.ts';

type Script = (demo: Demo) => Promise<void>;

const FILMS = new Map<string, Script>([
  ['kill-the-leader', killTheLeader],
  ['nothing-is-lost', nothingIsLost],
]);
const NAMES = [...FILMS.keys()].join(', ');

export const FILM_USAGE = `loom film NAME|FILE [--at ADDRESS] [--gif] [--pace N] [--to FILE]

  NAME          a built-in film: ${NAMES}
  FILE          a JavaScript module that exports async function film(demo)
  --at ADDRESS  films a Loom that is on a server
  --gif         writes a looping GIF instead of a video, for a README or a slide
  --pace N      divides the time of captions, titles and rests by N (1)
  --to FILE     where to write the video, without its ending (films/NAME)`;

const text = { type: 'string' } as const;

export async function makeFilm(args: string[]): Promise<void> {
  const which = `Name a film (${NAMES}) or the file of one.`;
  const options = { at: text, gif: { type: 'boolean' }, pace: text, to: text } as const;
  const { name, at, gif, to, ...given } = readOptions(args, options, { usage: FILM_USAGE, which });
  const pace = Number(given.pace ?? 1);
  if (!(pace > 0)) throw new ExitError(2, `--pace must be a number above 0, not ${given.pace}.`);
  if (at !== undefined && !(/^https?:/i.test(at) && URL.canParse(at)))
    throw new ExitError(2, `--at must be an address such as http://localhost:4173/, not ${at}.`);
  if (!FILMS.has(name) && !existsSync(name))
    throw new ExitError(2, `There is no film or file ${name}. ${which}`);
  const script = FILMS.get(name) ?? (await loadScript(name));
  const target = resolve(to ?? join('films', basename(name).replace(/(\.film)?\.m?[jt]s$/, '')));

  const browser = await launchChromium();
  let served = null;
  try {
    served = at === undefined ? await serveFolder(await orExit(builtPage)) : null;
    const page = await browser.newPage({ viewport: STAGE_SIZE, serviceWorkers: 'block' });
    const demo = new FilmedDemo(page, served?.address ?? at ?? '', pace);
    await orExit(() => script(demo), name);
    const footage = await demo.end();
    const format = gif ? 'gif' : 'mp4';
    say(await orExit(() => saveFilm(footage, target, format), `Cannot write ${target}`));
  } finally {
    served?.close();
    await browser.close();
  }
}

async function loadScript(file: string): Promise<Script> {
  const load = () => import(/* @vite-ignore */ pathToFileURL(resolve(file)).href);
  const { film } = (await orExit(load, `Cannot load ${file}`)) as { film?: unknown };
  if (typeof film !== 'function')
    throw new ExitError(2, `${file} has no film. Write: export async function film(demo) { … }`);
  return film as Script;
}

async function launchChromium(): Promise<Browser> {
  const { chromium } = await import('playwright').catch(() => {
    throw new ExitError(1, 'Films need Playwright. Install it: npm install --save-dev playwright');
  });
  const executablePath = await findChromium();
  const named = process.env['LOOM_CHROMIUM'];
  if (executablePath === null && named)
    throw new ExitError(1, `LOOM_CHROMIUM names ${named}, and there is no such file.`);
  // Playwright may have only its headless shell, which it finds by itself.
  return chromium.launch(executablePath === null ? {} : { executablePath }).catch((error) => {
    const problem =
      executablePath === null
        ? 'Films need Chromium, and none was found.'
        : `${executablePath} did not start: ${String(error).split('\n')[0]}`;
    const remedy = 'Run `npx playwright install chromium`, or set LOOM_CHROMIUM to one you have.';
    throw new ExitError(1, `${problem}\n${remedy}`);
  });
}

/** A demo that keeps its pictures, from the first `open` on. */
class FilmedDemo extends Demo {
  readonly #pictures: Picture[] = [];
  #began: number | null = null;

  override async open(query?: string): Promise<void> {
    await super.open(query);
    if (this.#began !== null) return;
    this.#began = Date.now();
    const onFrame = ({ data }: { data: Buffer }) => this.#keep(data);
    await this.page.screencast.start({ size: STAGE_SIZE, quality: 90, onFrame });
  }

  /** The browser drops pictures that follow each other closely, and a still page sends no later one. */
  override async rest(seconds: number): Promise<void> {
    await this.#shoot();
    await super.rest(seconds);
  }

  async end(): Promise<Footage> {
    if (this.#began === null)
      throw new ExitError(1, "The film is empty. Begin it with: await demo.open('?seed=7')");
    await this.#shoot();
    await this.page.screencast.stop();
    const { chapters, captions } = this;
    return { chapters, captions, pictures: this.#pictures, length: Date.now() - this.#began };
  }

  async #shoot(): Promise<void> {
    this.#keep(await this.page.screenshot({ type: 'jpeg', quality: 90 }));
  }

  #keep(data: Buffer): void {
    if (this.#began !== null) this.#pictures.push({ data, at: Date.now() - this.#began });
  }
}
