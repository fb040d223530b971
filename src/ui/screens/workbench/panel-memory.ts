// Remembers in localStorage which panels are open beside each view. Lessons start with the defaults and save nothing.

import { useLayoutEffect, useRef } from 'react';
import { languageNow } from '../../../language/translate.ts';
import { tabOf } from '../../../projections/pictures/views/names.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { tracedIn } from '../../navigation/route.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';
import {
  DEFAULT_PANELS,
  usePanels,
  type Panels,
  type SideJob,
} from '../../state/selection/panels.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { useView } from '../../state/view/use-view.ts';
import { isRecord } from '../../../base/plain.ts';

/** The side panels that are saved. The others are temporary, and stay open when the view changes. */
const SAVED_PANELS: readonly SideJob[] = ['now', 'events', 'legend'];

type SavedPanels = Pick<Panels, 'side' | 'isDrawerOpen' | 'drawerHeight'>;

function storedFor(view: string): Readonly<Record<string, unknown>> {
  const stored = readLocal('localStorage', 'panels')?.[view];
  return isRecord(stored) ? stored : {};
}

export function savedPanels(view: string): SavedPanels {
  const { side, isDrawerOpen, drawerHeight } = storedFor(view);
  return {
    side: SAVED_PANELS.find((job) => job === side) ?? 'now',
    isDrawerOpen: isDrawerOpen === true,
    drawerHeight: typeof drawerHeight === 'number' && drawerHeight > 0 ? drawerHeight : null,
  };
}

export function savePanels(view: string, { side, isDrawerOpen, drawerHeight }: SavedPanels): void {
  writeLocal('localStorage', 'panels', {
    ...readLocal('localStorage', 'panels'),
    [view]: {
      side: SAVED_PANELS.includes(side) ? side : savedPanels(view).side,
      isDrawerOpen,
      drawerHeight,
    },
  });
}

export function usePanelMemory(): void {
  const isInScene = useInScene();
  const view = tabOf(useView());
  const isChosen = useViewer((viewer) => viewer.view !== null);
  const before = useRef<{ view: string; isChosen: boolean } | null>(null);
  useLayoutEffect(() => {
    const last = before.current;
    before.current = isInScene ? null : { view, isChosen };
    if (isInScene) return undefined;
    const open = usePanels.getState();
    const { side } = open;
    // The first Region split switches the view automatically, which must not close a panel that the user is reading.
    const isAutomatic = last !== null && !last.isChosen && !isChosen;
    if (last?.view === view || (isAutomatic && (side !== 'now' || open.isDrawerOpen)))
      savePanels(view, open);
    else {
      // A panel that was explicitly requested, such as the “Why?” panel in a URL, takes precedence over the saved one.
      const isRequested = last === null ? side !== 'now' : !SAVED_PANELS.includes(side);
      const keepsSide = isRequested || tracedIn(routeNow()) !== undefined;
      usePanels.setState({ ...savedPanels(view), ...(keepsSide && { side }) });
      // A layout may select a node. That happens only once, because saving leaves the selection out.
      const { selects } = storedFor(view);
      if (!keepsSide && typeof selects === 'string') {
        select({ type: 'node', node: selects });
        savePanels(view, usePanels.getState());
      }
    }
    return usePanels.subscribe((panels) => savePanels(view, panels));
  }, [isInScene, view, isChosen]);
  // React runs this cleanup after the one above, so the defaults that it restores are not saved.
  useLayoutEffect(() => {
    const language = languageNow();
    return () => {
      // A language change remounts the workbench, which does not count as leaving it.
      if (languageNow() === language) usePanels.setState(DEFAULT_PANELS);
    };
  }, []);
}
