// `npm run pictures [-- NAME…]`: generates the manual's pictures and the README's animation. It needs a source checkout.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { builtPage } from '../package/built-page.ts';
import { Demo } from '../package/demo.ts';
import { serveFolder } from '../package/server.ts';
import { ExitError, usageError } from './exit-error.ts';
import { hasFfmpeg, paletteFilter, runFfmpeg } from './ffmpeg.ts';
import { launchChromium, makeFilm } from './film.ts';
import { readmeScript } from './screenshots/readme-script.ts';
import { SCREENSHOT_SCRIPTS } from './screenshots/scripts.ts';
import type { ScreenshotScript } from './screenshots/setups.ts';
import { say } from './program.ts';

const ANIMATION = 'lose-a-store';
const NAMES = [...Object.keys(SCREENSHOT_SCRIPTS), ANIMATION];
/** The folder for intermediate images, which Git ignores. */
const DRAFTS = 'films';
const MARGIN = 16;
/** A README shows the animation at about this width, and every further pixel would only enlarge the package. */
const ANIMATION_WIDTH = 960;

/** Runs ffmpeg and returns its log. */
function ffmpeg(...args: string[]): string {
  const run = runFfmpeg(args);
  if (run.failure !== null) throw new Error(`ffmpeg failed: ${run.failure}.\n${run.log}`);
  return run.log;
}

/** Crops a screenshot to its content and reduces its colors, so that the lossless file is small and its text stays sharp. */
function finish(still: string, picture: string): void {
  const log = ffmpeg('-i', still, '-vf', 'format=gray,negate,bbox=12', '-f', 'null', '-');
  const [crop] = /crop=[\d:]+/.exec(log) ?? [];
  if (crop === undefined) throw new Error(`${still} is blank.`);
  const pad = `pad=iw+${2 * MARGIN}:ih+${2 * MARGIN}:-1:-1:#fbfaf7`;
  const filters = `${crop},${pad},${paletteFilter('max_colors=96:reserve_transparent=0')},format=bgra`;
  ffmpeg('-i', still, '-vf', filters, '-lossless', '1', '-quality', '100', picture);
}

async function takePictures(scripts: readonly [string, ScreenshotScript][]): Promise<void> {
  const folder = builtPage();
  const browser = await launchChromium();
  const served = await serveFolder(folder);
  try {
    for (const [name, play] of scripts) {
      const page = await browser.newPage({
        viewport: { width: 1280, height: 824 },
        reducedMotion: 'reduce',
        serviceWorkers: 'block',
      });
      const demo = new Demo(page, served.address, Infinity);
      const still = `${DRAFTS}/${name}.png`;
      const picture = `src/manual/pictures/${name}.webp`;
      await demo.still(still, { of: await play(demo) });
      await page.close();
      finish(still, picture);
      say(picture);
    }
  } finally {
    served.close();
    await browser.close();
  }
}

async function makeAnimation(): Promise<void> {
  const script = `${DRAFTS}/${ANIMATION}.loom`;
  writeFileSync(script, readmeScript(readFileSync('README.md', 'utf8')));
  await makeFilm([script, '--length', '24s', '--gif', '--no-pictures']);
  const smaller = `scale=${ANIMATION_WIDTH}:-1:flags=area,${paletteFilter('max_colors=64')}`;
  ffmpeg('-i', `${DRAFTS}/${ANIMATION}.gif`, '-vf', smaller, `public/${ANIMATION}.gif`);
}

export async function makePictures(args: string[]): Promise<void> {
  const names = args.length > 0 ? args : NAMES;
  const unknown = names.find((name) => !NAMES.includes(name));
  if (unknown !== undefined)
    throw usageError(`Unknown picture \`${unknown}\`. Use one of: ${NAMES.join(', ')}.`);
  if (!hasFfmpeg()) throw new ExitError(1, 'The pictures need ffmpeg. Install it.');
  mkdirSync(DRAFTS, { recursive: true });
  await takePictures(Object.entries(SCREENSHOT_SCRIPTS).filter(([name]) => names.includes(name)));
  if (names.includes(ANIMATION)) await makeAnimation();
}
