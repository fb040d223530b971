// The cluster's menu, under its name.

import { t } from '../../../language/translate.ts';
import { ActionMenu } from '../../controls/actions/action-menu.tsx';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { useSessionState } from '../../world/live.ts';
import { useInScene } from '../../world/scene-store.ts';

export function ClusterMenu() {
  const { cluster } = useSessionState();
  const name = useInScene() ? undefined : cluster?.name;
  return (
    <ActionMenu
      menu="cluster"
      opener={
        <Button look="plain" className="cluster-trigger">
          <span className="cluster-name">{name ?? t('Cluster')}</span>
          <Icon name="down" />
        </Button>
      }
    />
  );
}
