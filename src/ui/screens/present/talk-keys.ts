// The keys of a talk, as the remotes of Logitech (R400, R500) and Kensington send them. They are heard before all others;
// the letters of the faults stay what they are.

import { routeNow } from '../../navigation/navigate.ts';
import { isFreeSpace, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import type { Live } from '../../state/cluster/live.ts';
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
import { back, onward } from '../../actions/lesson/talk-steps.ts';

type Act = (live: Live) => void;

/** By the key, as the remotes call what it does. */
const KEYS: Readonly<Record<string, Act>> = {
  PageDown: onward,
  ArrowRight: onward,
  PageUp: back,
  ArrowLeft: back,
  // "Start the slides": they run, and stay where they are.
  F5: fullScreen,
  Escape: endTalk,
  '.': toggleBlack,
  b: toggleBlack,
  B: toggleBlack,
  z: toggleSpot,
  Z: toggleSpot,
};

function actOf(key: string): Act | null {
  const { scene, asking, steps } = useScene.getState();
  const ask = asking ? (scene?.script[steps.length]?.ask ?? null) : null;
  const option = ask?.options[optionKeys(ask).indexOf(key)];
  if (option !== undefined) return () => choose(option.id);
  // In the plain cluster it runs or stops time.
  if (key === ' ') return scene === null ? null : onward;
  return KEYS[key] ?? null;
}

/** Listens until the returned function is called. */
export const listenInTalk = (live: Live): (() => void) =>
  listenToKeys('talk', (event) => {
    const { key } = event;
    if (hasModifier(event) || (key === ' ' && isInside(event, 'button') && !isFreeSpace(event)))
      return null;
    // Untranslated: This begins the name of a key.
    if (key.startsWith('Arrow') && isInside(event, '[role="slider"]')) return null;
    // A dialog or a tool in hand is put away first.
    const hasTool = useViewer.getState().tool !== null;
    if (routeNow().help !== undefined || (key === 'Escape' && hasTool)) return null;
    const { black } = useTalk.getState();
    const act = black ? (key === 'Escape' ? endTalk : toggleBlack) : actOf(key);
    return act && (() => act(live));
  });
