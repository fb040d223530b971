// Starts and ends presentation mode, and holds its state: the blank screen, the spotlight and the class's choice.

import { create } from 'zustand';
import { isEmbedded, routeNow, setMode, useNavigation } from '../../navigation/navigate.ts';
import { listenToKeys } from '../../navigation/keys.ts';
import { routeKindOf } from '../../navigation/route.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { permissionWords, noteBlocked } from '../../platform/embedding.ts';
import { paragraph, t } from '../../../language/translate.ts';

interface Presentation {
  readonly black: boolean;
  /** Whether the pointer acts as a spotlight. */
  readonly spot: boolean;
  /** The id of the option that the class chose. */
  readonly chosen: string | null;
}

export const usePresentation = create<Presentation>()(() => ({
  black: false,
  spot: false,
  chosen: null,
}));

const setPresentation = usePresentation.setState;

export function startPresenting(): void {
  setPresentation({ black: false, spot: false, chosen: null });
  setMode({ present: true });
  fullScreen();
}

export function stopPresenting(): void {
  setMode({ present: false });
  resumeWithF5();
}

/**
 * Makes F5 resume presenting, because clickers have one button that alternates between Escape and F5. F5 still reloads
 * pages that cannot be presented.
 */
export function resumeWithF5(): void {
  listenToKeys('ended-talk', ({ key, ctrlKey }) => {
    const route = routeNow();
    const isPresentable =
      route.screen === 'slides' || route.screen === 'schedule' || routeKindOf(route) !== 'page';
    const canBegin = isPresentable && !useScene.getState().scene?.challenge;
    return key === 'F5' && !ctrlKey && canBegin ? startPresenting : null;
  });
}

// Clean up whenever the route leaves presentation mode, which the browser's Back button can also cause.
useNavigation.subscribe(({ route }, before) => {
  if (route.present === true || before.route.present !== true) return;
  setPresentation({ black: false, spot: false });
  if (document.fullscreenElement !== null) void document.exitFullscreen();
});

export function fullScreen(): void {
  if (isEmbedded() && !document.fullscreenEnabled)
    noteBlocked(
      paragraph([t('Full screen is blocked here.'), permissionWords('allow="fullscreen"')]),
    );
  else if (document.fullscreenElement === null)
    document.documentElement.requestFullscreen?.().catch(() => undefined);
}

export const toggleBlack = (): void =>
  setPresentation({ black: !usePresentation.getState().black });
export const toggleSpotlight = (): void =>
  setPresentation({ spot: !usePresentation.getState().spot });

/** Selects or deselects an option as the class's choice. The next step forward reveals the answer. */
export function chooseOption(option: string): void {
  const { asking, predicted } = useScene.getState();
  if (asking && !predicted)
    setPresentation({ chosen: usePresentation.getState().chosen === option ? null : option });
}
