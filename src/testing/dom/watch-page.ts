// Records what a page shows in passing, which a DOM test would otherwise miss because it waits for the page to settle.

import type { DomPage } from './dom-page.ts';

/** Runs `act`, and returns each different value that `look` had after a change to the page. */
export async function seenDuring<T>(
  page: DomPage,
  look: () => T,
  act: () => Promise<void>,
): Promise<T[]> {
  const seen: T[] = [];
  const note = (): void => {
    const now = look();
    if (JSON.stringify(now) !== JSON.stringify(seen.at(-1))) seen.push(now);
  };
  const observer = new page.window.MutationObserver(note);
  observer.observe(page.document.body, { subtree: true, childList: true });
  await act();
  observer.disconnect();
  note();
  return seen;
}
