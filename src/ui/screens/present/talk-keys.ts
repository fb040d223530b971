// The keys of a talk, as the remotes of Logitech (R400, R500) and Kensington send them. They are heard before all others;
// the letters of the faults stay what they are.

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

/** Takes the talk one step forward or back. */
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
  // Where the visitor's own cluster is on the wall, Space starts or stops its time.
  if (key === ' ') return scene === null && kindOf(routeNow()) !== 'page' ? null : onward;
  return KEYS[key] ?? null;
}

/** Listens until the returned function is called. */
export const listenInTalk = (turn: Turn): (() => void) =>
  listenToKeys('talk', (event) => {
    const { key } = event;
    if (hasModifier(event) || (key === ' ' && isInside(event, 'button') && !isFreeSpace(event)))
      return null;
    // Untranslated: This begins the name of a key.
    if (key.startsWith('Arrow') && isInside(event, TAKES_ARROWS)) return null;
    // A dialog on a slide, such as the one that shows a link to copy, keeps its keys.
    if (kindOf(routeNow()) === 'page' && isInside(event, '[role="dialog"]')) return null;
    // A dialog or a tool in hand is put away first.
    const hasTool = useViewer.getState().tool !== null;
    if (routeNow().help !== undefined || (key === 'Escape' && hasTool)) return null;
    const { black } = useTalk.getState();
    const act = black ? (key === 'Escape' ? endTalk : toggleBlack) : actOf(key);
    return act && (() => act(turn));
  });
