// Dispatches all page-wide keyboard shortcuts. A scope is a part of the page that can register one key handler, such as
// `talk` (presentation mode) or `deck` (a slide deck that embeds Loom). Each key press is offered to the scopes in a
// fixed order, until one handles it.

/** The scopes that get a key before the focused element, in order. If one handles the key, the element never sees it. */
const BEFORE_FOCUS = [
  'palette',
  'rule',
  'deck',
  'talk',
  'schedule',
  'countdown',
  'answers',
  'lesson',
  'first-screen',
  'picture',
  'player',
  'time',
] as const;
/** The scopes that get a key only if the focused element lets the event bubble up. */
const AFTER_FOCUS = ['what-if', 'why', 'step', 'cluster', 'ended-talk'] as const;

type Scope = (typeof BEFORE_FOCUS)[number] | (typeof AFTER_FOCUS)[number];

/** Returns the action to run for a key press, or null to pass the event to the next handler. */
export type KeyHandler = (event: KeyboardEvent) => (() => unknown) | null;

const handlers = new Map<Scope, KeyHandler>();

/** Registers the handler for a scope. Returns a function that removes it. */
export function listenToKeys(scope: Scope, handler: KeyHandler): () => void {
  handlers.set(scope, handler);
  return () => {
    if (handlers.get(scope) === handler) handlers.delete(scope);
  };
}

/** Offers the event to each scope's handler in turn, and returns whether one of them handled it. */
function dispatch(scopes: readonly Scope[], event: KeyboardEvent): boolean {
  for (const scope of scopes) {
    const act = handlers.get(scope)?.(event) ?? null;
    if (act === null) continue;
    event.preventDefault();
    act();
    return true;
  }
  return false;
}

/**
 * The key code reported when an input method handles a key. Safari clears `isComposing` before it reports the key that
 * ends a composition, so this code is the only way to recognize it.
 */
const INPUT_METHOD_CODE = 229;

const isComposing = (event: KeyboardEvent): boolean =>
  event.isComposing || event.keyCode === INPUT_METHOD_CODE;

/**
 * The controls that the user reached with a pointer rather than the keyboard. A control stays in this set when a
 * closing menu or dialog returns the focus to it.
 */
const clicked = new WeakSet<EventTarget>();

function trackClickedControls(): void {
  /** The last key pressed, or null if a pointer has been used since. */
  let lastKey: string | null = '';
  const onPointer = ({ target }: Event): void => {
    lastKey = null;
    // Record the control right away, because a menu's button does not get the focus until the menu closes.
    if (target instanceof Element) clicked.add(target.closest('button, [tabindex]') ?? target);
  };
  const onKey = ({ key, target }: KeyboardEvent): void => {
    if (lastKey === null && target !== null) clicked.add(target);
    lastKey = key;
  };
  const onFocus = ({ target }: Event): void => {
    if (target !== null && /^(?:Tab|Arrow|Home|End)/.test(lastKey ?? '')) clicked.delete(target);
  };
  addEventListener('pointerdown', onPointer, { capture: true });
  addEventListener('keydown', onKey, { capture: true });
  addEventListener('focusin', onFocus, { capture: true });
}

// Untranslated: this is a CSS selector.
const TEXT_FIELDS =
  'input:not([type="checkbox"], [type="radio"], [type="range"]), textarea, [contenteditable="true"]';

/**
 * Whether this is a press of Space that the page may use as a shortcut. Space keeps its usual meaning in a text field,
 * and on a control that the user reached with the keyboard.
 */
export function isFreeSpace(event: KeyboardEvent): boolean {
  const { key, target } = event;
  if (key !== ' ' || hasModifier(event) || !(target instanceof Element)) return false;
  return (
    (clicked.has(target) || target.matches('body, h1, h2, [role="dialog"]')) &&
    !isInside(event, TEXT_FIELDS)
  );
}

/**
 * Makes Space call `toggle`, to start or pause playback. Space is ignored inside dialogs, except for the one that matches
 * the selector `playerDialog`. Returns a function that stops listening.
 */
export const listenToSpace = (toggle: () => void, playerDialog = 'body'): (() => void) =>
  listenToKeys('player', (event) =>
    // Untranslated: this is a CSS selector.
    isFreeSpace(event) && !isInside(event, `[role="dialog"]:not(${playerDialog})`) ? toggle : null,
  );

/**
 * Starts the dispatcher. Call this before adding any other key listener, so that it can hide an input method's
 * keystrokes from the handlers of fields, dialogs and shortcuts.
 */
export function startKeys(): void {
  const beforeFocus = (event: KeyboardEvent): void => {
    if (isComposing(event)) event.stopImmediatePropagation();
    else if (dispatch(BEFORE_FOCUS, event)) event.stopPropagation();
  };
  trackClickedControls();
  addEventListener('keydown', beforeFocus, { capture: true });
  addEventListener('keydown', (event) => void dispatch(AFTER_FOCUS, event));
}

/** Calls `listener` on each key press until `signal` is aborted. Shortcuts keep working as usual. */
export const watchKeys = (listener: (event: KeyboardEvent) => void, signal: AbortSignal): void =>
  addEventListener('keydown', listener, { capture: true, signal });

/** Whether Ctrl, ⌘ or Alt is held. Such keys usually belong to the browser. */
export const hasModifier = ({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
  ctrlKey || metaKey || altKey;

/** The keys that a presentation clicker sends, and the direction of each. */
export const PAGE_KEYS: Readonly<Record<string, 'next' | 'prev'>> = {
  PageDown: 'next',
  PageUp: 'prev',
};

/** Calls `turn` on Page Up and Page Down, until the returned function is called. */
export const listenToPageKeys = (turn: (direction: 'next' | 'prev') => void): (() => void) =>
  listenToKeys('talk', (event) => {
    const direction = PAGE_KEYS[event.key];
    return direction === undefined || hasModifier(event) ? null : () => turn(direction);
  });

export const isInside = ({ target }: KeyboardEvent, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

/** Matches form fields and dialogs, where typed letters must not trigger the page's shortcuts. */
// Untranslated: this is a CSS selector.
export const FIELDS = 'input, textarea, select, [contenteditable="true"], [role="dialog"]';

/** Returns a shortcut's label, with ⌘ on Apple devices and Ctrl elsewhere. */
// Untranslated: it names keys.
export const withCommandKey = (key: string): string =>
  /Mac|iPhone|iPad/.test(navigator.userAgent) ? `⌘${key}` : `Ctrl ${key}`;
