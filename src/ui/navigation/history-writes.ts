// Writes the router's entries to the browser's history. Browsers allow only 100 or 200 writes in a short time. Safari then
// throws, and Chromium ignores the write. A refused write waits here and is repeated, so that the URL catches up.

import { equalPlain } from '../../base/plain.ts';
import { wallClock, type Cancel } from '../clock/wall-clock.ts';

export type HistoryMethod = 'pushState' | 'replaceState';

interface Entry {
  readonly state: object | null;
  readonly url: URL;
}

interface Write extends Entry {
  readonly how: HistoryMethod;
}

const RETRY_MS = 1000;
/** Browsers keep no more entries than this, so the oldest waiting write is dropped beyond it. */
const WAITING_MAX = 50;

let waiting: readonly Write[] = [];
let cancelRetry: Cancel | undefined;

/** Whether the browser's history lacks some of the router's changes. */
export const isBehind = (): boolean => waiting.length > 0;

/** The current entry, as it is once the browser has caught up. */
export const currentEntry = (): Entry =>
  waiting.at(-1) ?? { state: history.state as object | null, url: new URL(location.href) };

function attempt({ how, state, url }: Write): boolean {
  const before = { href: location.href, state: history.state as unknown };
  try {
    history[how](state, '', url.href);
  } catch {
    return false;
  }
  const hasChanged = location.href !== before.href || history.state !== before.state;
  return hasChanged || (location.href === url.href && equalPlain(history.state, state));
}

function catchUp(): void {
  cancelRetry?.();
  const refused = waiting.findIndex((write) => !attempt(write));
  waiting = refused < 0 ? [] : waiting.slice(refused);
  if (isBehind()) cancelRetry = wallClock.after(RETRY_MS, catchUp);
}

/** Returns whether the browser has accepted the write already. */
export function writeHistory(how: HistoryMethod, state: object | null, address: string): boolean {
  // A page without a real address, such as an iframe's `srcdoc`, cannot have another one.
  if (!location.pathname.startsWith('/')) return false;
  const write = { how, state, url: new URL(address, location.href) };
  const replaced = how === 'replaceState' ? waiting.at(-1) : undefined;
  waiting =
    replaced === undefined
      ? [...waiting, write].slice(-WAITING_MAX)
      : waiting.with(-1, { ...write, how: replaced.how });
  catchUp();
  return !isBehind();
}

/** Drops the waiting writes after Back or Forward, because they would change the wrong entry. */
export function forgetRefusedWrites(): void {
  waiting = [];
}
