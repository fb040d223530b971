// Opens and closes the command palette on every screen. Handles its shortcuts, switching to the workbench, and focus.

import { useLayoutEffect, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { openWorkbench } from '../../actions/cluster-screen.ts';
import { lazily } from '../../components/lazy-component.ts';
import { FIELDS, isInside, listenToKeys } from '../../navigation/keys.ts';
import { routeNow, setMode, useNavigation, useRoute } from '../../navigation/navigate.ts';
import {
  closePalette,
  openPalette,
  usePalette,
  type PaletteOptions,
} from '../../state/selection/palette-store.ts';
import { usePanels } from '../../state/selection/panels.ts';
import { showAnswer } from '../../state/selection/viewer-store.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import {
  adoptTyped,
  hasEarlyLines,
  PROMPT_ID,
  startEarlyLine,
  strayLetter,
  takeEarlyLine,
} from './early-line.ts';
import { placementOf, type PalettePlacement } from './placement.ts';
import { Loading } from '../../components/loading.tsx';

const PagePalette = lazily(() => import('./palette.tsx'), 'PagePalette');

/** Renders the palette on the course, the landing pages and a schedule. The workbench renders its own. */
export function PaletteHost({ hasCluster }: { readonly hasCluster: boolean }): ReactNode {
  const isOpen = usePalette(({ opened }) => opened !== null);
  const isPage = useRoute(
    (route) => placementOf(route, { hasCluster, isChallenge: false }) === 'page',
  );
  // A layout effect leaves no moment after loading in which a typed key could act as a shortcut.
  useLayoutEffect(() => hostPalette(hasCluster), [hasCluster]);
  return (
    isOpen &&
    isPage && (
      <Loading onClose={closePalette}>
        <PagePalette hasCluster={hasCluster} />
      </Loading>
    )
  );
}

const isInPalette = (): boolean =>
  document.activeElement?.matches('.palette *, .palette-early') ?? false;

function hostPalette(hasCluster: boolean): () => void {
  const placement = (): PalettePlacement => {
    const isChallenge = (useScene.getState().scene?.challenge ?? null) !== null;
    return placementOf(routeNow(), { hasCluster, isChallenge });
  };
  let opener: Element | null = null;
  let isNavigating = false;
  const show = ({ text, chosen }: PaletteOptions): void => {
    const where = placement();
    if (where === null) return closePalette();
    if (!isInPalette()) opener = document.activeElement;
    if (document.getElementById(PROMPT_ID) === null) startEarlyLine(text);
    if (where !== 'away' && chosen === undefined) return undefined;
    isNavigating = true;
    if (['scene', 'task'].includes(routeNow().screen)) setMode({ tools: true });
    else openWorkbench();
    isNavigating = false;
    return undefined;
  };
  const stops = [
    listenToKeys('palette', (event) => (placement() === null ? refusal : keyAction)(event)),
    usePalette.subscribe(({ opened }, before) => {
      if (opened !== null) show(opened);
      else if (before.opened !== null) void returnFocus(opener);
    }),
    useNavigation.subscribe(({ visit }, before) => {
      const where = placement();
      if (!isNavigating && (visit !== before.visit || where === null || where === 'away'))
        closePalette();
    }),
    // A side panel that the user opens replaces the palette, but one that opens by itself must not interrupt typing.
    usePanels.subscribe((now, before) => {
      if (now.side !== before.side && !isInPalette()) closePalette();
    }),
  ];
  if (adoptTyped()) {
    if (placement() === null) refuse();
    openPalette();
  }
  return () => {
    closePalette();
    for (const stop of stops) stop();
  };
}

const isCommandK = ({ key, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): boolean =>
  key.toLowerCase() === 'k' && (ctrlKey || metaKey) && !altKey && !shiftKey;

/** Says that a screen has no palette, because the user would otherwise go on typing, and each letter is a shortcut. */
const refuse = (): void => showAnswer(t('Search is not available on this screen.'), true);

const refusal = (event: KeyboardEvent): (() => void) | null =>
  isCommandK(event) && !isInside(event, FIELDS) ? refuse : null;

function keyAction(event: KeyboardEvent): (() => void) | null {
  const { key, ctrlKey, metaKey, altKey } = event;
  if (isInside(event, '[role="dialog"]:not(.palette), [role="menu"]')) return null;
  const isOpen = usePalette.getState().opened !== null;
  const prompt = document.getElementById(PROMPT_ID);
  const open = (): void => (prompt === null ? openPalette() : prompt.focus());
  // Ignore Esc while submitted lines are still waiting to run, because closing the palette would drop them.
  if (key === 'Escape' && hasEarlyLines()) return () => undefined;
  if (key === 'Escape') return isOpen ? closePalette : null;
  if (isCommandK(event)) return isOpen && isInPalette() ? closePalette : open;
  const isText = isInside(event, FIELDS) && (!isInPalette() || isInside(event, 'input'));
  // Some keyboards need Shift or AltGr for the slash, and Windows reports AltGr as Ctrl and Alt.
  return key === '/' && !isText && !metaKey && ctrlKey === altKey ? open : strayLetter(event);
}

/** Returns focus to the opener, unless something else has it. Waits for React, since the palette may hide the opener. */
async function returnFocus(opener: Element | null): Promise<void> {
  takeEarlyLine();
  // React hears of the closing after this listener, so it renders in the microtask after the first of these.
  await Promise.resolve();
  await Promise.resolve();
  const isFocusLost = document.activeElement === document.body;
  if (isFocusLost && (opener instanceof HTMLElement || opener instanceof SVGElement))
    opener.focus({ preventScroll: true });
}
