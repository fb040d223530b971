// Handles keyboard shortcuts by running the matching action, unless a field has focus or a dialog is open.

import { perform } from '../actions/table/action.ts';
import { afterFirstScreen } from '../components/lazy-component.ts';
import { isFreeSpace, isInside, listenToKeys } from '../navigation/keys.ts';
import { shortcutOf } from '../navigation/shortcut.ts';
import { reportFailure } from '../state/selection/viewer-store.ts';
import type { Live } from '../state/cluster/live.ts';
import type * as tableModule from '../actions/table/action-table.ts';
import { isStalled } from '../../browser/protocol/downloads.ts';
import { onceBeyondFirstScreen, routeNow } from '../navigation/navigate.ts';
import { routeKindOf } from '../navigation/route.ts';

/** Elements in which the arrow keys do something other than move time. */
const MOVES_BY_ARROWS =
  '[role="slider"], [role="tree"], [role="grid"], [role="tablist"], [role="radiogroup"], [role="toolbar"], [role="feed"], .event-rows';

/** Checks whether the focused element handles this key itself. */
function handlesKey(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof HTMLElement) && !(target instanceof SVGElement)) return false;
  if (target.closest('[role="dialog"], [role="menu"], [role="listbox"]:not(svg)') !== null)
    return true;
  if (target.closest('input, textarea, select, [contenteditable="true"]') !== null) return true;
  if (/^(?:Arrow|Home|End)/.test(key) && target.closest(MOVES_BY_ARROWS) !== null) return true;
  if (key === ' ')
    return target.closest('button, summary, [role="button"], [role="combobox"]') !== null;
  return target.closest('[role="slider"]') !== null && (key === '+' || key === '-');
}

type Table = typeof tableModule;

/** The first screen does not need the action table, so it is loaded afterward. */
let table: Table | null = null;
const fetchTable = async (): Promise<Table> =>
  (table ??= await import('../actions/table/action-table.ts'));

/** Returns a shortcut's handler, or null if there is none. A key pressed before the table has loaded runs afterward. */
function handlerOf(live: Live, shortcut: string): (() => void) | null {
  if (table === null) {
    // Drop the key while loading is stalled, or “Try again” would run every key pressed in the meantime.
    if (isStalled()) return null;
    fetchTable()
      .then(() => handlerOf(live, shortcut)?.())
      .catch(reportFailure);
    return null;
  }
  const action = table.actionByShortcut(live, shortcut);
  return action === undefined ? null : () => perform(live, action);
}

/** Handles the cluster's keyboard shortcuts until the returned function is called. */
export function listenToClusterKeys(live: Live): () => void {
  // Ignore a failed prefetch. The first key press retries the load and reports any error.
  const stopPrefetch = onceBeyondFirstScreen(
    () => void afterFirstScreen(fetchTable).catch(() => undefined),
  );
  const stopSpace = listenToKeys('time', (event) =>
    // Space in a dialog must not start the cluster behind it.
    isFreeSpace(event) && !isInside(event, '[role="dialog"]') && routeKindOf(routeNow()) !== 'page'
      ? () => handlerOf(live, 'Space')?.()
      : null,
  );
  const stop = listenToKeys('cluster', (event) => {
    const shortcut = shortcutOf(event);
    if (shortcut === null) return null;
    // Alt plus a number switches the view even while a field has focus.
    const isUnhandled =
      event.altKey || !(event.defaultPrevented || handlesKey(event.target, event.key));
    return isUnhandled ? handlerOf(live, shortcut) : null;
  });
  return () => {
    stopPrefetch();
    stop();
    stopSpace();
  };
}
