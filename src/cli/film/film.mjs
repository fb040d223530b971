// A kit for films of Loom: your own script drives a page, and the picture waits until things are seen. See README.md.
//   npm run film -- nothing-is-lost                                  of this folder's Loom
//   npm run film -- my-talk.mjs --at https://example.org/loom/       of one that is on a server

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { chromium } from 'playwright';
import { findChromium } from '../../scripts/chromium.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const root = resolve(here, '../../..');

const WIDTH = 1280;
const PICTURE = 720;
/** Below the picture: a caption covers nothing. */
const BAND = 88;

const STAGE = `<!doctype html><meta charset="utf-8"><style>
  html, body { height: 100%; margin: 0; background: #fbfaf7; color: #1b1f24 }
  iframe { display: block; width: ${WIDTH}px; height: ${PICTURE}px; border: 0 }
  p { display: grid; align-items: center; height: ${BAND}px; margin: 0; padding: 0 48px; background: #1b1f24; color: #fbfaf7;
      font: 500 26px/32px 'Inter Variable', system-ui, sans-serif; text-wrap: balance }
  h1 { position: fixed; inset: 0; display: none; place-items: center; margin: 0; background: #fbfaf7;
      font: 700 56px/64px 'Inter Variable', system-ui, sans-serif; text-align: center }
</style><iframe></iframe><p></p><h1></h1>`;

/** Notices and offers to undo are for the one who acts, not for those who watch. */
const QUIET = '.undo-toast, .notices, .learn-parts, .present-buttons { display: none !important }';

export class Demo {
  /** The outer page: the picture, and a band with the caption. @readonly */
  page;
  /** Loom's own page, for everything that Playwright can do. @type {import('playwright').Frame} */
  loom;
  /** @type {{ at: number, title: string }[]} */
  chapters = [];
  /** @type {{ at: number, words: string }[]} */
  captions = [];
  #address;
  #pace;
  #began = 0;

  /** @param {import('playwright').Page} page @param {string} address @param {number} pace */
  constructor(page, address, pace) {
    this.page = page;
    this.loom = page.mainFrame();
    this.#address = address;
    this.#pace = pace;
  }

  /** Opens Loom with this query, such as `?seed=7&stores=5`, in large type, and waits until its cluster runs. @param {string} query */
  async open(query = '') {
    const stage = new URL('film', this.#address).href;
    await this.page.route(stage, (route) =>
      route.fulfill({ contentType: 'text/html; charset=utf-8', body: STAGE }),
    );
    await this.page.goto(stage);
    const given = new URLSearchParams(query);
    const address = new URL(this.#address);
    for (const [name, value] of [['storage', 'memory'], ['present', '1'], ...given])
      address.searchParams.set(name ?? '', value ?? '');
    const element = await this.page.$('iframe');
    await element?.evaluate((frame, src) => frame.setAttribute('src', src), address.href);
    this.loom = (await element?.contentFrame()) ?? this.loom;
    await this.loom.waitForFunction(() => window.lab?.status().phase.name === 'running');
    await this.loom.locator('.present-words, .desk').first().waitFor();
    // The bank is set up after the first picture; its last client's read is the end of that.
    if (given.has('bank'))
      await this.see("ops().some(o => o.client == 'c2' && o.ended) && quiet()");
    await this.loom.addStyleTag({ content: QUIET });
    // Its fonts, for the captions.
    await this.page.evaluate(() => {
      const own = document.querySelector('iframe')?.contentDocument;
      for (const link of own?.querySelectorAll('link[rel=stylesheet]') ?? [])
        document.head.append(document.importNode(link, true));
    });
    this.#began = Date.now();
  }

  /** A line of Loom's console, such as `kill s1`. What it refuses ends the film. @param {string} line */
  async run(line) {
    const answer = await this.loom.evaluate((text) => window.lab.run(text), line);
    if (!answer.ok) throw new Error(`${line}: ${answer.reason}`);
  }

  /**
   * Waits until a condition is true while the page plays, so that whoever watches sees how it comes about. `lab.until` alone
   * would jump there. `seconds`: of the film.
   * @param {string} condition @param {{ seconds?: number }} [options]
   */
  async see(condition, { seconds = 60 } = {}) {
    const end = Date.now() + seconds * 1000;
    for (;;) {
      const answer = await this.loom.evaluate(
        (text) => window.lab.until(text, { within: 0 }),
        condition,
      );
      if (answer.met) return;
      if (!/did not happen within/.test(answer.why)) throw new Error(`${condition}: ${answer.why}`);
      if (Date.now() > end) throw new Error(`${condition} was not seen within ${seconds} s.`);
      await this.page.waitForTimeout(60);
    }
  }

  /** A sentence below the picture, for as long as it takes to read. @param {string} words */
  async say(words) {
    this.captions.push({ at: Date.now() - this.#began, words });
    await this.#write('p', words);
    await this.rest(Math.max(2.5, words.split(' ').length / 2.5));
  }

  /** A title over the whole picture, and a chapter of the film. @param {string} title */
  async chapter(title) {
    this.chapters.push({ at: Date.now() - this.#began, title });
    await this.#write('p', '');
    await this.#write('h1', title);
    await this.rest(1.8);
    await this.#write('h1', '');
  }

  /** Lets the page play on. `--pace 2` makes all of this twice as fast. @param {number} seconds */
  async rest(seconds) {
    await this.page.waitForTimeout((seconds * 1000) / this.#pace);
  }

  /** @param {'p' | 'h1'} tag @param {string} words */
  async #write(tag, words) {
    await this.page.locator(tag).evaluate((element, text) => {
      element.textContent = text;
      if (element instanceof HTMLHeadingElement) element.style.display = text ? 'grid' : 'none';
    }, words);
  }
}

/** @typedef {{ data: Buffer, at: number }} Picture */

/**
 * Plays the script and keeps what is seen: a video where ffmpeg is installed, else its pictures.
 * @param {(demo: Demo) => Promise<void>} script @param {{ address: string, pace: number, to: string }} options
 */
async function film(script, { address, pace, to }) {
  const executablePath = await findChromium();
  const browser = await chromium.launch(executablePath ? { executablePath } : {});
  try {
    const context = await browser.newContext({
      viewport: { width: WIDTH, height: PICTURE + BAND },
      serviceWorkers: 'block',
    });
    const page = await context.newPage();
    const demo = new Demo(page, address, pace);
    /** @type {Picture[]} */
    const pictures = [];
    let began = 0;
    const open = demo.open.bind(demo);
    demo.open = async (query) => {
      await open(query);
      began = Date.now();
      await page.screencast.start({
        size: { width: WIDTH, height: PICTURE + BAND },
        quality: 90,
        onFrame: ({ data }) => void pictures.push({ data, at: Date.now() - began }),
      });
    };
    // The browser drops pictures that follow each other closely, and a still page sends no later one.
    const rest = demo.rest.bind(demo);
    demo.rest = async (seconds) => {
      const data = await page.screenshot({ type: 'jpeg', quality: 90 });
      pictures.push({ data, at: Date.now() - began });
      await rest(seconds);
    };
    await script(demo);
    await page.screencast.stop();
    return save(demo, { pictures, length: Date.now() - began, to });
  } finally {
    await browser.close();
  }
}

/** @param {Demo} demo @param {{ pictures: Picture[], length: number, to: string }} film */
function save({ chapters, captions }, { pictures, length, to }) {
  const folder = `${to}-pictures`;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const list = pictures.flatMap(({ data, at }, i) => {
    const name = `${String(i + 1).padStart(5, '0')}.jpg`;
    writeFileSync(join(folder, name), data);
    return [`file ${name}`, `duration ${((pictures[i + 1]?.at ?? length) - at) / 1000}`];
  });
  // ffmpeg ignores the duration of the last file.
  list.push(list.at(-2) ?? '');
  writeFileSync(join(folder, 'list.txt'), `${list.join('\n')}\n`);
  const marks = chapters.map(
    ({ at, title }, i) =>
      `[CHAPTER]\nTIMEBASE=1/1000\nSTART=${at}\nEND=${chapters[i + 1]?.at ?? length}\ntitle=${title}\n`,
  );
  writeFileSync(join(folder, 'chapters.txt'), `;FFMETADATA1\n${marks.join('')}`);
  writeFileSync(`${to}.vtt`, subtitles(captions, length));
  const made = spawnSync(
    'ffmpeg',
    [
      ...['-y', '-loglevel', 'error', '-f', 'concat', '-i', 'list.txt', '-i', 'chapters.txt'],
      ...[
        '-map_metadata',
        '1',
        '-vf',
        'fps=30',
        '-t',
        `${length / 1000}`,
        '-pix_fmt',
        'yuv420p',
        `${to}.mp4`,
      ],
    ],
    { cwd: folder, stdio: ['ignore', 'inherit', 'inherit'] },
  );
  return made.status === 0
    ? `${to}.mp4`
    : `${folder}: ${pictures.length} pictures. With ffmpeg installed it would be a video.`;
}

/** @param {{ at: number, words: string }[]} captions @param {number} length */
function subtitles(captions, length) {
  const time = (/** @type {number} */ ms) => new Date(ms).toISOString().slice(11, 23);
  const parts = captions.map(
    ({ at, words }, i) => `${time(at)} --> ${time(captions[i + 1]?.at ?? length)}\n${words}\n`,
  );
  return `WEBVTT\n\n${parts.join('\n')}`;
}

/** Serves this folder's Loom. */
async function serve() {
  const port = '4190';
  const server = spawn(
    process.execPath,
    ['src/scripts/start.mjs', '--port', port, '--host', '127.0.0.1'],
    {
      cwd: root,
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  let said = '';
  for await (const text of server.stdout) {
    said += text;
    const address = /http:\/\/\S+/.exec(said)?.[0];
    if (address !== undefined) return { address, end: () => server.kill() };
  }
  await once(server, 'exit');
  throw new Error('Loom could not be started.');
}

async function main() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { at: { type: 'string' }, pace: { type: 'string' }, to: { type: 'string' } },
  });
  const [name = ''] = positionals;
  const ours = join(here, `${name}.film.mjs`);
  const script = existsSync(ours) ? ours : resolve(name);
  if (name === '' || !existsSync(script)) {
    const all = readdirSync(here).flatMap((file) => /(.*)\.film\.mjs$/.exec(file)?.[1] ?? []);
    console.error(`Name a film (${all.join(', ')}) or the file of one.`);
    return 2;
  }
  const server = values.at === undefined ? await serve() : { address: values.at, end: () => {} };
  try {
    const to = resolve(
      values.to ?? join(root, 'films', basename(script).replace(/(\.film)?\.mjs$/, '')),
    );
    mkdirSync(resolve(to, '..'), { recursive: true });
    const play = (await import(pathToFileURL(script).href)).film;
    const pace = Number(values.pace ?? 1) || 1;
    console.log(await film(play, { address: server.address, pace, to }));
    return 0;
  } finally {
    server.end();
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) process.exitCode = await main();
