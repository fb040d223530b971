// Installs Debian packages, without their recommended extras.
import { existsSync, readFileSync } from 'node:fs';
import { quietly, run } from './project.mjs';

const RELEASE = '/etc/os-release';

/** Whether this is root on Debian. Ubuntu does not count, because it ships browsers as snaps. @returns {boolean} */
export const isDebianRoot = () =>
  process.getuid?.() === 0 &&
  existsSync(RELEASE) &&
  /^ID=debian$/m.test(readFileSync(RELEASE, 'utf8'));

/** @param {string[]} args @returns {Promise<void>} */
function apt(...args) {
  const options = ['-q', '-o', 'Acquire::Retries=3', '-o', 'DPkg::Lock::Timeout=120'];
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  return quietly((print) =>
    run('timeout', ['900', 'apt-get', ...options, ...args], { env, print }),
  );
}

/** @param {string[]} packages @returns {Promise<void>} */
export async function installPackages(packages) {
  // Continue even if the update fails, because the package lists may be usable when only one source is down.
  await apt('update');
  await apt('install', '-y', '--no-install-recommends', ...packages);
}
