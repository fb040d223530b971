// Makes sure that the tour has Firefox and WebKit, from Debian's packages.
import { ensurePackages } from './debian-packages.mjs';

const PACKAGES = [
  'firefox-esr',
  'webkit2gtk-driver',
  'xvfb',
  'xauth',
  'dbus-x11',
  'libgl1-mesa-dri',
];

/** @returns {Promise<boolean>} whether all is there */
export async function ensureOtherBrowsers() {
  if (await ensurePackages(PACKAGES)) return true;
  console.error(`The tour needs Debian's packages: apt-get install ${PACKAGES.join(' ')}`);
  return false;
}
