// Starts and ends presentation mode, and holds its state: the blank screen, the spotlight and the class's choice.

import { create } from 'zustand';
import { isEmbedded, routeNow, setMode, useNavigation } from '../../navigation/navigate.ts';
import { listenToKeys } from '../../navigation/keys.ts';
import { kindOf } from '../../navigation/route.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { needs, noteBlocked } from '../../platform/embedding.ts';
import { paragraph, t } from '../../../language/translate.ts';

interface Talk {
  readonly black: boolean;
  /** The pointer is a spotlight. */
  readonly spot: boolean;
  /** The id of the option that the class chose. */
  readonly chosen: string | null;
}

export const useTalk = create<Talk>()(() => ({
  black: false,
  spot: false,
  chosen: null,
}));

const setTalk = useTalk.setState;

export function beginTalk(): void {
  setTalk({ black: false, spot: false, chosen: null });
  setMode({ present: true });
  fullScreen();
}

export function endTalk(): void {
  setMode({ present: false });
  resumeWithF5();
}

/** One button on a remote alternates between Escape and F5. Where nothing can be presented, F5 reloads as usual. */
export function resumeWithF5(): void {
  listenToKeys('ended-talk', ({ key, ctrlKey }) => {
    const route = routeNow();
    const hasWall =
      route.screen === 'slides' || route.screen === 'schedule' || kindOf(route) !== 'page';
    const canBegin = hasWall && !useScene.getState().scene?.challenge;
    return key === 'F5' && !ctrlKey && canBegin ? beginTalk : null;
  });
}

// The Back button can also end a presentation.
useNavigation.subscribe(({ route }, before) => {
  if (route.present === true || before.route.present !== true) return;
  setTalk({ black: false, spot: false });
  if (document.fullscreenElement !== null) void document.exitFullscreen();
});

export function fullScreen(): void {
  if (isEmbedded() && !document.fullscreenEnabled)
    noteBlocked(paragraph([t('Full screen is blocked here.'), needs('allow="fullscreen"')]));
  else if (document.fullscreenElement === null)
    document.documentElement.requestFullscreen?.().catch(() => undefined);
}

export const toggleBlack = (): void => setTalk({ black: !useTalk.getState().black });
export const toggleSpot = (): void => setTalk({ spot: !useTalk.getState().spot });

/** Toggles the class's choice. The answer is revealed on the next step forward. */
export function choose(option: string): void {
  const { asking, predicted } = useScene.getState();
  if (asking && !predicted)
    setTalk({ chosen: useTalk.getState().chosen === option ? null : option });
}
