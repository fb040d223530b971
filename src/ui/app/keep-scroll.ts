// Back, Forward and a reload return to where a page was scrolled. The browser restores only the window, and Loom's pages
// scroll in elements of their own.

import { useLayoutEffect } from 'react';
import { recall, remember } from '../platform/memory.ts';
import { isRecord } from '../../base/plain.ts';

const KEY = 'scroll';
/** About as many entries as a browser keeps in a tab's history. */
const VISITS_MAX = 50;

/** Render it after the page and in the same `Loading`, so that the page is there when it runs. */
export function KeepScroll({ visit }: { readonly visit: string }): null {
  useLayoutEffect(() => {
    const stored = recall('sessionStorage', KEY)?.[visit];
    // An element is known by its first class.
    const tops = isRecord(stored) ? { ...stored } : {};
    for (const [name, top] of Object.entries(tops))
      document.getElementsByClassName(name)[0]?.scrollTo({ top: Number(top), behavior: 'instant' });
    const note = ({ target }: Event): void => {
      if (!(target instanceof Element) || target.closest('#root') === null) return;
      const [name] = target.classList;
      if (name !== undefined) tops[name] = target.scrollTop;
    };
    const save = (): void => {
      const all = Object.entries({ ...recall('sessionStorage', KEY), [visit]: tops });
      remember('sessionStorage', KEY, Object.fromEntries(all.slice(-VISITS_MAX)));
    };
    const stop = new AbortController();
    const { signal } = stop;
    addEventListener('scroll', note, { capture: true, passive: true, signal });
    addEventListener('pagehide', save, { signal });
    return () => {
      stop.abort();
      save();
    };
  }, [visit]);
  return null;
}
