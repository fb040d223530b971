// Opens an entity's context menu on a right-click, a long press or the menu key.

import { elementOf } from '../../actions/find-element.ts';
import { targetOf } from '../../actions/entity-element.ts';
import { setViewer, type OpenPopup } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { wallClock, type Cancel } from '../../clock/wall-clock.ts';

const LONG_PRESS_MS = 450;
/** Moving a finger farther than this many pixels cancels the long press. */
const MOVE_TOLERANCE = 10;

/** The element that had focus when the menu opened, which gets it back afterward. */
let returnTo: HTMLElement | SVGElement | null = null;

export function restoreFocus(): void {
  if (returnTo?.isConnected) returnTo.focus();
  returnTo = null;
}

/** Opens a menu or a link's settings, either beside an element or at a point. */
export function openAt(
  live: Live,
  opened: Pick<OpenPopup, 'what' | 'target'>,
  at: Element | { readonly x: number; readonly y: number },
): void {
  if (opened.target.type === 'message') live.session.stop();
  const active = document.activeElement;
  if (returnTo === null && (active instanceof HTMLElement || active instanceof SVGElement))
    returnTo = active === document.body ? null : active;
  if (!(at instanceof Element))
    return setViewer({ opened: { ...opened, at: { x: at.x, y: at.y } } });
  const box = at.getBoundingClientRect();
  setViewer({ opened: { ...opened, at: { x: box.left + box.width / 2, y: box.bottom } } });
}

/** Where to open the popup: at the given point, else at the entity, else near the top of the window. */
export function pointOf({ at, target }: OpenPopup): Readonly<{ left: number; top: number }> {
  if (at !== undefined) return { left: at.x, top: at.y };
  const box = elementOf(target, document.body)?.getBoundingClientRect();
  if (box === undefined) return { left: innerWidth / 2, top: innerHeight / 4 };
  return { left: box.left + box.width / 2, top: box.top + box.height / 2 };
}

/** Opens context menus on right-clicks, long presses and the menu key, until the returned function is called. */
export function listenToMenus(live: Live): () => void {
  const stop = new AbortController();
  const { signal } = stop;
  const onMenu = (event: MouseEvent) => {
    const found = targetOf(event.target);
    if (found === null || event.defaultPrevented) return;
    event.preventDefault();
    const [target, element] = found;
    const byKey = event.clientX === 0 && event.clientY === 0;
    const at = byKey ? element : { x: event.clientX, y: event.clientY };
    openAt(live, { what: 'menu', target }, at);
  };
  document.addEventListener('contextmenu', onMenu, { signal });
  listenToLongPresses(live, signal);
  return () => stop.abort();
}

function listenToLongPresses(live: Live, signal: AbortSignal): void {
  let cancelTimer: Cancel | undefined;
  let from = { x: 0, y: 0 };
  let opened = false;
  const cancel = (): void => cancelTimer?.();
  const onDown = (event: PointerEvent) => {
    cancel();
    opened = false;
    const found = event.pointerType === 'touch' ? targetOf(event.target) : null;
    if (found === null) return;
    from = { x: event.clientX, y: event.clientY };
    cancelTimer = wallClock.after(LONG_PRESS_MS, () => {
      opened = true;
      openAt(live, { what: 'menu', target: found[0] }, from);
    });
  };
  const onMove = (event: PointerEvent) => {
    if (Math.hypot(event.clientX - from.x, event.clientY - from.y) > MOVE_TOLERANCE) cancel();
  };
  // Lifting the finger that opened the menu must not count as a click.
  const onClick = (event: MouseEvent) => {
    if (!opened) return;
    opened = false;
    event.preventDefault();
    event.stopPropagation();
  };
  // Lifting the finger must not focus the element under it either, which would close the menu.
  const onMouseDown = (event: MouseEvent) => {
    if (opened) event.preventDefault();
  };
  document.addEventListener('mousedown', onMouseDown, { signal, capture: true });
  document.addEventListener('pointerdown', onDown, { signal });
  document.addEventListener('pointermove', onMove, { signal });
  document.addEventListener('pointerup', cancel, { signal });
  document.addEventListener('pointercancel', cancel, { signal });
  document.addEventListener('click', onClick, { signal, capture: true });
}
