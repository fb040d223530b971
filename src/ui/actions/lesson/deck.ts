// Shares a presenter's remote with the slide deck that embeds this frame. hosting.md describes the messages and the
// deck's side.

import { FIELDS, hasModifier, isInside, listenToKeys, PAGE_KEYS } from '../../navigation/keys.ts';
import { isEmbedded, routeNow } from '../../navigation/navigate.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { isAtEnd, type DeckDirection } from './deck-turns.ts';
import { nextStep, playScene } from './scene-player.ts';
import { hasFailed, step } from './presentation-steps.ts';
import { toggleBlack, usePresentation } from './presentation.ts';

/** A screen that handles its own steps, because it shows no live cluster. */
interface SteppedScreen {
  /** Whether the screen is still loading and cannot handle a press yet. */
  readonly isComing: boolean;
  readonly enter: (end: 'first' | 'last') => void;
  /** Returns whether the screen handled the press. */
  readonly take: (direction: DeckDirection) => boolean;
}

/** Undefined until the frame has joined the deck. */
let shown: Live | SteppedScreen | null | undefined;
/** The position at which the URL opened the lesson. */
let start: SceneAnchor = {};
/** Until a deck says where to begin, the parent page may be an article, so Loom keeps handling the keys. */
let hasDeck = false;
/** The end from which the deck entered the slide, kept until the lesson can go there. */
let entry: 'first' | 'last' | null = null;
let hasPlayed = false;
/** A press that the deck sent before it received `ready`. The lesson was already visible, so the press counts. */
let earlyPress: DeckDirection | null = null;

/** These messages reveal nothing, so they may go to a parent of any origin. */
const postToDeck = (word: DeckDirection | 'ready' | 'taken'): void =>
  parent.postMessage({ loom: word }, '*');

const steppedScreen = (): SteppedScreen | null => (shown && 'take' in shown ? shown : null);

export const isInDeck = (): boolean => hasDeck;

/** Call this in a frame that has reloaded itself. If it sent `ready` again, the deck would restart the slide. */
export function stayInDeck(): void {
  hasDeck = true;
}

/** Call it with whatever the frame shows, or with null for an error, before the audience can see it. */
export function joinDeck(next: Live | SteppedScreen | null): void {
  const hasJoined = shown !== undefined;
  shown = next;
  if (hasJoined && hasDeck && steppedScreen()) settle();
  if (hasJoined || !isEmbedded()) return;
  const route = routeNow();
  if (route.screen === 'scene') start = route.place ?? {};
  addEventListener('message', onMessage);
  listenToKeys('deck', (event) => {
    const direction = hasDeck && !hasModifier(event) ? directionOf(event) : undefined;
    return direction === undefined ? null : () => turn(direction);
  });
  useScene.subscribe(({ phase }, before) => {
    if (hasDeck && phase !== before.phase) settle();
  });
  postToDeck(hasDeck ? 'taken' : 'ready');
}

const ARROWS: Readonly<Record<string, DeckDirection>> = { ArrowRight: 'next', ArrowLeft: 'prev' };

/** A focused control keeps the arrow keys but not the page keys, because it would otherwise trap the remote. */
function directionOf(event: KeyboardEvent): DeckDirection | undefined {
  const needsArrows = isInside(event, `${FIELDS}, [role="slider"], [role="grid"]`);
  return PAGE_KEYS[event.key] ?? (needsArrows ? undefined : ARROWS[event.key]);
}

function onMessage({ source, data }: MessageEvent<{ readonly loom?: unknown } | null>): void {
  if (source !== parent) return;
  const word = data?.loom;
  if (word === 'first' || word === 'last') {
    hasDeck = true;
    hasPlayed = false;
    entry = word;
    settle();
    if (earlyPress !== null) turn(earlyPress);
    earlyPress = null;
  } else if (word === 'next' || word === 'prev') {
    if (hasDeck) turn(word);
    else earlyPress = word;
  }
}

/** A lesson that is still loading does not respond, so that the deck can leave one that never loads. */
function isLoading(): boolean {
  const { scene, phase } = useScene.getState();
  return steppedScreen()?.isComing ?? (scene !== null && phase === 'coming');
}

/** Responds to the deck, and moves the lesson to the end from which the deck entered. */
function settle(): void {
  const own = steppedScreen();
  // Enter before the picture appears, so that the audience does not glimpse the ending.
  if (own !== null && entry !== null) {
    own.enter(entry);
    entry = null;
  }
  if (isLoading()) return;
  postToDeck('taken');
  const state = useScene.getState();
  const { scene, phase } = state;
  if (entry === null || scene === null) return;
  if (phase === 'running') return nextStep();
  const isThere = isAtEnd(state, entry === 'first' ? 'prev' : 'next', start);
  const place = entry === 'first' ? start : { step: scene.script.length };
  entry = null;
  if (!isThere) playScene(scene, place).catch(reportFailure);
}

function turn(direction: DeckDirection): void {
  if (!shown || ('session' in shown && hasFailed(shown))) postToDeck(direction);
  else if (!isLoading()) postToDeck(take(shown, direction) ? 'taken' : direction);
}

/** Returns whether Loom handled the press. */
function take(live: Live | SteppedScreen, direction: DeckDirection): boolean {
  const state = useScene.getState();
  const { scene } = state;
  if (usePresentation.getState().black) toggleBlack();
  else if ('take' in live) return live.take(direction);
  else if (scene === null) return takeInMoment(live, direction);
  else if (isAtEnd(state, direction, start)) return false;
  else step(live, direction);
  return true;
}

/** A moment has no last step, so one press starts playback and the next one leaves the slide. */
function takeInMoment({ session, source }: Live, direction: DeckDirection): boolean {
  source.lookBack.backToNow();
  if (direction === 'prev' || hasPlayed || session.state().playing) {
    session.stop();
    return false;
  }
  hasPlayed = true;
  session.play();
  return true;
}
