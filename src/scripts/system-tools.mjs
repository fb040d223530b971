// Lists the system tools that the tests need besides Node, with how to detect and install each one.
import { spawnSync } from 'node:child_process';
import { findChromium } from '../package/find-chromium.mjs';
import { installPackages, isDebianRoot } from './debian-packages.mjs';
import { quietly, runTool } from './project.mjs';

/**
 * @typedef {object} Tool
 * @property {string} title
 * @property {() => boolean | Promise<boolean>} isThere
 * @property {string[]} packages The Debian packages that provide the tool.
 * @property {() => Promise<void>} [download] Installs the tool on any other system.
 */

/** @param {string} command @param {string[]} args @returns {boolean} */
const succeeds = (command, ...args) => spawnSync(command, args).status === 0;

/** The page uses the system's fonts, and only Linux comes without a Chinese one. @returns {boolean} */
export const hasChineseFont = () =>
  process.platform !== 'linux' || succeeds('fc-list', '--quiet', ':lang=zh-cn');

/** TiKV's Python client has no build for a later Python. */
export const CLIENT_PYTHON = 'python3.11';

/** @satisfies {Record<string, Tool>} */
export const TOOLS = {
  chromium: {
    title: 'Chromium',
    isThere: async () => (await findChromium()) !== null,
    packages: ['chromium-headless-shell'],
    download: () =>
      quietly((print) => runTool('playwright', ['install', '--no-shell', 'chromium'], { print })),
  },
  fonts: {
    title: 'a Chinese font',
    isThere: hasChineseFont,
    packages: ['fontconfig', 'fonts-noto-core', 'fonts-noto-cjk'],
  },
  browsers: {
    title: 'Firefox and WebKit',
    isThere: () =>
      succeeds('which', 'firefox-esr', 'WebKitWebDriver', 'xvfb-run', 'xauth', 'dbus-run-session'),
    packages: ['firefox-esr', 'webkit2gtk-driver', 'xvfb', 'xauth', 'dbus-x11', 'libgl1-mesa-dri'],
  },
  ffmpeg: { title: 'ffmpeg', isThere: () => succeeds('ffmpeg', '-version'), packages: ['ffmpeg'] },
  go: { title: 'Go', isThere: () => succeeds('go', 'version'), packages: ['golang-go'] },
  python: {
    title: 'Python 3.11',
    isThere: () => succeeds(CLIENT_PYTHON, '-c', 'import ensurepip'),
    packages: [`${CLIENT_PYTHON}-venv`],
  },
};

/**
 * Installs a missing tool if possible. Returns `absent` if this system does not allow that, or `failed` if the attempt fails.
 * @param {Tool} tool
 * @returns {Promise<'there' | 'absent' | 'failed'>}
 */
export async function ensureTool(tool, mayInstall = isDebianRoot()) {
  const { title, isThere, packages, download } = tool;
  if (await isThere()) return 'there';
  const named = tool === TOOLS.chromium && process.env['LOOM_CHROMIUM'];
  if (named) {
    console.error(`LOOM_CHROMIUM names ${named}, and there is no such file.`);
    return 'failed';
  }
  if (mayInstall) {
    console.log(`Installing ${title} for the tests, from Debian's ${packages.join(', ')} …`);
    await installPackages(packages);
  } else if (download !== undefined) {
    console.log(`Downloading ${title} for the tests, into Playwright's cache …`);
    await download();
  }
  if (await isThere()) return 'there';
  console.error(`These tests need ${title}. On Debian: apt-get install ${packages.join(' ')}`);
  if (tool === TOOLS.chromium)
    console.error('Or set LOOM_CHROMIUM to the path of one that you have.');
  return mayInstall ? 'failed' : 'absent';
}
