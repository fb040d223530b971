// Decides where the command palette opens on each screen.

import { isOnBench, routeKindOf, type Route } from '../../navigation/route.ts';

/** `bench` replaces the side panel, `page` is a panel at the search field, and `away` opens the workbench first. */
export type PalettePlacement = 'bench' | 'page' | 'away' | null;

export interface PlacementContext {
  readonly hasCluster: boolean;
  readonly isChallenge: boolean;
}

/** Returns null on screens where the palette is not available. */
export function placementOf(
  route: Route,
  { hasCluster, isChallenge }: PlacementContext,
): PalettePlacement {
  const { screen, present } = route;
  if (screen === 'course' || screen === 'operators' || screen === 'teachers') return 'page';
  if (screen === 'puzzle' || (screen === 'schedule' && present !== true)) return 'page';
  if (!hasCluster || routeKindOf(route) === 'page' || (present === true && !isChallenge))
    return null;
  if (isOnBench(route)) return 'bench';
  // A challenge may need commands that have no button, also when it is homework.
  if (screen === 'task' && isChallenge) return 'away';
  // Omit the palette in other tasks and the editor, where a stray key would open the workbench over their controls.
  return screen === 'first' || screen === 'scene' ? 'away' : null;
}
