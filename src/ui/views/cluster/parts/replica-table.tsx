// Renders the store headers and the open rows of replicas. Screen readers see them as a table in either layout.

import type { ComponentType, ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { CardModel, OpenRow } from '../../../../projections/pictures/cluster/cards.ts';
import type { Remark } from '../../../../projections/pictures/cluster/parts.ts';
import { rowAt } from '../../../../projections/pictures/cluster/rows.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { cardSpace } from '../layout/cards-layout.ts';
import { tileIds } from '../layout/glide.ts';
import { boxIn, idOf } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { nameBox } from '../layout/routes.ts';
import { ReplicaCard, type CardProps, type CardStyle } from './replica-card.tsx';
import { RowName, type RowNameProps } from './row-name.tsx';
import { StoreHeaders, useStoreHeaders, useSelectedNode, type StoreCost } from './store-frames.tsx';

interface Props extends DrawnCluster {
  readonly look: CardStyle;
  readonly hidesRegion?: boolean;
  /** Under traffic, these components replace the usual cards and row names. */
  readonly traffic: {
    RateCard: ComponentType<CardProps>;
    RateRowName: ComponentType<RowNameProps>;
  } | null;
  readonly remarks: Readonly<Record<RegionId, Remark>>;
  /** What would be disrupted by taking down each store. */
  readonly costs: Readonly<Record<NodeId, StoreCost>>;
  /** The ids of the new cards, which are outlined if the user prefers reduced motion. */
  readonly outlined: readonly string[];
}

export function ReplicaTable(props: Props): ReactNode {
  const { overview, rows, layout, look, remarks, outlined } = props;
  const { RateCard: Cell = ReplicaCard, RateRowName: Name = RowName } = props.traffic ?? {};
  const isWholeCluster = overview.scope === 'cluster';
  const { plan, boxes, cards } = layout;
  const heads = useStoreHeaders(props, props.costs);
  const store = useSelectedNode();
  const region = useViewer((viewer) => viewer.region);
  const cardsOf = ({ startKey }: OpenRow): CardModel[] =>
    plan.stores.flatMap((it) =>
      cards.filter((card) => card.store === it && card.startKey === startKey),
    );
  const cell = (card: CardModel): ReactNode => {
    const box = boxIn(boxes, idOf.card(card));
    const inside = (tile: Box): Box => ({ ...tile, x: tile.x - box.x - 1, y: tile.y - box.y - 1 });
    const space = cardSpace(plan, card.store);
    const header = plan.shape === 'ring' && heads.find(({ node }) => node === card.store);
    return (
      <Cell
        key={card.store}
        {...look}
        card={card}
        box={box}
        space={space}
        places={tileIds(card).map((id) => inside(boxIn(boxes, id)))}
        indent={header ? header.box.width - plan.card.inset - space.padding : 0}
        column={plan.stores.indexOf(card.store) + 2}
        isSelected={isWholeCluster && card.store === store && card.region === region}
        isOutlined={outlined.includes(idOf.card(card))}
      />
    );
  };
  return (
    <div
      className="cluster-table"
      role="grid"
      aria-label={t('Replicas, by Region and store')}
      aria-rowcount={overview.rows.length + 1}
      aria-colcount={plan.stores.length + 1}
    >
      <div role="row" aria-rowindex={1}>
        <span className="unseen" role="columnheader" aria-colindex={1}>
          {t('Keys')}
        </span>
        <StoreHeaders {...props} heads={heads} />
      </div>
      {rows.map((row) => (
        <div key={row.startKey} role="row" aria-rowindex={rowAt(overview.rows, row.startKey) + 2}>
          <Name
            row={row}
            remark={
              (plan.detail === 'plain' || plan.tear) && !isWholeCluster
                ? undefined
                : remarks[row.region]
            }
            box={nameBox(layout, row)}
            isNamed={isWholeCluster && !props.hidesRegion}
          />
          {cardsOf(row).map(cell)}
        </div>
      ))}
    </div>
  );
}
