// The one dispatcher for keys that act on the whole page. A key goes to the open scopes in order, until one takes it.

/** These scopes get a key before the element that has the focus, and a key that they take never reaches it. */
const BEFORE_FOCUS = [
  'palette',
  'rule',
  'deck',
  'talk',
  'answers',
  'lesson',
  'first-screen',
  'picture',
  'player',
  'time',
] as const;
/** These scopes get what the element with the focus has let pass. */
const AFTER_FOCUS = ['what-if', 'why', 'cluster', 'ended-talk'] as const;

type Scope = (typeof BEFORE_FOCUS)[number] | (typeof AFTER_FOCUS)[number];

/** Returns what the key does, or null to pass it on. */
export type KeyHandler = (event: KeyboardEvent) => (() => unknown) | null;

const handlers = new Map<Scope, KeyHandler>();

/** Opens a scope until the returned function is called. */
export function listenToKeys(scope: Scope, handler: KeyHandler): () => void {
  handlers.set(scope, handler);
  return () => void (handlers.get(scope) === handler && handlers.delete(scope));
}

/** Returns whether a scope took the key. */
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

/** Safari ends the composition before it reports the key that ended it, and marks that key only with this code. */
const INPUT_METHOD_CODE = 229;

const isComposing = (event: KeyboardEvent): boolean =>
  event.isComposing || event.keyCode === INPUT_METHOD_CODE;

/** The controls that a pointer reached. A menu or a dialog that gives one of them the focus back does not change that. */
const clicked = new WeakSet<EventTarget>();

function followFocus(): void {
  /** It is null if a pointer was used last. */
  let lastKey: string | null = '';
  const onPointer = ({ target }: Event): void => {
    lastKey = null;
    // A menu's button gets the focus only when its menu closes.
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

// Untranslated: it is a selector.
const TEXT_FIELDS =
  'input:not([type="checkbox"], [type="radio"], [type="range"]), textarea, [contenteditable="true"]';

/** Whether this is a Space that belongs to no control. Only a text field, or a control that the keyboard reached, keeps it. */
export function isFreeSpace(event: KeyboardEvent): boolean {
  const { key, target } = event;
  if (key !== ' ' || hasModifier(event) || !(target instanceof Element)) return false;
  return (
    (clicked.has(target) || target.matches('body, [role="dialog"]')) &&
    !isInside(event, TEXT_FIELDS)
  );
}

/** Gives Space to a player with a time of its own, until the returned function is called. No dialog but its `own` lets it through. */
export const listenToSpace = (toggle: () => void, own = 'body'): (() => void) =>
  listenToKeys('player', (event) =>
    // Untranslated: it is a selector.
    isFreeSpace(event) && !isInside(event, `[role="dialog"]:not(${own})`) ? toggle : null,
  );

/** Call it before anything else listens to keys: it hides those of an input method from every field, dialog and shortcut. */
export function startKeys(): void {
  const beforeFocus = (event: KeyboardEvent): void => {
    if (isComposing(event)) event.stopImmediatePropagation();
    else if (dispatch(BEFORE_FOCUS, event)) event.stopPropagation();
  };
  followFocus();
  addEventListener('keydown', beforeFocus, { capture: true });
  addEventListener('keydown', (event) => void dispatch(AFTER_FOCUS, event));
}

/** Shows every key to a listener that takes none away from the scopes, until the signal ends it. */
export const watchKeys = (listener: (event: KeyboardEvent) => void, signal: AbortSignal): void =>
  addEventListener('keydown', listener, { capture: true, signal });

/** Whether Ctrl, ⌘ or Alt is held. Such keys usually belong to the browser. */
export const hasModifier = ({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
  ctrlKey || metaKey || altKey;

export const isInside = ({ target }: KeyboardEvent, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

/** Where letters are text, or belong to a dialog. */
// Untranslated: it is a selector.
export const FIELDS = 'input, textarea, select, [contenteditable="true"], [role="dialog"]';

/** A shortcut with Ctrl, as this keyboard labels it. */
// Untranslated: it names keys.
export const withCommandKey = (key: string): string =>
  /Mac|iPhone|iPad/.test(navigator.userAgent) ? `⌘${key}` : `Ctrl ${key}`;
