// `loom film`: plays a demo script or a lesson in a browser, and records it.

import { existsSync } from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import type { Browser } from 'playwright';
import { fileKindOf } from '../lab/files/file-kind.ts';
import { inLanguage } from '../language/authored.ts';
import { BUILT_IN } from '../lessons/catalogue.ts';
import { builtPage } from '../package/built-page.ts';
import { Demo, type Stretch } from '../package/demo.ts';
import { findChromium } from '../package/find-chromium.mjs';
import { serveFolder } from '../package/server.ts';
import { STAGE_SIZE } from '../package/stage.ts';
import { peekAt, rejectOtherKind } from './read-file.ts';
import type { Take } from '../package/take.ts';
import { playScene } from '../scenes/play-scene.ts';
import { failureWords } from '../scenes/scene-run.ts';
import { isUntitled } from '../scenes/story-source.ts';
import { Camera, Stopwatch } from './camera.ts';
import { ExitError, orExit, readOptions, usageError } from './exit-error.ts';
import { hasFfmpeg } from './ffmpeg.ts';
import { checkFilmFiles, saveFilm, type FilmOutput, type FilmSize } from './film-files.ts';
import { readLength, stretchTo, type FilmTimes } from './film-length.ts';
import { film as killTheLeader } from './films/kill-the-leader.film.mjs';
import { film as nothingIsLost } from './films/nothing-is-lost.film.mjs';
import { say } from './program.ts';
import { TerminalProgress } from './progress.ts';
import { sceneNamed } from './scenes.ts';

type Script = (demo: Demo) => Promise<void>;

const FILMS = new Map<string, Script>([
  ['kill-the-leader', killTheLeader],
  ['nothing-is-lost', nothingIsLost],
]);
const NAMES = [...FILMS.keys()].join(', ');

export const FILM_USAGE = `loom film NAME|FILE [--at ADDRESS] [--dry-run] [--gif] [--length TIME] [--no-pictures] [--no-video] [--pace N] [--size WxH] [--theme dark] [--to FILE]

  NAME           a built-in lesson, or a built-in film: ${NAMES}
  FILE           a script, a lesson file, or a JavaScript module that exports async function film(demo)
  --at ADDRESS   films a Loom that is on a server
  --dry-run      renders nothing: prints each step’s start and duration, and saves the stills
  --gif          writes a looping GIF instead of a video, for a README or a slide
  --length TIME  sets the pace so that the film is this long, such as 60s or 1m30s
  --no-pictures  deletes the single frames once the video is written
  --no-video     writes only the frames and subtitles, and so needs no ffmpeg
  --pace N       divides the time of captions, titles and rests by N (1)
  --size WxH     the film’s size in pixels, such as 1920x1080 (${STAGE_SIZE.width}x${STAGE_SIZE.height})
  --theme NAME   light or dark (light)
  --to FILE      where to write the video, without its ending (films/NAME)`;

const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;
const OPTIONS = {
  at: text,
  'dry-run': flag,
  gif: flag,
  length: text,
  'no-pictures': flag,
  'no-video': flag,
  pace: text,
  size: text,
  theme: text,
  to: text,
};
const UNSTRETCHED: Stretch = { holds: 1, play: 1, tail: 0 };
const NAME_HINT = `Name a film (${NAMES}), a lesson, or the file of a script, a lesson or a film.`;
const NO_FFMPEG =
  'A video needs ffmpeg, and none was found. Install it, or add --no-video to get only the frames.';

export async function makeFilm(args: string[]): Promise<void> {
  const options = readOptions(args, OPTIONS, FILM_USAGE, NAME_HINT);
  const { name, at, theme = 'light' } = options;
  const pace = Number(options.pace ?? 1);
  if (!(pace > 0)) throw usageError(`--pace must be a number above 0, not ${options.pace}.`);
  if (options.length !== undefined && options.pace !== undefined)
    throw usageError('--length sets the pace itself. Use it without --pace.');
  const length = options.length === undefined ? null : readLength(options.length);
  if (at !== undefined && !(/^https?:/i.test(at) && URL.canParse(at)))
    throw usageError(`--at must be an address such as http://localhost:4173/, not ${at}.`);
  if (theme !== 'light' && theme !== 'dark')
    throw usageError(`--theme must be light or dark, not ${theme}.`);
  if (options['no-video'] && (options.gif || options['no-pictures']))
    throw usageError('--no-video writes only the frames. Use it without --gif and --no-pictures.');
  const size = options.size === undefined ? STAGE_SIZE : readSize(options.size);
  const script = await scriptNamed(name);
  const stem = basename(name).replace(/(\.film)?\.(m?[jt]s|ya?ml|json|loom|txt)$/i, '');
  const to = resolve(options.to ?? join('films', stem));
  const format = options['no-video'] ? null : options.gif ? 'gif' : 'mp4';
  if (!options['dry-run']) checkFilmFiles({ to, format });

  const browser = await launchChromium();
  const progress = new TerminalProgress();
  let served = null;
  try {
    if (format !== null && !options['dry-run'] && !hasFfmpeg()) throw new ExitError(1, NO_FFMPEG);
    served = at === undefined ? await serveFolder(await orExit(builtPage)) : null;
    const address = served?.address ?? at ?? '';
    const shoot = async (take: Take, stretch: Stretch): Promise<Demo> => {
      const page = await browser.newPage({
        ...windowFor(size),
        colorScheme: theme,
        serviceWorkers: 'block',
      });
      const setup = { take, stretch, fills: true, folder: dirname(name) };
      const demo = new Demo(page, address, pace, setup);
      await play(script, demo, name);
      if (stretch.tail > 0) await demo.rest(stretch.tail / 1000);
      return demo;
    };
    let passes = 0;
    const measure = async (factor: number): Promise<FilmTimes> => {
      passes += 1;
      progress.show(() => `Measuring the film, pass ${passes}.`);
      const stopwatch = new Stopwatch();
      const { page } = await shoot(stopwatch, { ...UNSTRETCHED, play: factor });
      await page.close();
      return stopwatch.times;
    };
    const stretch = length === null ? UNSTRETCHED : await stretchTo(length, measure);
    const recorder = options['dry-run'] ? new Stopwatch() : new Camera(size, progress);
    const demo = await shoot(recorder, stretch);
    progress.clear();
    if (recorder instanceof Stopwatch) return say(timetable(demo, recorder.now()));
    const { look } = await recorder.end();
    const { chapters, subtitles } = demo;
    const footage = {
      chapters,
      captions: subtitles,
      pictures: recorder.pictures,
      length: recorder.now(),
      isExact: look.exact,
    };
    const output: FilmOutput = { to, size, format, keepsPictures: !options['no-pictures'] };
    progress.clear();
    if (format !== null)
      console.error(
        `Encoding ${(footage.length / 1000).toFixed(1)} s of film, from ${recorder.pictures.length} frames.`,
      );
    say(await orExit(() => saveFilm(footage, output), `Cannot write ${to}`));
  } finally {
    progress.clear();
    served?.close();
    await browser.close();
  }
}

/** Runs the film script. On failure, reports the script's line number if the stack trace contains it. */
async function play(script: Script, demo: Demo, name: string): Promise<void> {
  try {
    await script(demo);
  } catch (error) {
    const { message, stack = '' } = error instanceof Error ? error : new Error(String(error));
    const line = /^\d+/.exec(stack.split(`${pathToFileURL(name).href}:`)[1] ?? '')?.[0];
    // Playwright colors its call log, even if the output goes to a file.
    const reason = stripVTControlCharacters(message);
    throw new ExitError(1, `${name}: ${line === undefined ? '' : `line ${line}: `}${reason}`);
  }
}

/** Lists the steps. Each is a title, or a sentence together with the action that leads up to it. */
function timetable({ beats }: Demo, length: number): string {
  const hasRest = length > (beats.at(-1)?.end ?? 0);
  const steps = hasRest ? [...beats, { end: length, words: '(no caption)' }] : beats;
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`.padStart(8);
  const rows = steps.map(({ end, words }, i) => {
    const start = steps[i - 1]?.end ?? 0;
    return `${seconds(start)}  ${seconds(end - start)}  ${words}`;
  });
  return ['   Start  Duration', ...rows, `   Total  ${seconds(length)}`].join('\n');
}

/** Parses `WxH`. Both dimensions must be even, because H.264 stores color in 2×2 pixel blocks. */
function readSize(value: string): FilmSize {
  const [, width = 0, height = 0] = /^(\d+)[x×](\d+)$/i.exec(value)?.map(Number) ?? [];
  if ([width, height].every((side) => side >= 240 && side <= 4096 && side % 2 === 0))
    return { width, height };
  throw usageError(
    `--size must be two even numbers from 240 to 4096, such as 1920x1080, not ${value}.`,
  );
}

/** Picks a window size and pixel ratio so that a film has the same layout and relative text size at any resolution. */
function windowFor({ width, height }: FilmSize): { viewport: FilmSize; deviceScaleFactor: number } {
  const scale = Math.min(width / STAGE_SIZE.width, height / STAGE_SIZE.height);
  const viewport = { width: Math.round(width / scale), height: Math.round(height / scale) };
  return { viewport, deviceScaleFactor: scale };
}

async function scriptNamed(name: string): Promise<Script> {
  const builtIn = FILMS.get(name);
  if (builtIn !== undefined) return builtIn;
  const isBuiltIn = BUILT_IN.some(({ id }) => id === name);
  if (!isBuiltIn && !existsSync(name))
    throw usageError(`There is no film or file ${name}. ${NAME_HINT}`);
  if (!isBuiltIn && isModule(name)) return loadScript(name);
  const scene = sceneNamed(name);
  // Play the lesson here first, so that a false `expect` does not cost minutes of rendering.
  const failure = (await playScene(scene)).steps.find((step) => !step.ok);
  if (failure !== undefined) throw new ExitError(1, `${name}: ${failureWords(failure)}`);
  const query = new URLSearchParams({ scene: isBuiltIn ? name : resolve(name) });
  return async (demo) => {
    await demo.open(`?${query}`, { exact: true });
    if (!isUntitled(scene)) await demo.chapter(inLanguage(scene.title));
    await demo.toTheEnd();
  };
}

/** A file without an extension is a module, unless it is a script. */
const isModule = (file: string): boolean =>
  extname(file) === '' ? fileKindOf(peekAt(file)) !== 'script' : /\.[cm]?[jt]s$/.test(file);

async function loadScript(file: string): Promise<Script> {
  rejectOtherKind(file, peekAt(file), ['film']);
  const load = () => import(/* @vite-ignore */ pathToFileURL(resolve(file)).href);
  const { film } = (await orExit(load, `Cannot load ${file}`)) as { film?: unknown };
  if (typeof film !== 'function')
    throw usageError(`${file} has no film. Write: export async function film(demo) { … }`);
  return film as Script;
}

export async function launchChromium(): Promise<Browser> {
  const { chromium } = await import('playwright').catch(() => {
    throw new ExitError(1, 'Films need Playwright. Install it: npm install --save-dev playwright');
  });
  const executablePath = await findChromium();
  const configuredPath = process.env['LOOM_CHROMIUM'];
  if (executablePath === null && configuredPath)
    throw new ExitError(1, `LOOM_CHROMIUM names ${configuredPath}, and there is no such file.`);
  // If no path was found, let Playwright pick the browser, because only its headless shell may be installed.
  return chromium.launch(executablePath === null ? {} : { executablePath }).catch((error) => {
    const problem =
      executablePath === null
        ? 'Films need Chromium, and none was found.'
        : `${executablePath} did not start: ${String(error).split('\n')[0]}`;
    const remedy = 'Run `npx playwright install chromium`, or set LOOM_CHROMIUM to one you have.';
    throw new ExitError(1, `${problem}\n${remedy}`);
  });
}
