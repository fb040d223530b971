// Restores scroll positions after Back, Forward or a reload. The browser restores only the window's, and Loom's pages
// scroll in their own elements.

import { useLayoutEffect } from 'react';
import { readLocal, writeLocal } from '../platform/web-storage.ts';
import { isRecord } from '../../base/plain.ts';

const KEY = 'scroll';
/** About as many entries as a browser keeps in a tab's history. */
const VISITS_MAX = 50;

/** Saves and restores scroll positions. Render it after the page, in the same `Loading`, so its effect finds the page. */
export function KeepScroll({ visit }: { readonly visit: string }): null {
  useLayoutEffect(() => {
    const stored = readLocal('sessionStorage', KEY)?.[visit];
    // Elements are identified by their first class name.
    const tops = isRecord(stored) ? { ...stored } : {};
    for (const [name, top] of Object.entries(tops))
      document.getElementsByClassName(name)[0]?.scrollTo({ top: Number(top), behavior: 'instant' });
    const onScroll = ({ target }: Event): void => {
      if (!(target instanceof Element) || target.closest('#root') === null) return;
      const [name] = target.classList;
      if (name !== undefined) tops[name] = target.scrollTop;
    };
    const save = (): void => {
      const all = Object.entries({ ...readLocal('sessionStorage', KEY), [visit]: tops });
      writeLocal('sessionStorage', KEY, Object.fromEntries(all.slice(-VISITS_MAX)));
    };
    const controller = new AbortController();
    const { signal } = controller;
    addEventListener('scroll', onScroll, { capture: true, passive: true, signal });
    addEventListener('pagehide', save, { signal });
    return () => {
      controller.abort();
      save();
    };
  }, [visit]);
  return null;
}
