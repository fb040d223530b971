// Draws the stores in the cluster picture: their frames and their headers.

import { max, mean } from 'd3';
import type { ReactNode } from 'react';
import { fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Remark } from '../../../../projections/pictures/cluster/parts.ts';
import { nodeName, series } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { useScene } from '../../../state/lesson/scene-store.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { useShownStep } from '../../../state/selection/why-marks.ts';
import { cardSpace } from '../layout/cards-layout.ts';
import { boxIn, isNarrow } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from './place.ts';
import { hasIcon, Meter, RemarkWords } from './remark.tsx';

export const useSelectedNode = (): NodeId | null =>
  useViewer(({ selection }) => (selection?.type === 'node' ? selection.node : null));

export function StoreFrames({ overview, layout: { plan, boxes, cards } }: DrawnCluster): ReactNode {
  const selected = useSelectedNode();
  const isEmpty = (node: NodeId): boolean =>
    overview.rows.length > 0 &&
    (plan.shape === 'ring' || !overview.moves?.some(({ from, to }) => [from, to].includes(node))) &&
    !cards.some(({ store }) => store === node) &&
    !overview.stripes[node]?.some(Boolean);
  return overview.heads.map(
    ({ node, status, remark }) =>
      boxes.has(node) && (
        <StoreCard
          key={node}
          look={status}
          isNode
          className="store-frame"
          style={styleOf(boxIn(boxes, node))}
          data-menu-of={node}
          data-tone={remark?.kind === 'disk' ? remark.tone : undefined}
          data-names={`store:${node}`}
          data-selected={node === selected || undefined}
        >
          {isEmpty(node) && (
            <p>{status === 'destroyed' ? t('Its keys are gone.') : t('no replica')}</p>
          )}
        </StoreCard>
      ),
  );
}

/** With this few rows, a store's replicas can be counted at a glance, so its header has no meter and usually no count. */
const FEW_ROWS = 3;

export interface PlacedStoreHeader {
  readonly node: NodeId;
  readonly remark: Remark | null;
  /** The current step number of the “Why?” explanation, if that step happens on this store. */
  readonly step: number | null;
  readonly box: Box;
}

/** The cost of losing a store, with shorter wordings for a narrow column. */
export type StoreCost = Remark & { readonly shorter: readonly string[] };

/** In a header narrower than this, the remark gets a line of its own. */
const NARROW_HEAD = 150;

/** Lays out the store headers. `costs` gives the effect of using the active fault tool on each store. */
export function useStoreHeaders(
  { overview, rows, layout }: DrawnCluster,
  costs: Readonly<Record<NodeId, StoreCost>>,
): PlacedStoreHeader[] {
  const { plan, boxes } = layout;
  const whyStep = useShownStep((it) => it.step);
  const isChallenge = useScene(({ scene }) => Boolean(scene?.challenge));
  const isUneven =
    overview.rows.length > 1 && overview.scope === 'cluster' && plan.stores.length > 3;
  const isCounted = overview.rows.length > FEW_ROWS || isUneven;
  return plan.stores.map((node) => {
    const header = overview.heads.find((it) => it.node === node);
    const { remark: storeRemark = null, replicas = 0, work } = header ?? {};
    const store = boxIn(boxes, node);
    const total = t('{count, plural, one {# replica} other {# replicas}}', { count: replicas });
    const ledRows = overview.rows.filter((_, i) => overview.stripes[node]?.[i] === 'leader');
    const count = new Set(ledRows.map(({ region }) => region)).size;
    const leaderCount = t('{count, plural, one {# leader} other {# leaders}}', { count });
    const wordings = [
      ...(ledRows.length > 0 ? [series([total, leaderCount])] : []),
      total,
      t('has {replicas}', { replicas }),
    ];
    const countRemark: Remark = {
      kind: 'count',
      words: fitting(wordings, 13, store.width - 60),
      tone: 'plain',
    };
    // In a challenge, hide the “lying disk” fault, because finding it may be the task.
    const isSecret = isChallenge && storeRemark?.kind === 'lying';
    // A store's own fault is more informative than a note that losing it would cost nothing.
    const cost =
      storeRemark !== null && !isSecret && costs[node]?.tone === 'plain' ? null : costs[node];
    const costRemark = cost && {
      ...cost,
      words:
        store.width < NARROW_HEAD
          ? fitting([cost.words, ...cost.shorter], 13, store.width - 14)
          : fitting([cost.words, ...cost.shorter], 14, store.width - 56),
    };
    // Without a gutter, the stripes have no names, so the header says what the dark ones are.
    const ledRemarks = (
      plan.gutter === 0 && rows.length < overview.rows.length
        ? [t('leads {count, plural, one {# Region} other {# Regions}}', { count }), leaderCount]
        : []
    ).map((words): Remark => ({ kind: 'count', words, tone: 'plain' }));
    const workRemark = (
      work?.every(({ kind }) => kind === 'work') ? [...ledRemarks, ...work] : work
    )?.find(({ words }) => textWidth(words, 13) <= store.width - 12);
    const fallback = work || !isCounted ? workRemark : countRemark;
    const remark = costRemark ?? (isSecret ? null : storeRemark) ?? fallback ?? null;
    const step = whyStep?.node === node && !whyStep.exchange ? whyStep.number : null;
    if (plan.shape === 'columns')
      return { node, remark, step, box: { ...store, height: plan.storeHead } };
    const remarkWidth =
      remark === null ? 0 : textWidth(remark.words, 14, true) + (hasIcon(remark) ? 38 : 20);
    const width = Math.min(store.width - 8, 46 + remarkWidth + (step === null ? 0 : 26));
    const { head } = cardSpace(plan);
    // A touch target must be taller than the card's header, so it extends above the card.
    const height = isNarrow(plan.width) ? 44 : head;
    const box = { x: store.x, y: store.y + plan.card.inset + 1 + head - height, width, height };
    return { node, remark, step, box };
  });
}

export function StoreHeaders(
  props: DrawnCluster & { readonly heads: readonly PlacedStoreHeader[] },
): ReactNode {
  const { overview } = props;
  const { plan, cards } = props.layout;
  const selected = useSelectedNode();
  const { heads, rows } = overview;
  const isCounted = rows.length > FEW_ROWS;
  const scale = 1.2 * (max(heads, ({ replicas }) => replicas) || 1);
  const average = mean(heads, ({ status, replicas }) => (status === 'up' ? replicas : null)) ?? 0;
  const isOnCard = plan.shape === 'ring';
  return props.heads.map(({ node, remark, step, box }, i) => {
    const header = heads.find((it) => it.node === node);
    const { remark: storeRemark, replicas = 0, status } = header ?? {};
    // In a single Region's picture, a screen reader announces a store and its replica together.
    const card = overview.scope === 'cluster' ? undefined : cards.find((it) => it.store === node);
    const role = card && status === 'up' ? [card.role, ...card.notes] : [];
    const meter =
      storeRemark?.share === undefined ? (
        isCounted && <Meter share={replicas / scale} usual={average / scale} tone="replication" />
      ) : (
        <Meter share={storeRemark.share} tone={storeRemark.tone} />
      );
    return (
      <div key={node} role="columnheader" aria-colindex={i + 2}>
        <button
          type="button"
          className="store-head"
          style={{
            ...styleOf(box),
            paddingTop: isOnCard ? box.height - cardSpace(plan).head : undefined,
          }}
          aria-label={series([nodeName(node), ...role, ...(remark ? [remark.words] : [])])}
          aria-pressed={node === selected}
          data-node={node}
          data-narrow={(!isOnCard && box.width < NARROW_HEAD) || undefined}
          data-on={isOnCard ? (card?.status ?? '') : undefined}
        >
          <strong>{nodeName(node)}</strong>
          {step !== null && <span className="why-number">{step}</span>}
          {remark && <RemarkWords remark={remark} />}
          {!overview.traffic && meter}
        </button>
      </div>
    );
  });
}
