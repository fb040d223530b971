// Opens the Inside view of a replica. On the workbench this adds a browser history entry, so Back undoes it.

import type { RegionId } from '../../tikv/ids.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { pushRoute, routeNow } from '../navigation/navigate.ts';
import { kindOf } from '../navigation/route.ts';
import { isSameThing } from '../state/selection/things.ts';
import { setViewer, type InsideWanted, type KeyThing } from '../state/selection/viewer-store.ts';
import { targetOf, touched } from './thing-element.ts';

/** The view fills in any omitted fields, and then completes the URL. */
export function lookInside({
  region,
  ...inside
}: InsideWanted & { readonly region?: RegionId }): void {
  const route = routeNow();
  if (kindOf(route) === 'cluster')
    pushRoute({ screen: 'bench', view: 'inside', present: route.present });
  setViewer({ view: 'inside', inside, selection: null, ...(region && { region }) });
}

/** A key that was picked on a replica's card opens that replica. */
export function lookAtRows(thing: KeyThing): void {
  const [picked, tile] = touched.current?.isConnected ? (targetOf(touched.current) ?? []) : [];
  const card = isSameThing(picked, thing) ? targetOf(tile?.parentElement ?? null)?.[0] : null;
  lookInside({
    key: boundOf(thing.space ?? 'txn', thing.key),
    ...(card?.type === 'node' && card.region && { store: card.node, region: card.region }),
  });
}
