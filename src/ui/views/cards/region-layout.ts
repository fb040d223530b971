// The layout of one Region in a picture of a given size. It leaves room below the cards for the bar of actions.

import type { Size } from '../../components/use-size.ts';
import { CLIENT_HEIGHT, type ClusterNodes } from '../ring/arrangements.ts';
import { layoutCluster, withLanes, type ClusterLayout } from '../ring/cluster-layout.ts';

export interface RegionWishes {
  readonly isDense: boolean;
  readonly isPhone: boolean;
  /** On the workbench, a selected thing gets a bar and a client takes requests. */
  readonly hasActions: boolean;
}

const LARGE_CARD: Size = { width: 344, height: 150 };
const DENSE_CARD: Size = { width: 308, height: 106 };

/** The bar, and the line with the cost of an action. */
const BAR_ROOM = 94;

export function layoutRegion(
  nodes: ClusterNodes,
  { width, height }: Size,
  { isDense, isPhone, hasActions }: RegionWishes,
): ClusterLayout {
  const side = width >= 960 ? 60 : width >= 640 ? 34 : 14;
  const top = height >= 560 && !isPhone ? 26 : height >= 280 ? 14 : 8;
  // In a low picture the cards come first, and the bar reaches over the edge.
  const spare = (height - (nodes.stores.length > 3 ? 300 : 250)) * (isDense ? 0.39 : 0.58);
  const foot = hasActions ? Math.round(Math.max(8, Math.min(BAR_ROOM, spare))) : top;
  const area = { x: side, y: top, width: width - 2 * side, height: height - top - foot };
  return layoutCluster(nodes, area, {
    card: isDense ? DENSE_CARD : LARGE_CARD,
    hasClientFoot: hasActions,
    isPhone,
    // A phone's picture is this low only under a sheet, which has the words.
    hasWords: !isPhone || !hasActions || height >= 400,
  });
}

/** The same layout without the clients' rows for requests. Nothing else moves. */
export function withoutOffers(layout: ClusterLayout): ClusterLayout {
  const clients = layout.clients.map(({ node, box }) => ({
    node,
    box: { ...box, height: Math.min(box.height, CLIENT_HEIGHT.brief) },
  }));
  return withLanes({ ...layout, clients }, layout.words);
}
