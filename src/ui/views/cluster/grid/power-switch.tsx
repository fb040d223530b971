// Draws a store's power switch. The picture handles the click, because a tool or a lesson may claim it first.

import type { CSSProperties, ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { NodeStatus } from '../../../../projections/state/cluster.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { Icon } from '../../../components/icon.tsx';
import { useModel } from '../../../state/cluster/live.ts';
import { mayOfferLines } from '../../../state/lesson/referee-store.ts';
import { useScene } from '../../../state/lesson/scene-store.ts';

interface Props {
  readonly store: NodeId;
  readonly status: NodeStatus;
  readonly style: CSSProperties;
}

export function PowerSwitch({ store, status, style }: Props): ReactNode {
  const isOn = status !== 'down';
  const scene = useScene((state) => state.scene);
  const isAllowed = useModel(
    (world) => mayOfferLines(world, [`${isOn ? 'kill' : 'restart'} ${store}`]),
    [store, isOn, scene],
  );
  if (!isAllowed || status === 'destroyed') return null;
  const name = nodeName(store);
  return (
    <button
      type="button"
      className="store-power"
      style={style}
      role="switch"
      tabIndex={-1}
      aria-checked={isOn}
      aria-label={t('Power of {name}', { name })}
      title={isOn ? t('Kill {name}', { name }) : t('Restart {name}', { name })}
      data-node={store}
      data-mark="power"
    >
      <span>
        <Icon name="kill" />
      </span>
    </button>
  );
}
