// Handles the keys in presentation mode, including those sent by Logitech (R400, R500) and Kensington remotes. They take
// priority over other shortcuts, but the letter keys for faults keep working.

import { openHelp, routeNow } from '../../navigation/navigate.ts';
import { isFreeSpace, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { routeKindOf } from '../../navigation/route.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { optionKeys } from '../../actions/lesson/slide-text.ts';
import {
  chooseOption,
  stopPresenting,
  fullScreen,
  toggleBlack,
  toggleSpotlight,
  usePresentation,
} from '../../actions/lesson/presentation.ts';
import type { DeckDirection } from '../../actions/lesson/deck-turns.ts';

/** Moves the presentation one step forward or back. */
export type AdvanceSlide = (direction: DeckDirection) => void;

type KeyAction = (turn: AdvanceSlide) => void;

const forward: KeyAction = (turn) => turn('next');
const back: KeyAction = (turn) => turn('prev');

const KEYS: Readonly<Record<string, KeyAction>> = {
  PageDown: forward,
  ArrowRight: forward,
  PageUp: back,
  ArrowLeft: back,
  // A presentation clicker's start button sends F5, so go full screen instead of reloading.
  F5: fullScreen,
  Escape: stopPresenting,
  '.': toggleBlack,
  b: toggleBlack,
  B: toggleBlack,
  z: toggleSpotlight,
  Z: toggleSpotlight,
  '?': () => openHelp('teaching.md#presenting'),
};

// Untranslated: this is a selector.
const ARROW_KEY_WIDGETS = '[role="slider"], [role="grid"]';

function actionForKey(key: string): KeyAction | null {
  const { scene, asking, steps } = useScene.getState();
  const ask = asking ? (scene?.script[steps.length]?.ask ?? null) : null;
  const option = ask?.options[optionKeys(ask).indexOf(key)];
  if (option !== undefined) return () => chooseOption(option.id);
  // When the user's own cluster is presented, Space starts or stops its clock instead.
  if (key === ' ') return scene === null && routeKindOf(routeNow()) !== 'page' ? null : forward;
  return KEYS[key] ?? null;
}

/** Starts listening for presentation keys, and returns a function that stops listening. */
export const listenToSlideKeys = (turn: AdvanceSlide): (() => void) =>
  listenToKeys('talk', (event) => {
    const { key } = event;
    if (hasModifier(event) || (key === ' ' && isInside(event, 'button') && !isFreeSpace(event)))
      return null;
    // Untranslated: This is a key name prefix.
    if (key.startsWith('Arrow') && isInside(event, ARROW_KEY_WIDGETS)) return null;
    // A dialog on a slide, such as the one with a link to copy, handles its own keys.
    if (routeKindOf(routeNow()) === 'page' && isInside(event, '[role="dialog"]')) return null;
    // If the help dialog is open, let it handle the key. If a tool is active, let Escape cancel the tool first.
    const hasTool = useViewer.getState().tool !== null;
    if (routeNow().help !== undefined || (key === 'Escape' && hasTool)) return null;
    if (usePresentation.getState().black) return key === 'Escape' ? stopPresenting : toggleBlack;
    const act = actionForKey(key);
    return act && (() => act(turn));
  });
