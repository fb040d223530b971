// Puts the bar right after its thing in the order of the Tab key, although it stands elsewhere in the document.

import { useEffect, type RefObject } from 'react';
import { watchKeys } from '../../navigation/keys.ts';

// Untranslated: this is a selector.
const STOPS = 'input, button:not([tabindex="-1"]), [role="toolbar"]';

function focus(element: Element | null | undefined): boolean {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus();
  return element === document.activeElement;
}

/** The bar does not take the focus by itself, because Space would then press Kill instead of running time. */
export function useBarFocus(
  bar: RefObject<HTMLElement | null>,
  thing: RefObject<Element | null>,
): void {
  useEffect(() => {
    // A digit selects a store without moving the focus, so the first Tab leads to the bar from anywhere.
    let isFresh = true;
    let hasFocus = false;
    const onKey = (event: KeyboardEvent): void => {
      const active = document.activeElement;
      if (
        event.key !== 'Tab' ||
        bar.current === null ||
        active?.closest('[role="menu"], [role="dialog"]')
      )
        return;
      const first = bar.current.querySelector(STOPS);
      const toolbar = bar.current.querySelector('[role="toolbar"]');
      if (!bar.current.contains(active)) {
        if (event.shiftKey || !(isFresh || thing.current?.contains(active))) return;
        event.preventDefault();
        focus(first);
      } else if (event.shiftKey) {
        if (first?.contains(active) && focus(thing.current)) event.preventDefault();
      } else if (toolbar?.contains(active)) {
        // The browser then goes on from the thing.
        focus(thing.current);
      }
    };
    const onFocus = ({ target }: FocusEvent): void => {
      isFresh = false;
      hasFocus = target instanceof Node && bar.current?.contains(target) === true;
    };
    const giveBack = (): void => {
      if (hasFocus && document.activeElement === document.body) focus(thing.current);
    };
    const stop = new AbortController();
    watchKeys(onKey, stop.signal);
    document.addEventListener('focusin', onFocus, { signal: stop.signal });
    return () => {
      stop.abort();
      giveBack();
    };
  }, [bar, thing]);
}
