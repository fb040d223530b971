// Renders the cluster menu, whose button shows the cluster's name.

import { t } from '../../../language/translate.ts';
import { ActionMenu } from '../action-bar/action-menu.tsx';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { clusterName } from '../../state/selection/cluster-name.ts';
import { useSessionState } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';

export function useClusterName(): string {
  const { cluster } = useSessionState();
  const name = useScene(({ scene, watched }) =>
    scene === null ? (watched ?? cluster)?.name : null,
  );
  return typeof name === 'string' ? clusterName(name) : t('Cluster');
}

export function ClusterMenu() {
  const name = useClusterName();
  return (
    <ActionMenu
      menu="cluster"
      opener={
        <Button look="plain" className="cluster-trigger">
          <span className="cluster-name ellipsis">{name}</span>
          <Icon name="down" />
        </Button>
      }
    />
  );
}
