// Installs what the page tests need from Debian's packages.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { run } from './house.mjs';

/** @param {string} name */
const isInstalled = (name) =>
  spawnSync('dpkg-query', ['-W', '-f=${db:Status-Status}', name], { encoding: 'utf8' }).stdout ===
  'installed';

/**
 * Installs what is missing if Debian's package manager is ours to use.
 * @param {string[]} packages
 * @returns {Promise<boolean>} whether all is there
 */
export async function ensurePackages(packages) {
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
  for (let tries = 0; !packages.every(isInstalled); tries++) {
    if (!mayInstall || tries === 2) return false;
    await run('timeout', [...apt, 'update'], { env });
    await run('timeout', [...apt, 'install', '-y', ...packages], { env });
  }
  return true;
}
