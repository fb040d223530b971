// Restores keyboard focus when the focused control disappears. Otherwise the browser moves focus to the body, where a
// screen reader says nothing and Tab may start over from the top.

import { throttled } from '../clock/timers.ts';
import type { Cancel } from '../clock/wall-clock.ts';
import { isInside, watchKeys } from '../navigation/keys.ts';
import { useNavigation } from '../navigation/navigate.ts';

/** Popups manage focus themselves. */
// Untranslated: this is a selector.
const POPUPS = '[role="dialog"], [role="menu"]';
// Untranslated: this is a selector.
const HEADINGS = ':is(h1, h2):not(.top-bar *, .unseen *)';
/** The DOM changes that trigger a focus check, since not all browsers fire an event when a focused element is removed. */
const CHANGES = {
  subtree: true,
  childList: true,
  attributeFilter: ['disabled', 'hidden', 'inert', 'class'],
};
/** The delay before focus is restored, which gives a panel time to move it somewhere better. */
const WAIT_MS = 150;

/**
 * The last focused element, followed by its ancestors. It is null until the user navigates with Tab or Enter, or presses
 * Enter in a dialog. A click resets it. It outlives the listeners, which can be restarted.
 */
let focusPath: readonly HTMLElement[] | null = null;
/**
 * The control that last received Enter, and its ancestors. It is tracked because palette and screen reader users may
 * never press Tab.
 */
let enterPath: readonly HTMLElement[] | null = null;

const pathOf = (event: Event): HTMLElement[] =>
  event.composedPath().filter((each) => each instanceof HTMLElement);

const isLost = (): boolean => document.activeElement === document.body;

/** Restores lost focus, usually to the nearest heading, which tells users where they are and ignores a second Enter. */
function restore(): void {
  if (focusPath === null || !isLost() || !document.hasFocus() || document.querySelector(POPUPS))
    return;
  const [last, ...ancestors] = focusPath;
  // A control that is only hidden or disabled for a while gets the focus back afterward.
  if (last?.isConnected) return last.focus({ preventScroll: true });
  const headings = ancestors
    .filter(({ isConnected }) => isConnected)
    .flatMap((ancestor) => Array.from(ancestor.querySelectorAll<HTMLElement>(HEADINGS)));
  for (const heading of headings) {
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
    if (!isLost()) return;
  }
}

export function restoreLostFocus(): Cancel {
  const restoring = throttled(restore);
  const checkFocus = (): void => {
    if (focusPath?.length && isLost()) restoring.request(WAIT_MS);
  };
  const observer = new MutationObserver(checkFocus);
  const observe = (): void => observer.observe(document.body, CHANGES);
  const onScreenChange = (): void => {
    focusPath ??= enterPath;
    if (focusPath !== null) observe();
    checkFocus();
  };
  onScreenChange();
  const unsubscribe = useNavigation.subscribe(({ visit }, before) => {
    if (visit !== before.visit) onScreenChange();
  });
  const onKey = (event: KeyboardEvent): void => {
    const { key, target } = event;
    if (key === 'Enter' && !isLost()) enterPath = pathOf(event);
    // Treat Enter in a dialog like a navigation, because a dialog such as “New cluster” can change the screen.
    if (key === 'Enter' && isInside(event, '.dialog')) onScreenChange();
    if (key !== 'Tab' || isInPopup(target)) return;
    // Forget the last focused element, so that focus is not pulled back if Tab moves it out of the page.
    focusPath = [];
    observe();
  };
  const stop = new AbortController();
  const options = { capture: true, signal: stop.signal };
  watchKeys(onKey, stop.signal);
  addEventListener('focusin', noteFocus, options);
  addEventListener('focus', checkFocus, options);
  addEventListener('pointerdown', () => (focusPath = enterPath = null), options);
  return () => {
    stop.abort();
    unsubscribe();
    observer.disconnect();
    restoring.cancel();
  };
}

function noteFocus(event: FocusEvent): void {
  if (focusPath === null || isInPopup(event.target)) return;
  focusPath = pathOf(event);
}

const isInPopup = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest(POPUPS) !== null;
