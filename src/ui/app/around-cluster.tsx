// What accompanies a running cluster on every screen: its notices, its words for screen readers, and its dialogs.

import { useEffect, type ReactNode } from 'react';
import { followCommands } from '../actions/follow-commands.ts';
import { ShareDialog } from '../panels/share/share.tsx';
import { ClusterNotices } from '../panels/status-line/cluster-notices.tsx';
import { useRoute } from '../navigation/navigate.ts';
import { kindOf } from '../navigation/route.ts';
import { useLive } from '../state/cluster/live.ts';
import { Spoken } from './spoken.tsx';
import { ClusterLayers } from './cluster-layers.tsx';

export function AroundCluster(): ReactNode {
  const live = useLive();
  const isPage = useRoute(kindOf) === 'page';
  useEffect(() => followCommands(live), [live]);
  return (
    <>
      <ShareDialog />
      {!isPage && <ClusterNotices />}
      <Spoken />
      <ClusterLayers />
    </>
  );
}
