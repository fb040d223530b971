// Draws a tear at the border between two columns while some stores have applied the split there and others have not.

import { range } from 'd3';
import { Fragment, type ReactNode } from 'react';
import type { Bytes } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import { borderText } from '../../../../projections/pictures/cluster/ranges.ts';
import type { Point } from '../../../drawing/geometry.ts';
import { boxIn, idOf, LABEL_HEIGHT, type PicturePlan } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { LEAST_WIDTH } from './card-space.ts';
import { COLUMN_HEAD } from './grid-layout.ts';

/** A border lies in the middle of the gap after the previous column's cards. */
export const borderX = (plan: PicturePlan, startKey: Bytes): number =>
  boxIn(plan.boxes, idOf.column(startKey)).x - 4;

const zigzag = (x: number, top: number, height: number): Point[] =>
  range(top, top + height, 8).map((y, i) => ({ x: x + (i % 2 === 0 ? -2.5 : 2.5), y }));

export function SplitTears({ overview, layout }: DrawnCluster): ReactNode {
  const { plan, boxes, ranges, cards } = layout;
  return ranges.map(({ startKey, region }, i) => {
    const running = cards.filter(({ status }) => status !== 'down');
    const whole = running.filter(({ parts }) => parts.slice(1).some((it) => it.range === startKey));
    const parted = running.filter((card) => card.startKey === startKey);
    const key = borderText(startKey, 12);
    // Within one Region, a border that only some stores have is left over from a merge.
    const isSplit = i > 0 && ranges[i - 1]?.region !== region && key !== null;
    if (!isSplit || whole.length === 0 || parted.length === 0) return null;
    const column = boxIn(boxes, idOf.column(startKey));
    const x = borderX(plan, startKey);
    const rows = parted.map(({ store }) => boxIn(boxes, store));
    const lanes = [
      zigzag(x, column.y, COLUMN_HEAD),
      ...rows.map((row) => zigzag(x, row.y, row.height)),
    ];
    const hasLane = column.y - plan.laneY >= LABEL_HEIGHT / 2 && overview.clients.length > 0;
    return (
      <Fragment key={startKey}>
        <svg className="cluster-layer" aria-hidden="true">
          <path className="split-tear" d={lanes.map(pathOf).join('')} />
        </svg>
        {hasLane && column.width >= LEAST_WIDTH.marks && (
          <p className="tear-label" data-tone="replication" style={{ left: x, top: column.y - 11 }}>
            {t('split at {key}', { key })}
          </p>
        )}
      </Fragment>
    );
  });
}
