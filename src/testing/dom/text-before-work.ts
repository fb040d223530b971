// Reads what a page says in the moment between a click and the answer of the worker that the click has set to work.

import type { DomPage } from './dom-page.ts';

/** Clicks the button, and returns the text of the first render after that. The page has settled when this returns. */
export async function textBeforeWork(page: DomPage, name: string | RegExp): Promise<string> {
  page.find(name).click();
  // React renders a click's changes in a microtask, and a worker's answer takes at least a task.
  await Promise.resolve();
  const text = page.text();
  await page.settle();
  return text;
}
