// `loom film`: plays a demo script or a lesson in a browser, and records it.

import { existsSync } from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright';
import { inLanguage } from '../language/authored.ts';
import { BUILT_IN } from '../lessons/catalogue.ts';
import { builtPage } from '../package/built-page.ts';
import { Demo } from '../package/demo.ts';
import { findChromium } from '../package/find-chromium.mjs';
import { serveFolder } from '../package/server.ts';
import { STAGE_SIZE } from '../package/stage.ts';
import { peekAt, rejectOtherKind } from './read-file.ts';
import { Camera, Stopwatch } from './camera.ts';
import { ExitError, orExit, readOptions, usageError } from './exit-error.ts';
import { hasFfmpeg } from './ffmpeg.ts';
import { checkFilmFiles, saveFilm, type FilmOutput, type FilmSize } from './film-files.ts';
import { film as fourActs } from './films/four-acts.film.mjs';
import { film as killTheLeader } from './films/kill-the-leader.film.mjs';
import { film as nothingIsLost } from './films/nothing-is-lost.film.mjs';
import { say } from './program.ts';
import { TerminalProgress } from './progress.ts';
import { sceneNamed } from './scenes.ts';

type Script = (demo: Demo) => Promise<void>;

const FILMS = new Map<string, Script>([
  ['four-acts', fourActs],
  ['kill-the-leader', killTheLeader],
  ['nothing-is-lost', nothingIsLost],
]);
const NAMES = [...FILMS.keys()].join(', ');

export const FILM_USAGE = `loom film NAME|FILE [--at ADDRESS] [--dry-run] [--gif] [--no-pictures] [--no-video] [--pace N] [--size WxH] [--theme dark] [--to FILE]

  NAME           a built-in lesson, or a built-in film: ${NAMES}
  FILE           a lesson file, or a JavaScript module that exports async function film(demo)
  --at ADDRESS   films a Loom that is on a server
  --dry-run      renders nothing: prints an exact film’s captions and length, and saves its stills
  --gif          writes a looping GIF instead of a video, for a README or a slide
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
  'no-pictures': flag,
  'no-video': flag,
  pace: text,
  size: text,
  theme: text,
  to: text,
};
const NAME_HINT = `Name a film (${NAMES}), a lesson, or the file of either.`;
const NO_FFMPEG =
  'A video needs ffmpeg, and none was found. Install it, or add --no-video to get only the frames.';

export async function makeFilm(args: string[]): Promise<void> {
  const options = readOptions(args, OPTIONS, FILM_USAGE, NAME_HINT);
  const { name, at, theme = 'light' } = options;
  const pace = Number(options.pace ?? 1);
  if (!(pace > 0)) throw usageError(`--pace must be a number above 0, not ${options.pace}.`);
  if (at !== undefined && !(/^https?:/i.test(at) && URL.canParse(at)))
    throw usageError(`--at must be an address such as http://localhost:4173/, not ${at}.`);
  if (theme !== 'light' && theme !== 'dark')
    throw usageError(`--theme must be light or dark, not ${theme}.`);
  if (options['no-video'] && (options.gif || options['no-pictures']))
    throw usageError('--no-video writes only the frames. Use it without --gif and --no-pictures.');
  const fillsWindow = options.size !== undefined;
  const size = options.size === undefined ? STAGE_SIZE : readSize(options.size);
  const script = await scriptNamed(name);
  const stem = basename(name).replace(/(\.film)?\.(m?[jt]s|ya?ml|json)$/i, '');
  const to = resolve(options.to ?? join('films', stem));
  const format = options['no-video'] ? null : options.gif ? 'gif' : 'mp4';
  if (!options['dry-run']) checkFilmFiles({ to, format });

  const browser = await launchChromium();
  const progress = new TerminalProgress();
  let served = null;
  try {
    if (format !== null && !options['dry-run'] && !hasFfmpeg()) throw new ExitError(1, NO_FFMPEG);
    served = at === undefined ? await serveFolder(await orExit(builtPage)) : null;
    const page = await browser.newPage({
      ...(fillsWindow ? windowFor(size) : { viewport: size }),
      colorScheme: theme,
      serviceWorkers: 'block',
    });
    const recorder = options['dry-run'] ? new Stopwatch() : new Camera(size, progress);
    const demo = new Demo(page, served?.address ?? at ?? '', pace, {
      take: recorder,
      fills: fillsWindow,
      folder: dirname(name),
    });
    await play(script, demo, name);
    if (recorder instanceof Stopwatch) return say(timetable(demo, recorder.now()));
    const { look } = await recorder.end();
    const { chapters, captions, subtitles } = demo;
    const footage = {
      chapters,
      captions: subtitles,
      pictures: recorder.pictures,
      length: recorder.now(),
      isExact: look.exact,
    };
    const output: FilmOutput = {
      to,
      size,
      format,
      cropsBand: options.gif === true && look.captions && captions.length === 0 && !fillsWindow,
      keepsPictures: !options['no-pictures'],
    };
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
    throw new ExitError(1, `${name}: ${line === undefined ? '' : `line ${line}: `}${message}`);
  }
}

function timetable({ chapters, captions }: Demo, length: number): string {
  const titles = chapters.map(({ at, title }) => ({ at, words: `# ${title}` }));
  return [...titles, ...captions, { at: length, words: 'The end' }]
    .filter(({ words }) => words !== '')
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, words }) => `${(at / 1000).toFixed(1).padStart(6)} s  ${words}`)
    .join('\n');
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

/** A height that is tall enough for the filmed page, and gives a whole-number width at 16:9. */
const WINDOW_HEIGHT = 810;

/** Picks a window size and pixel ratio so that a film has the same layout and relative text size at any resolution. */
function windowFor({ width, height }: FilmSize): { viewport: FilmSize; deviceScaleFactor: number } {
  const scale = Math.min(width / STAGE_SIZE.width, height / WINDOW_HEIGHT);
  const viewport = { width: Math.round(width / scale), height: Math.round(height / scale) };
  return { viewport, deviceScaleFactor: scale };
}

async function scriptNamed(name: string): Promise<Script> {
  const builtIn = FILMS.get(name);
  if (builtIn !== undefined) return builtIn;
  const isBuiltIn = BUILT_IN.some(({ id }) => id === name);
  if (!isBuiltIn && !existsSync(name))
    throw usageError(`There is no film or file ${name}. ${NAME_HINT}`);
  if (!isBuiltIn && /^(\.[cm]?[jt]s)?$/.test(extname(name))) return loadScript(name);
  const { title } = sceneNamed(name);
  const query = new URLSearchParams({ scene: isBuiltIn ? name : resolve(name) });
  return async (demo) => {
    await demo.open(`?${query}`, { exact: true, captions: false });
    await demo.chapter(inLanguage(title));
    await demo.toTheEnd();
  };
}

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
