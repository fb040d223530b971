// Finds the built page. An installed package ships it; a checkout builds it when a source has changed.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** This file runs from `src`, from `lib` and from the build cache, so its depth is not fixed. */
function packageAbove(folder: string): string {
  const isTop = existsSync(join(folder, 'package.json')) || dirname(folder) === folder;
  return isTop ? folder : packageAbove(dirname(folder));
}

const home = packageAbove(dirname(fileURLToPath(import.meta.url)));
const build = join(home, 'src', 'scripts', 'build.mjs');

export const isCheckout = (): boolean => existsSync(build);

/** The folder with the page's `index.html`. */
export function builtPage(): string {
  if (isCheckout() && spawnSync(process.execPath, [build], { stdio: 'inherit' }).status !== 0)
    throw new Error('The page could not be built. The reason is above.');
  const folder = join(home, 'dist');
  if (!existsSync(join(folder, 'index.html')))
    throw new Error(`The page is missing from ${folder}. Install tikv-loom again.`);
  return folder;
}
