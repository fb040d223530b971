// Makes the selection panel follow the selected entity in tab order, although it is elsewhere in the DOM.

import { useEffect, type RefObject } from 'react';
import { elementOf } from '../../actions/find-element.ts';
import { touched } from '../../actions/entity-element.ts';
import { watchKeys } from '../../navigation/keys.ts';
import { entityOf } from '../../state/selection/entities.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';

// Untranslated: this is a selector.
const TAB_STOPS = '.job-body :is(input, button:not([tabindex="-1"], :disabled), [role="toolbar"])';
// Untranslated: this is a selector.
const POPUPS = '[role="menu"], [role="listbox"], [role="dialog"]';

function focus(element: Element | null | undefined): boolean {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus();
  return element === document.activeElement;
}

/**
 * Links the panel to the selected entity in tab order. The panel never takes focus by itself, or Space would press “Kill”
 * instead of starting the simulation.
 */
export function usePanelFocus(panel: RefObject<HTMLElement | null>, selection: Selection): void {
  useEffect(() => {
    const entity = entityOf(selection);
    const opener = document.activeElement === document.body ? null : document.activeElement;
    const origin = (): Element | null =>
      (entity && elementOf(entity, document.body, touched.current)) ?? opener;
    // The first Tab after a selection always enters the panel, because digit keys select a store without focusing it.
    let isNewSelection = true;
    let hasFocus = false;
    // Set while Tab or Shift+Tab passes through the panel's real DOM position, where jumping to the entity would loop.
    let isPassing = false;
    const onKey = (event: KeyboardEvent): void => {
      const active = document.activeElement;
      if (event.key !== 'Tab' || panel.current === null || active?.closest(POPUPS)) return;
      const stops = [...panel.current.querySelectorAll(TAB_STOPS)];
      if (!panel.current.contains(active)) {
        isPassing =
          event.shiftKey || stops.length === 0 || !(isNewSelection || origin() === active);
        if (isPassing) return;
        event.preventDefault();
        focus(stops[0]);
      } else if (isPassing) {
        return;
      } else if (event.shiftKey) {
        // The back button in the panel's header comes before its actions.
        if (active === panel.current.querySelector('button') && focus(origin()))
          event.preventDefault();
      } else if (stops.at(-1)?.contains(active)) {
        // Focus the entity without preventing the default, so that the browser continues tabbing from there.
        focus(origin());
      }
    };
    const onFocus = ({ target }: FocusEvent): void => {
      if (!(target instanceof Element) || target.closest(POPUPS)) return;
      isNewSelection = false;
      // Return focus to the entity only if the user reached a control by keyboard, or it would swallow the Space shortcut.
      // The heading gets the focus unasked, when the panel replaces the focused element.
      hasFocus = Boolean(panel.current?.querySelector(':focus-visible:not(h2)'));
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
