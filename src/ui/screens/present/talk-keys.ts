// Handles the keys in presentation mode, including those sent by Logitech (R400, R500) and Kensington remotes. They take
// priority over other shortcuts, but the letter keys for faults keep working.

import { openHelp, routeNow } from '../../navigation/navigate.ts';
import { isFreeSpace, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { kindOf } from '../../navigation/route.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { optionKeys } from '../../actions/lesson/sayings.ts';
import {
  choose,
  endTalk,
  fullScreen,
  toggleBlack,
  toggleSpot,
  useTalk,
} from '../../actions/lesson/talk.ts';
import type { Way } from '../../actions/lesson/deck-turns.ts';

/** Moves the presentation one step forward or back. */
export type Turn = (way: Way) => void;

type Act = (turn: Turn) => void;

const onward: Act = (turn) => turn('next');
const back: Act = (turn) => turn('prev');

const KEYS: Readonly<Record<string, Act>> = {
  PageDown: onward,
  ArrowRight: onward,
  PageUp: back,
  ArrowLeft: back,
  // A remote’s start button sends F5, which must not reload the page.
  F5: fullScreen,
  Escape: endTalk,
  '.': toggleBlack,
  b: toggleBlack,
  B: toggleBlack,
  z: toggleSpot,
  Z: toggleSpot,
  '?': () => openHelp('teaching.md#presenting'),
};

// Untranslated: this is a selector.
const TAKES_ARROWS = '[role="slider"], .schedule-view [role="grid"]';

function actOf(key: string): Act | null {
  const { scene, asking, steps } = useScene.getState();
  const ask = asking ? (scene?.script[steps.length]?.ask ?? null) : null;
  const option = ask?.options[optionKeys(ask).indexOf(key)];
  if (option !== undefined) return () => choose(option.id);
  // When the user's own cluster is presented, Space starts or stops its clock instead.
  if (key === ' ') return scene === null && kindOf(routeNow()) !== 'page' ? null : onward;
  return KEYS[key] ?? null;
}

/** Listens until the returned function is called. */
export const listenInTalk = (turn: Turn): (() => void) =>
  listenToKeys('talk', (event) => {
    const { key } = event;
    if (hasModifier(event) || (key === ' ' && isInside(event, 'button') && !isFreeSpace(event)))
      return null;
    // Untranslated: This is a key name prefix.
    if (key.startsWith('Arrow') && isInside(event, TAKES_ARROWS)) return null;
    // A dialog on a slide, such as the one with a link to copy, handles its own keys.
    if (kindOf(routeNow()) === 'page' && isInside(event, '[role="dialog"]')) return null;
    // Let an open dialog or an active tool close first.
    const hasTool = useViewer.getState().tool !== null;
    if (routeNow().help !== undefined || (key === 'Escape' && hasTool)) return null;
    const { black } = useTalk.getState();
    const act = black ? (key === 'Escape' ? endTalk : toggleBlack) : actOf(key);
    return act && (() => act(turn));
  });
