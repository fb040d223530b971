// The keyboard: single keys act where no field has the focus and no dialog is open. The manual lists them in views.md.

import { openHelp, routeNow } from '../navigation/navigate.ts';
import { hasModifier, listenToKeys } from '../navigation/keys.ts';
import { isExercise } from '../navigation/route.ts';
import { askWhy } from '../actions/ask-why.ts';
import { openWhatIf } from '../actions/open-what-if.ts';
import { mapViewNow, regionNow } from '../world/use-view.ts';
import { mapRegions } from '../../projections/cluster/region-map.ts';
import { openConsole } from '../controls/console/console-log.ts';
import { FAULT_KEYS, putDown } from '../controls/faults/fault-keys.ts';
import { pointAtNumber } from '../controls/faults/touch.ts';
import { lookAtPrevious, runToNext } from '../actions/run-on.ts';
import { share } from '../controls/share.tsx';
import { undoNewest } from '../controls/undo-toast.tsx';
import { stepped } from '../viewer/speed.ts';
import { moveByKey } from '../views/timeline/move-by-key.ts';
import type { Live } from '../world/live.ts';
import { TIMER_GESTURES } from '../controls/raft/timers.ts';
import { toggleTime } from '../actions/playground.ts';
import { nodesOf } from '../world/readings.ts';
import { act, runLine } from '../actions/tools.ts';
import { setTheme, setViewer, useViewer, type StageView } from '../viewer/viewer-store.ts';
import { toggleEventColumns, toggleSide, toggleSideHidden } from '../viewer/panels.ts';

type Act = (live: Live) => void;

/** RaftScope's letters; its R is in faults/fault-keys.ts. */
const TIMER_KEYS: Readonly<Record<string, Act>> = {
  ...Object.fromEntries(
    TIMER_GESTURES.map(({ key, line }): [string, Act] => [
      key.toLowerCase(),
      (live) => void runLine(live.session, `${line} r${regionNow(live)}`),
    ]),
  ),
  e: (live) => {
    const { session, source } = live;
    const { selection } = useViewer.getState();
    if (selection?.type !== 'node' || source.world.nodes[selection.node]?.kind !== 'store') return;
    void act(session, { type: 'campaign', node: selection.node, region: regionNow(live) });
  },
};

const ACTIONS: Readonly<Record<string, Act>> = {
  ' ': ({ session, source }) =>
    source.looking === null ? toggleTime(session) : source.lookBack.toggleReplay(),
  '.': ({ session, source }) =>
    source.looking === null ? void session.step() : source.lookBack.step(1),
  ',': ({ source }) => source.lookBack.step(-1),
  n: (live) => void runToNext(live),
  N: (live) => lookAtPrevious(live),
  '-': ({ session }) => session.setSpeed(stepped(session.state().speed, -1)),
  '−': ({ session }) => session.setSpeed(stepped(session.state().speed, -1)),
  '+': ({ session }) => session.setSpeed(stepped(session.state().speed, 1)),
  '=': ({ session }) => session.setSpeed(stepped(session.state().speed, 1)),
  S: ({ session }) => session.setAutoPace(!session.state().autoPace),
  ...FAULT_KEYS,
  ...TIMER_KEYS,
  m: (live) => void import('../views/bank/move-money.ts').then((bank) => bank.moveMoney(live)),
  M: (live) => void import('../views/bank/move-money.ts').then((bank) => bank.moveTogether(live)),
  c: ({ session }) => void share(session),
  y: (live) => askWhy(live),
  i: ({ session, source }) => openWhatIf(session, { at: source.shownAt() }),
  w: () => document.getElementById('client-key')?.focus(),
  '/': openConsole,
  '\\': toggleSideHidden,
  l: toggleEventColumns,
  g: () => toggleSide('legend'),
  D: () => setTheme(useViewer.getState().theme === 'dark' ? 'light' : 'dark'),
  T: () => {
    const { weaveShows } = useViewer.getState();
    setViewer({ view: 'weave', weaveShows: weaveShows === 'stores' ? 'transactions' : 'stores' });
  },
  '[': (live) => turnRegion(live, -1),
  ']': (live) => turnRegion(live, 1),
  '?': () => openHelp('views.md#keyboard'),
  Escape: putDown,
};

function chooseNumber(live: Live, digit: string): void {
  const node = `s${digit}`;
  if (!nodesOf(live.source.world, 'store').some((store) => store.id === node)) return;
  pointAtNumber(live, node);
}

/** Where arrows move something else than time. */
const MOVES_BY_ARROWS =
  '[role="slider"], [role="tree"], [role="grid"], [role="tablist"], [role="radiogroup"], [role="toolbar"], [role="feed"], .event-rows';

/** True where a key belongs to the element that has the focus. */
function isTaken(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof HTMLElement) && !(target instanceof SVGElement)) return false;
  if (target.closest('[role="dialog"], [role="menu"], [role="listbox"]:not(svg)') !== null)
    return true;
  if (target.closest('input, textarea, select, [contenteditable="true"]') !== null) return true;
  // Answers are read and copied: what is typed there is meant for the line below them.
  if (target.closest('.console-out') !== null) return key !== '/';
  if (/^(?:Arrow|Home|End)/.test(key) && target.closest(MOVES_BY_ARROWS) !== null) return true;
  // A button's own keys, a slider's own keys.
  if (key === ' ') return target.closest('button, [role="button"], [role="combobox"]') !== null;
  return target.closest('[role="slider"]') !== null && (key === '+' || key === '-');
}

/** A thing in the picture that is chosen by a press, though it is no real button. */
const THINGS = '[role="button"]:not(button), [role="gridcell"]';

/**
 * Runs or stops time by Space, also where a click has left the focus on a thing of the picture: there Space would only
 * choose it again. Where the Tab key led to it, Space is its own.
 */
function listenToSpace(live: Live): () => void {
  let clicked = false;
  const noteClick = (): void => void (clicked = true);
  document.addEventListener('pointerdown', noteClick, { capture: true });
  const stop = listenToKeys('picture', ({ key, target }) => {
    if (/^(?:Tab|Arrow)/.test(key)) clicked = false;
    const isOnThing = clicked && target instanceof Element && target.matches(THINGS);
    return key === ' ' && isOnThing ? () => ACTIONS[' ']?.(live) : null;
  });
  return () => {
    stop();
    document.removeEventListener('pointerdown', noteClick, { capture: true });
  };
}

const isUndo = (event: KeyboardEvent): boolean =>
  event.key === 'z' && (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey;

/** To the Region before or behind, in the order of the keyspace. */
function turnRegion({ source }: Live, by: 1 | -1): void {
  const ids = mapRegions(source.world).map(({ id }) => id);
  if (ids.length < 2) return;
  const { region } = useViewer.getState();
  const at = region === null ? (by > 0 ? -1 : 0) : ids.indexOf(region);
  setViewer({ region: ids[(at + by + ids.length) % ids.length] ?? null });
}

const VIEW_KEYS: Readonly<Record<string, StageView>> = {
  Digit1: 'ring',
  Digit2: 'weave',
  Digit3: 'chronicle',
  Digit4: 'map',
  Digit5: 'spacetime',
};

/** Alt with a number changes the view, also in a field. */
function viewAction({ altKey, ctrlKey, metaKey, code }: KeyboardEvent): Act | null {
  const view = altKey && !ctrlKey && !metaKey ? VIEW_KEYS[code] : undefined;
  if (view === undefined) return null;
  return () => setViewer({ view: view === 'map' ? mapViewNow() : view });
}

function actionOf(event: KeyboardEvent): Act | null {
  const { key, shiftKey } = event;
  if (event.defaultPrevented || isTaken(event.target, key)) return null;
  if (isUndo(event)) return (live) => void undoNewest(live);
  if (hasModifier(event)) return null;
  if (/^[1-9]$/.test(key)) return (live) => chooseNumber(live, key);
  if (/^(?:ArrowLeft|ArrowRight|Home|End)$/.test(key))
    return ({ source }) => void moveByKey(source, key, shiftKey);
  return ACTIONS[key] ?? ACTIONS[shiftKey ? '' : key.toLowerCase()] ?? null;
}

/** Listens until the returned function is called. */
export function listenToClusterKeys(live: Live): () => void {
  const stopSpace = listenToSpace(live);
  const stop = listenToKeys('cluster', (event) => {
    // An exercise hides the cluster, and a stray key must not act on it.
    const action = isExercise(routeNow()) ? null : (viewAction(event) ?? actionOf(event));
    return action && (() => action(live));
  });
  return () => {
    stop();
    stopSpace();
  };
}
