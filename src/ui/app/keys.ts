// The keyboard: a key runs the action that has it as its shortcut, while no field has the focus and no dialog is open.

import { perform } from '../actions/table/action.ts';
import { afterFirstScreen } from '../components/later.ts';
import { isFreeSpace, isInside, listenToKeys } from '../navigation/keys.ts';
import { shortcutOf } from '../navigation/shortcut.ts';
import { reportFailure } from '../state/selection/viewer-store.ts';
import type { Live } from '../state/cluster/live.ts';
import type * as tableModule from '../actions/table/table.ts';
import { isStalled } from '../../browser/protocol/downloads.ts';
import { routeNow } from '../navigation/navigate.ts';
import { kindOf } from '../navigation/route.ts';

/** Where arrows move something other than time. */
const MOVES_BY_ARROWS =
  '[role="slider"], [role="tree"], [role="grid"], [role="tablist"], [role="radiogroup"], [role="toolbar"], [role="feed"], .event-rows';

/** Whether a key belongs to the element that has the focus. */
function isTaken(target: EventTarget | null, key: string): boolean {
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

/** The first picture does not need the table, so it is fetched afterward. */
let table: Table | null = null;
const fetchTable = async (): Promise<Table> =>
  (table ??= await import('../actions/table/table.ts'));

/** What a shortcut does, or null if no action has it. One that comes before the table is there waits for it. */
function verbOf(live: Live, shortcut: string): (() => void) | null {
  if (table === null) {
    // Try again must not carry out every key that was pressed in vain.
    if (isStalled()) return null;
    fetchTable()
      .then(() => verbOf(live, shortcut)?.())
      .catch(reportFailure);
    return null;
  }
  const action = table.actionByShortcut(live, shortcut);
  return action === undefined ? null : () => perform(live, action);
}

/** Listens until the returned function is called. */
export function listenToClusterKeys(live: Live): () => void {
  // If this fails, the first key tries again and reports it.
  afterFirstScreen(fetchTable).catch(() => undefined);
  const stopSpace = listenToKeys('time', (event) =>
    // A dialog must not start the time of the cluster behind it.
    isFreeSpace(event) && !isInside(event, '[role="dialog"]') && kindOf(routeNow()) !== 'page'
      ? () => verbOf(live, 'Space')?.()
      : null,
  );
  const stop = listenToKeys('cluster', (event) => {
    const shortcut = shortcutOf(event);
    if (shortcut === null) return null;
    // Alt with a number changes the view from a field too.
    const isFree = event.altKey || !(event.defaultPrevented || isTaken(event.target, event.key));
    return isFree ? verbOf(live, shortcut) : null;
  });
  return () => {
    stop();
    stopSpace();
  };
}
