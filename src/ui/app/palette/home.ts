// Where the palette opens on each screen.

import { isOnBench, kindOf, type Route } from '../../navigation/route.ts';

/** `bench` is the side panel's place, and `page` a panel at the search field. `away` has to open the workbench first. */
export type Home = 'bench' | 'page' | 'away' | null;

export interface Around {
  readonly hasCluster: boolean;
  readonly isChallenge: boolean;
}

/** Null where it does not open. */
export function homeOf(route: Route, { hasCluster, isChallenge }: Around): Home {
  const { screen, present } = route;
  if (screen === 'course' || screen === 'operators' || screen === 'teachers') return 'page';
  if (screen === 'puzzle' || (screen === 'schedule' && present !== true)) return 'page';
  if (!hasCluster || kindOf(route) === 'page' || (present === true && !isChallenge)) return null;
  if (isOnBench(route)) return 'bench';
  // A challenge, a task and the editor have controls of their own, which a stray key must not take away.
  return screen === 'first' || (screen === 'scene' && !isChallenge) ? 'away' : null;
}
