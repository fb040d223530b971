// Draws the frame behind each store's replicas in the cluster picture.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { boxIn } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from './place.ts';

export const useSelectedNode = (): NodeId | null =>
  useViewer(({ selection }) => (selection?.type === 'node' ? selection.node : null));

export function StoreFrames({ overview, layout: { plan, boxes } }: DrawnCluster): ReactNode {
  const selected = useSelectedNode();
  const isEmpty = (node: NodeId): boolean =>
    overview.ranges.length > 0 &&
    (plan.shape === 'ring' || !overview.moves?.some(({ from, to }) => [from, to].includes(node))) &&
    !overview.stripes[node]?.some(Boolean);
  return overview.heads.map(({ node, status, remark }) => (
    <StoreCard
      key={node}
      look={status}
      isNode
      className="store-frame"
      style={{ ...styleOf(boxIn(boxes, node)), paddingInlineStart: plan.storeHead }}
      data-menu-of={node}
      data-tone={remark?.kind === 'disk' ? remark.tone : undefined}
      data-names={`store:${node}`}
      data-selected={node === selected || undefined}
    >
      {isEmpty(node) && <p>{status === 'destroyed' ? t('Its keys are gone.') : t('no replica')}</p>}
    </StoreCard>
  ));
}
