// Opens the “Inside” view of a replica. On the workbench this adds a browser history entry, so the Back button undoes it.

import type { RegionId } from '../../tikv/ids.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { pushRoute, routeNow } from '../navigation/navigate.ts';
import { routeKindOf } from '../navigation/route.ts';
import { isSameEntity } from '../state/selection/entities.ts';
import {
  DESELECTED,
  setViewer,
  type InsideRequest,
  type KeyEntity,
} from '../state/selection/viewer-store.ts';
import { targetOf, touched } from './entity-element.ts';

/** Opens the “Inside” view, which picks defaults for any omitted fields and writes them to the URL. */
export function lookInside({
  region,
  ...inside
}: InsideRequest & { readonly region?: RegionId }): void {
  const route = routeNow();
  if (routeKindOf(route) === 'cluster')
    pushRoute({ screen: 'bench', view: 'inside', present: route.present });
  setViewer({ view: 'inside', inside, ...DESELECTED, ...(region && { region }) });
}

/** Opens the “Inside” view at a key. If the key was clicked on a replica's card, that replica is shown. */
export function lookAtRows(entity: KeyEntity): void {
  const [picked, tile] = touched.current?.isConnected ? (targetOf(touched.current) ?? []) : [];
  const card = isSameEntity(picked, entity) ? targetOf(tile?.parentElement ?? null)?.[0] : null;
  lookInside({
    key: boundOf(entity.space ?? 'txn', entity.key),
    ...(card?.type === 'node' && card.region && { store: card.node, region: card.region }),
  });
}
