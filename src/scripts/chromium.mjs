// Makes sure that the page tests have a Chromium.
import { existsSync } from 'node:fs';
import { findChromium } from '../package/find-chromium.mjs';
import { run } from './house.mjs';

/** As findChromium; where none is found and Debian's package manager is ours to use, installs one. */
export async function ensureChromium() {
  const found = await findChromium();
  if (found) return found;
  if (process.env['LOOM_CHROMIUM']) {
    console.error(
      `LOOM_CHROMIUM names ${process.env['LOOM_CHROMIUM']}, and there is no such file.`,
    );
    return null;
  }
  if (process.getuid?.() === 0 && existsSync('/usr/bin/apt-get')) {
    const env = { DEBIAN_FRONTEND: 'noninteractive' };
    await run('apt-get', ['update', '-qq'], { env });
    // Not every release has the shell.
    for (const name of ['chromium-headless-shell', 'chromium']) {
      console.log(`No Chromium here: apt-get install ${name} fonts-noto-core …`);
      await run('apt-get', ['install', '-y', '-qq', name, 'fonts-noto-core'], { env });
      const installed = await findChromium();
      if (installed) return installed;
    }
  }
  console.error('The page tests need a Chromium, and none was found. This installs one:\n');
  console.error('    npx playwright install chromium\n');
  console.error('or set LOOM_CHROMIUM to the path of one that you have.');
  return null;
}
