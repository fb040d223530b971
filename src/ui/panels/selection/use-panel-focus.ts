// Makes the selection panel follow the selected entity in tab order, although it is elsewhere in the DOM.

import { useEffect, type RefObject } from 'react';
import { elementOf } from '../../actions/find-element.ts';
import { touched } from '../../actions/entity-element.ts';
import { watchKeys } from '../../navigation/keys.ts';
import { entityOf } from '../../state/selection/entities.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';

// Untranslated: this is a selector.
const STOPS = '.job-body :is(input, button:not([tabindex="-1"], :disabled), [role="toolbar"])';
// Untranslated: this is a selector.
const POPUPS = '[role="menu"], [role="listbox"], [role="dialog"]';

function focus(element: Element | null | undefined): boolean {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus();
  return element === document.activeElement;
}

/** The panel does not take focus automatically, because Space would then press Kill instead of running time. */
export function usePanelFocus(panel: RefObject<HTMLElement | null>, selection: Selection): void {
  useEffect(() => {
    const entity = entityOf(selection);
    const opener = document.activeElement === document.body ? null : document.activeElement;
    const origin = (): Element | null =>
      (entity && elementOf(entity, document.body, touched.current)) ?? opener;
    // A digit selects a store without moving the focus, so the first Tab leads to the panel from anywhere.
    let isFresh = true;
    let hasFocus = false;
    // Shift+Tab also reaches the panel at its real DOM position. Jumping back to the entity from there would cause a
    // loop.
    let isPassingBack = false;
    const onKey = (event: KeyboardEvent): void => {
      const active = document.activeElement;
      if (event.key !== 'Tab' || panel.current === null || active?.closest(POPUPS)) return;
      const stops = [...panel.current.querySelectorAll(STOPS)];
      if (!panel.current.contains(active)) {
        isPassingBack = event.shiftKey;
        if (event.shiftKey || stops.length === 0 || !(isFresh || origin() === active)) return;
        event.preventDefault();
        focus(stops[0]);
      } else if (event.shiftKey) {
        if (!isPassingBack && stops[0]?.contains(active) && focus(origin())) event.preventDefault();
      } else if (stops.at(-1)?.contains(active)) {
        // The browser then continues tabbing from the entity.
        focus(origin());
      }
    };
    const onFocus = ({ target }: FocusEvent): void => {
      if (!(target instanceof Element) || target.closest(POPUPS)) return;
      isFresh = false;
      // After a click, the entity must not get focus, because it would keep Space from stopping time.
      hasFocus = Boolean(panel.current?.querySelector(':focus-visible'));
    };
    const stop = new AbortController();
    watchKeys(onKey, stop.signal);
    document.addEventListener('focusin', onFocus, { signal: stop.signal });
    return () => {
      stop.abort();
      if (hasFocus && document.activeElement === document.body) focus(origin());
    };
  }, [panel, selection]);
}
