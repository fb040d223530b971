// Shares a presentation clicker's key presses between Loom and the slide deck that embeds it in an iframe. hosting.md
// describes the messages and what the deck must do.

import { FIELDS, hasModifier, isInside, listenToKeys, PAGE_KEYS } from '../../navigation/keys.ts';
import { isEmbedded, routeNow } from '../../navigation/navigate.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { isAtEnd, type DeckDirection } from './deck-turns.ts';
import { nextStep, playScene } from './scene-player.ts';
import { finishStep, hasFailed, step } from './presentation-steps.ts';
import { toggleBlack, usePresentation } from './presentation.ts';

/** A screen that handles stepping forward and back itself, because it shows no live cluster. */
interface SteppedScreen {
  /** Whether the screen is still loading and cannot handle a press yet. */
  readonly isLoading: boolean;
  readonly enter: (end: 'first' | 'last') => void;
  /** Returns whether the screen handled the press. */
  readonly take: (direction: DeckDirection) => boolean;
}

/** What this frame is showing: null for an error, and undefined until `joinDeck` is called. */
let content: Live | SteppedScreen | null | undefined;
/** The position at which the URL opened the lesson. */
let start: SceneAnchor = {};
/** Whether the parent page has identified itself as a slide deck. Until then, Loom handles the keys itself. */
let hasDeck = false;
/** Whether to show the lesson's first or last step, as the deck requested. It is kept until the lesson has loaded. */
let requestedEnd: 'first' | 'last' | null = null;
/** Whether a press has already started playback on a slide that shows a run instead of a lesson. */
let hasPlayed = false;
/** A key press that the deck forwarded before it received `ready`. It is handled once the deck has identified itself. */
let earlyPress: DeckDirection | null = null;

/** Posts to the parent page. Any origin is allowed, because these messages contain nothing sensitive. */
const postToDeck = (message: DeckDirection | 'ready' | 'taken'): void =>
  parent.postMessage({ loom: message }, '*');

const steppedScreen = (): SteppedScreen | null => (content && 'take' in content ? content : null);

export const isInDeck = (): boolean => hasDeck;

/** Rejoins the deck after the frame has reloaded itself, without resending `ready`, which would restart the slide. */
export function stayInDeck(): void {
  hasDeck = true;
}

/** Connects the frame's content (null if it is an error) to the parent slide deck. Call it before the content becomes visible. */
export function joinDeck(next: Live | SteppedScreen | null): void {
  const hasJoined = content !== undefined;
  content = next;
  if (hasJoined && hasDeck && steppedScreen()) syncWithDeck();
  if (hasJoined || !isEmbedded()) return;
  const route = routeNow();
  if (route.screen === 'scene') start = route.place ?? {};
  addEventListener('message', onMessage);
  listenToKeys('deck', (event) => {
    const direction = hasDeck && !hasModifier(event) ? directionOf(event) : undefined;
    return direction === undefined ? null : () => onPress(direction);
  });
  useScene.subscribe(({ phase }, before) => {
    if (hasDeck && phase !== before.phase) syncWithDeck();
  });
  postToDeck(hasDeck ? 'taken' : 'ready');
}

const ARROWS: Readonly<Record<string, DeckDirection>> = { ArrowRight: 'next', ArrowLeft: 'prev' };

/** A focused control keeps the arrow keys, but Page Up and Page Down pass through so that a clicker keeps working. */
function directionOf(event: KeyboardEvent): DeckDirection | undefined {
  const needsArrows = isInside(event, `${FIELDS}, [role="slider"], [role="grid"]`);
  return PAGE_KEYS[event.key] ?? (needsArrows ? undefined : ARROWS[event.key]);
}

function onMessage({ source, data }: MessageEvent<{ readonly loom?: unknown } | null>): void {
  if (source !== parent) return;
  const message = data?.loom;
  if (message === 'first' || message === 'last') {
    hasDeck = true;
    hasPlayed = false;
    requestedEnd = message;
    syncWithDeck();
    if (earlyPress !== null) onPress(earlyPress);
    earlyPress = null;
  } else if (message === 'next' || message === 'prev') {
    if (hasDeck) onPress(message);
    else earlyPress = message;
  }
}

/** While the lesson is loading, the deck gets no reply, so that it can move past a lesson that never loads. */
function isLoading(): boolean {
  const { scene, phase } = useScene.getState();
  return steppedScreen()?.isLoading ?? (scene !== null && phase === 'coming');
}

/** Replies to the deck, and moves the lesson to its first or last step as the deck requested. */
function syncWithDeck(): void {
  const screen = steppedScreen();
  // Jump to the requested first or last step even while loading, so that the audience does not glimpse the ending.
  if (screen !== null && requestedEnd !== null) {
    screen.enter(requestedEnd);
    requestedEnd = null;
  }
  if (isLoading()) return;
  postToDeck('taken');
  const state = useScene.getState();
  const { scene, phase } = state;
  if (requestedEnd === null || scene === null) return;
  if (phase === 'running') return nextStep();
  const isThere = isAtEnd(state, requestedEnd === 'first' ? 'prev' : 'next', start);
  const place = requestedEnd === 'first' ? start : { step: scene.script.length };
  requestedEnd = null;
  if (!isThere) playScene(scene, place).catch(reportFailure);
}

/** Replies `taken` if Loom handled the press, and otherwise returns the press to the deck, which changes the slide. */
function onPress(direction: DeckDirection): void {
  if (!content || ('session' in content && hasFailed(content))) postToDeck(direction);
  else if (!isLoading()) postToDeck(handlePress(content, direction) ? 'taken' : direction);
}

/** Returns whether Loom handled the press. */
function handlePress(shownContent: Live | SteppedScreen, direction: DeckDirection): boolean {
  const state = useScene.getState();
  const { scene } = state;
  if (usePresentation.getState().black) toggleBlack();
  else if ('take' in shownContent) return shownContent.take(direction);
  else if (scene === null) return handleInRun(shownContent, direction);
  else if (direction === 'next' && finishStep(shownContent)) return true;
  else if (isAtEnd(state, direction, start)) return false;
  else step(shownContent, direction);
  return true;
}

/**
 * Handles a key press in an embedded run that has no lesson steps. The first press starts playback, and the next leaves
 * the slide.
 */
function handleInRun({ session, source }: Live, direction: DeckDirection): boolean {
  source.lookBack.backToNow();
  if (direction === 'prev' || hasPlayed || session.state().playing) {
    session.stop();
    return false;
  }
  hasPlayed = true;
  session.play();
  return true;
}
