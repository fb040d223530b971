// Renders what every screen needs alongside a running cluster: notices, screen reader announcements and dialogs.

import { useEffect, type ReactNode } from 'react';
import { ShareDialog } from '../panels/share/share-button.tsx';
import { ClusterNotices } from '../panels/notices/cluster-notices.tsx';
import { useRoute } from '../navigation/navigate.ts';
import { routeKindOf } from '../navigation/route.ts';
import { restoreLostFocus } from './lost-focus.ts';
import { Spoken } from './spoken.tsx';
import { ClusterLayers } from './cluster-layers.tsx';

export function AroundCluster(): ReactNode {
  const isPage = useRoute(routeKindOf) === 'page';
  useEffect(() => restoreLostFocus(), []);
  return (
    <>
      <ShareDialog />
      {!isPage && <ClusterNotices />}
      {!isPage && <Spoken />}
      <ClusterLayers />
    </>
  );
}
