// Makes sure that the tour has Firefox and WebKit, from Debian's packages.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { run } from './house.mjs';

const PACKAGES = [
  'firefox-esr',
  'webkit2gtk-driver',
  'xvfb',
  'xauth',
  'dbus-x11',
  'libgl1-mesa-dri',
];

/** @param {string} name */
const isInstalled = (name) =>
  spawnSync('dpkg-query', ['-W', '-f=${db:Status-Status}', name], { encoding: 'utf8' }).stdout ===
  'installed';

/** Installs what is missing if Debian's package manager is ours to use. @returns {Promise<boolean>} whether all is there */
export async function ensureOtherBrowsers() {
  const mayInstall = process.getuid?.() === 0 && existsSync('/usr/bin/apt-get');
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  const apt = [
    '900',
    'apt-get',
    '-qq',
    '-o',
    'Acquire::Retries=3',
    '-o',
    'DPkg::Lock::Timeout=120',
  ];
  for (let tries = 0; !PACKAGES.every(isInstalled); tries++) {
    if (!mayInstall || tries === 2) {
      console.error(`The tour needs Debian's packages: apt-get install ${PACKAGES.join(' ')}`);
      return false;
    }
    await run('timeout', [...apt, 'update'], { env });
    await run('timeout', [...apt, 'install', '-y', ...PACKAGES], { env });
  }
  return true;
}
