// Draws a Region in the Keys pictures: its named box, its leader, and its replicas' cards.

import type { ComponentProps, ReactNode, KeyboardEvent, MouseEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { isAlive } from '../../../projections/topics/cluster/selectors.ts';
import { replicaStatus } from '../../../projections/topics/raft/replica-status.ts';
import { longName, nodeName } from '../../../projections/state/format.ts';
import { regionStatus } from '../../../projections/topics/status/region-status.ts';
import { statusLabel } from '../../../projections/topics/status/status-words.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { RegionBox } from '../../drawing/region-box.tsx';
import { RegionName } from '../../drawing/region-name.tsx';
import { StoreCard } from '../../drawing/store-card.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { RegionButton } from '../controls/entity-buttons.tsx';
import { useTouch } from '../controls/use-touch.ts';

interface BoxProps extends ComponentProps<'div'> {
  readonly region: RegionId;
  readonly keys: string;
  /** Shown below the name. */
  readonly detail?: ReactNode;
  /** Whether clicking the name selects the Region. */
  readonly tools?: boolean;
}

export function NamedRegion(props: BoxProps): ReactNode {
  const { region, keys, detail, tools, children, ...rest } = props;
  const name = (
    <RegionName region={region} keys={keys} title={keys} isStacked>
      {detail}
    </RegionName>
  );
  return (
    <RegionBox data-band={region} {...rest}>
      {tools ? <RegionButton region={region}>{name}</RegionButton> : name}
      {children}
    </RegionBox>
  );
}

/** Renders a Region's status, such as which store leads it. */
export const RegionStatusLabel = ({ id }: { readonly id: RegionId }): string =>
  useModel((world) => statusLabel(regionStatus(world, id)), [id]);

interface CardProps {
  readonly store: NodeId;
  readonly region: RegionId;
  /** Whether the card is clickable. */
  readonly tools: boolean;
  /** The names by which a lesson can highlight the card. */
  readonly names: string | undefined;
}

export function ReplicaCard({ store, region, tools, names }: CardProps): ReactNode {
  const { chooseNode } = useTouch();
  const look = useModel(
    (world) => {
      const replica = world.replicas[store]?.[region];
      return replica ? replicaStatus(replica, isAlive(world, store)) : 'empty';
    },
    [store, region],
  );
  const isChosen = useViewer(
    ({ selection, region: focus }) =>
      selection?.type === 'node' && selection.node === store && focus === region,
  );
  const press = ({ shiftKey }: MouseEvent | KeyboardEvent): void => {
    if (useViewer.getState().tool === null) setViewer({ region });
    chooseNode(store, shiftKey);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    press(event);
  };
  return (
    <StoreCard
      look={look}
      name={nodeName(store)}
      data-names={names}
      // Replicas get no tab stop, because there may be hundreds. Keyboard users can select a store with the keys 1 to 9.
      {...(tools && {
        role: 'button',
        tabIndex: -1,
        onClick: press,
        onKeyDown,
        'aria-label': t('{store}, Region {region}', { store: longName(store), region }),
        'aria-pressed': isChosen,
        'data-cell': `${store} ${region}`,
      })}
    />
  );
}
