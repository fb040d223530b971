// Shared helpers for the DOM tests of the learner's screens.

import { commandsIn, type DomPage } from './dom-page.ts';

/** Returns the URL's query string, without the parameters that only set up the test. */
export const queryOf = (page: DomPage): string =>
  page.window.location.search.replaceAll(/&?(?:host|storage|seed)=\w+/g, '').slice(1);

export const headlineOf = (page: DomPage): string => page.text(page.css('.lesson-head'));

/** Returns the latest commands. Use it after going back in a lesson, which restarts the journal and so confuses `newCommands`. */
export async function lastCommands(page: DomPage, count = 1): Promise<string[]> {
  const { records } = await page.lab.events(0);
  return commandsIn(records).slice(-count);
}

export const storedProgress = (page: DomPage): unknown =>
  JSON.parse(page.window.localStorage.getItem('loom.progress') ?? '{}');

/** A copy of the page's localStorage, with which to open another page of the same browser. */
export const storedBy = (page: DomPage): Record<string, string> =>
  Object.fromEntries(Object.entries(page.window.localStorage));
