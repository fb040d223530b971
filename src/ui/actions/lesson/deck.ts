// Shares a presenter's remote with the slide deck that embeds this frame. hosting.md describes the messages and the
// deck's side.

import { FIELDS, hasModifier, isInside, listenToKeys, PAGE_KEYS } from '../../navigation/keys.ts';
import { isEmbedded, routeNow } from '../../navigation/navigate.ts';
import type { Place } from '../../navigation/route.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { isAtEnd, type Way } from './deck-turns.ts';
import { nextStep, playScene } from './scene-player.ts';
import { hasFailed, step } from './talk-steps.ts';
import { toggleBlack, useTalk } from './talk.ts';

/** A screen that handles its own steps, because it shows no live cluster. */
interface OwnSteps {
  /** Whether the screen is still loading and cannot handle a press yet. */
  readonly isComing: boolean;
  readonly enter: (end: 'first' | 'last') => void;
  /** Returns whether the screen handled the press. */
  readonly take: (way: Way) => boolean;
}

/** Undefined until the frame has joined the deck. */
let shown: Live | OwnSteps | null | undefined;
/** The position at which the URL opened the lesson. */
let start: Place = {};
/** Until a deck says where to begin, the parent page may be an article, so Loom keeps handling the keys. */
let hasDeck = false;
/** The end from which the deck entered the slide, kept until the lesson can go there. */
let entry: 'first' | 'last' | null = null;
let hasPlayed = false;
/** A press that the deck sent before it received `ready`. The lesson was already visible, so the press counts. */
let earlyPress: Way | null = null;

/** These messages reveal nothing, so they may go to a parent of any origin. */
const tell = (word: Way | 'ready' | 'taken'): void => parent.postMessage({ loom: word }, '*');

const ownSteps = (): OwnSteps | null => (shown && 'take' in shown ? shown : null);

export const isInDeck = (): boolean => hasDeck;

/** Call this in a frame that has reloaded itself. If it sent `ready` again, the deck would restart the slide. */
export function stayInDeck(): void {
  hasDeck = true;
}

/** Call it with whatever the frame shows, or with null for an error, before the audience can see it. */
export function joinDeck(next: Live | OwnSteps | null): void {
  const hasJoined = shown !== undefined;
  shown = next;
  if (hasJoined && hasDeck && ownSteps()) settle();
  if (hasJoined || !isEmbedded()) return;
  const route = routeNow();
  if (route.screen === 'scene') start = route.place ?? {};
  addEventListener('message', hear);
  listenToKeys('deck', (event) => {
    const way = hasDeck && !hasModifier(event) ? wayOf(event) : undefined;
    return way === undefined ? null : () => turn(way);
  });
  useScene.subscribe(({ phase }, before) => {
    if (hasDeck && phase !== before.phase) settle();
  });
  tell(hasDeck ? 'taken' : 'ready');
}

const ARROWS: Readonly<Record<string, Way>> = { ArrowRight: 'next', ArrowLeft: 'prev' };

/** A focused control keeps the arrow keys but not the page keys, because it would otherwise trap the remote. */
function wayOf(event: KeyboardEvent): Way | undefined {
  const needsArrows = isInside(event, `${FIELDS}, [role="slider"], [role="grid"]`);
  return PAGE_KEYS[event.key] ?? (needsArrows ? undefined : ARROWS[event.key]);
}

function hear({ source, data }: MessageEvent<{ readonly loom?: unknown } | null>): void {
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
function isComing(): boolean {
  const { scene, phase } = useScene.getState();
  return ownSteps()?.isComing ?? (scene !== null && phase === 'coming');
}

/** Responds to the deck, and moves the lesson to the end from which the deck entered. */
function settle(): void {
  const own = ownSteps();
  // Enter before the picture appears, so that the audience does not glimpse the ending.
  if (own !== null && entry !== null) {
    own.enter(entry);
    entry = null;
  }
  if (isComing()) return;
  tell('taken');
  const state = useScene.getState();
  const { scene, phase } = state;
  if (entry === null || scene === null) return;
  if (phase === 'running') return nextStep();
  const isThere = isAtEnd(state, entry === 'first' ? 'prev' : 'next', start);
  const place = entry === 'first' ? start : { step: scene.script.length };
  entry = null;
  if (!isThere) playScene(scene, place).catch(reportFailure);
}

function turn(way: Way): void {
  if (!shown || ('session' in shown && hasFailed(shown))) tell(way);
  else if (!isComing()) tell(take(shown, way) ? 'taken' : way);
}

/** Returns whether Loom handled the press. */
function take(live: Live | OwnSteps, way: Way): boolean {
  const state = useScene.getState();
  const { scene } = state;
  if (useTalk.getState().black) toggleBlack();
  else if ('take' in live) return live.take(way);
  else if (scene === null) return takeInMoment(live, way);
  else if (isAtEnd(state, way, start)) return false;
  else step(live, way);
  return true;
}

/** A moment has no last step, so one press starts playback and the next one leaves the slide. */
function takeInMoment({ session, source }: Live, way: Way): boolean {
  source.lookBack.backToNow();
  if (way === 'prev' || hasPlayed || session.state().playing) {
    session.stop();
    return false;
  }
  hasPlayed = true;
  session.play();
  return true;
}
