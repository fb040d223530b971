// Remembers in this browser which panels are open beside each view. Lessons begin calm, and store nothing.

import { useLayoutEffect, useRef } from 'react';
import { languageNow } from '../../../language/translate.ts';
import { isKeyPicture } from '../../../scenes/scene-format.ts';
import { isRecord, recall, remember } from '../../platform/memory.ts';
import { CALM, DRAWER_PARTS, usePanels, type Panels, type SideJob } from '../../viewer/panels.ts';
import { useInScene } from '../../world/scene-store.ts';
import { useView } from '../../world/use-view.ts';

/** The other jobs answer a question of the moment, so they are not stored, and stay when the view changes. */
const LASTING_JOBS: readonly SideJob[] = ['now', 'activity', 'events', 'pd', 'legend'];

type Kept = Pick<Panels, 'side' | 'drawer' | 'drawerHeight'>;

export function keptPanels(view: string): Kept {
  const stored = recall('localStorage', 'panels')?.[view];
  const { side, drawer, drawerHeight } = isRecord(stored) ? stored : {};
  return {
    side: LASTING_JOBS.find((job) => job === side) ?? 'now',
    drawer: DRAWER_PARTS.filter((part) => Array.isArray(drawer) && drawer.includes(part)),
    drawerHeight: typeof drawerHeight === 'number' && drawerHeight > 0 ? drawerHeight : null,
  };
}

export function keepPanels(view: string, { side, drawer, drawerHeight }: Kept): void {
  remember('localStorage', 'panels', {
    ...recall('localStorage', 'panels'),
    [view]: {
      side: LASTING_JOBS.includes(side) ? side : keptPanels(view).side,
      drawer,
      drawerHeight,
    },
  });
}

export function usePanelMemory(): void {
  const isInScene = useInScene();
  const shown = useView();
  const view = isKeyPicture(shown) ? 'map' : shown;
  const hasShown = useRef(false);
  useLayoutEffect(() => {
    if (isInScene) return undefined;
    const kept = keptPanels(view);
    const { side } = usePanels.getState();
    // A job that was asked for on the way here, as Why is by an address, wins over the stored one.
    const stays = hasShown.current ? !LASTING_JOBS.includes(side) : side !== 'now';
    hasShown.current = true;
    usePanels.setState(stays ? { ...kept, side } : kept);
    return usePanels.subscribe((panels) => keepPanels(view, panels));
  }, [isInScene, view]);
  // React runs this cleanup after the one above, so the calm that it restores is not stored.
  useLayoutEffect(() => {
    const language = languageNow();
    return () => {
      // Another language draws the workbench again, but nobody has left it.
      if (languageNow() === language) usePanels.setState(CALM);
    };
  }, []);
}
