// Opens the inside of a replica. On the workbench that adds an entry to the browser's history, so Back undoes it.

import type { RegionId } from '../../tikv/ids.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { pushRoute, routeNow } from '../navigation/navigate.ts';
import { kindOf } from '../navigation/route.ts';
import { setViewer, type InsideWanted, type KeyThing } from '../state/selection/viewer-store.ts';

/** The view chooses what is left out, and then completes the address. */
export function lookInside({
  region,
  ...inside
}: InsideWanted & { readonly region?: RegionId }): void {
  const route = routeNow();
  if (kindOf(route) === 'cluster')
    pushRoute({ screen: 'bench', view: 'inside', present: route.present });
  setViewer({ view: 'inside', inside, selection: null, ...(region && { region }) });
}

export const lookAtRows = ({ key, space }: KeyThing): void =>
  lookInside({ key: boundOf(space ?? 'txn', key) });
