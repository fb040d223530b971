// Locates the built web app. An installed package includes it, and a source checkout rebuilds it after any change.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Finds the package root by searching upward, because this file may run from `src`, `lib` or the build cache. */
function packageAbove(folder: string): string {
  const isTop = existsSync(join(folder, 'package.json')) || dirname(folder) === folder;
  return isTop ? folder : packageAbove(dirname(folder));
}

const home = packageAbove(dirname(fileURLToPath(import.meta.url)));
const build = join(home, 'src', 'scripts', 'build.mjs');

export const isCheckout = (): boolean => existsSync(build);

/** Returns the folder that contains the app's `index.html`, building it first in a source checkout. */
export function builtPage(): string {
  if (isCheckout() && spawnSync(process.execPath, [build], { stdio: 'inherit' }).status !== 0)
    throw new Error('The page could not be built. The reason is above.');
  const folder = join(home, 'dist');
  if (!existsSync(join(folder, 'index.html')))
    throw new Error(`The page is missing from ${folder}. Install tikv-loom again.`);
  return folder;
}
