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

const packageRoot = packageAbove(dirname(fileURLToPath(import.meta.url)));
const buildScript = join(packageRoot, 'src', 'scripts', 'build.mjs');

export const isCheckout = (): boolean => existsSync(buildScript);

/** Returns the folder that contains the app's `index.html`, building it first in a source checkout. */
export function builtPage(): string {
  if (isCheckout() && spawnSync(process.execPath, [buildScript], { stdio: 'inherit' }).status !== 0)
    throw new Error('The page could not be built. The reason is above.');
  const folder = join(packageRoot, 'dist');
  if (!existsSync(join(folder, 'index.html')))
    throw new Error(`The page is missing from ${folder}. Install tikv-loom again.`);
  return folder;
}
