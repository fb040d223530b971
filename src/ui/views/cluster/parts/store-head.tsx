// Draws a store's name in the cluster picture, with its one remark: a fault, the cost of losing it, its work or its count.

import type { CSSProperties, ReactNode } from 'react';
import { fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Remark } from '../../../../projections/pictures/cluster/parts.ts';
import { nodeName, series } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { useScene } from '../../../state/lesson/scene-store.ts';
import { useShownStep } from '../../../state/selection/why-marks.ts';
import type { ShapeProps } from './picture-shape.ts';
import { RemarkWords } from './remark.tsx';
import { useSelectedNode } from './store-frames.tsx';

/** With this few ranges on three stores, the replicas can be counted at a glance. */
const FEW_RANGES = 3;

export interface StoreCaption {
  readonly node: NodeId;
  readonly remark: Remark | null;
  /** The role and notes of the store's replica, for screen readers. It is empty unless the cluster has one Region. */
  readonly replica: readonly string[];
  /** The current step number of the “Why?” explanation, if that step happens on this store. */
  readonly step: number | null;
}

function countRemark({ ranges, heads }: Overview, replicas: number): Remark | null {
  if (ranges.length <= (heads.length > 3 ? 1 : FEW_RANGES)) return null;
  const words = t('{count, plural, one {# replica} other {# replicas}}', { count: replicas });
  return { kind: 'count', words, tone: 'plain' };
}

/** Chooses each store's remark, in a wording that fits `width`. */
export function useStoreLabels(
  { overview, layout, costs }: ShapeProps,
  width: number,
): StoreCaption[] {
  const whyStep = useShownStep((it) => it.step);
  const isChallenge = useScene(({ scene }) => Boolean(scene?.challenge));
  const hasOneRegion = overview.ranges.every(({ region }) => region === overview.ranges[0]?.region);
  return layout.plan.stores.map((node) => {
    const {
      remark = null,
      replicas = 0,
      work,
      status,
    } = overview.heads.find((it) => it.node === node) ?? {};
    // In a challenge, hide the “lying disk” fault, because finding it may be the task.
    const fault = isChallenge && remark?.kind === 'lying' ? null : remark;
    // A store's own fault is more informative than a note that losing it would cost nothing.
    const cost = fault !== null && costs[node]?.tone === 'plain' ? undefined : costs[node];
    const costRemark = cost && {
      ...cost,
      words: fitting([cost.words, ...cost.shorter], 13, width),
    };
    const usual = work
      ? work.find(({ words }) => textWidth(words, 13) <= width)
      : countRemark(overview, replicas);
    const step = whyStep?.node === node && !whyStep.exchange ? whyStep.number : null;
    const card = hasOneRegion && status === 'up' && layout.cards.find((it) => it.store === node);
    const replica = card ? [card.role, ...card.notes] : [];
    return { node, step, replica, remark: costRemark ?? fault ?? usual ?? null };
  });
}

interface Props extends StoreCaption {
  readonly style: CSSProperties;
  /** In the ring, the status of the card on which the name lies. */
  readonly isOn?: string;
}

export function StoreHead({ node, remark, replica, step, style, isOn }: Props): ReactNode {
  return (
    <button
      type="button"
      className="store-head"
      style={style}
      aria-label={series([nodeName(node), ...replica, ...(remark ? [remark.words] : [])])}
      aria-pressed={node === useSelectedNode()}
      data-node={node}
      data-on={isOn}
    >
      <strong>{nodeName(node)}</strong>
      {step !== null && <span className="why-number">{step}</span>}
      {remark && <RemarkWords remark={remark} />}
    </button>
  );
}
