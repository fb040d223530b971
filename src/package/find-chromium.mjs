// Finds a Chromium executable: LOOM_CHROMIUM if set, then Playwright's, then the system's. This file is JavaScript
// because the scripts behind `npm test` load it without a build.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

/** Chromium's headless shell opens a page in half the time, so it is preferred. */
const SHELL = 'chromium-headless-shell';
const NAMES = [
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
  'msedge',
];

/** @returns {Promise<string | null>} the program's path */
export async function findChromium({ headless = true } = {}) {
  const named = process.env['LOOM_CHROMIUM'];
  if (named) return existsSync(named) ? named : null;
  const { chromium } = await import('playwright');
  const names = headless ? [SHELL, ...NAMES] : NAMES;
  const candidates = [chromium.executablePath(), ...onPath(names), ...usualPlaces()];
  return candidates.find((path) => path && existsSync(path)) ?? null;
}

/** @param {string[]} names */
function onPath(names) {
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter(Boolean);
  const suffix = process.platform === 'win32' ? '.exe' : '';
  return names.flatMap((name) => folders.map((folder) => join(folder, name + suffix)));
}

function usualPlaces() {
  if (process.platform === 'darwin') {
    const apps = [
      'Chromium.app/Contents/MacOS/Chromium',
      'Google Chrome.app/Contents/MacOS/Google Chrome',
    ];
    return apps.flatMap((app) => [
      join('/Applications', app),
      join(homedir(), 'Applications', app),
    ]);
  }
  if (process.platform === 'win32') {
    const roots = ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].map(
      (name) => process.env[name],
    );
    const programs = [
      'Google/Chrome/Application/chrome.exe',
      'Chromium/Application/chrome.exe',
      'Microsoft/Edge/Application/msedge.exe',
    ];
    return roots.flatMap((folder) =>
      folder ? programs.map((program) => join(folder, program)) : [],
    );
  }
  return ['/usr/bin/chromium', '/snap/bin/chromium', '/opt/google/chrome/chrome'];
}
