// Draws each store's processor bar and queue in its row's header, their labels, and the note on Loom's simulated costs.

import { Fragment, memo, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { StoreTraffic } from '../../../../projections/pictures/cluster/traffic-picture.ts';
import {
  costWordings,
  percentWords,
  storeWords,
} from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { FULL } from '../../../../projections/state/bottleneck.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { boundingBox, type Box } from '../../../drawing/geometry.ts';
import { useDetached } from '../../../state/selection/detached.ts';
import { barStart, COLUMN_HEAD, COST_NOTE, queueStart } from '../grid/grid-layout.ts';
import { PERCENT, ROOMY_ROW } from '../grid/row-head.tsx';
import { boxIn, idOf, isNarrow, type PicturePlan } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from '../parts/place.ts';
import { LONG_QUEUE, Queue } from './queue.tsx';

const EDGE_BAR = 4;

/** A bar lies in the line of its store's name. On a phone it moves below the name, or to the row's edge. */
function barIn(row: Box, plan: PicturePlan, hasRemark: boolean, isDetached: boolean): Box {
  const end = row.x + queueStart(plan);
  const middle = row.y + row.height / 2;
  const x = row.x + barStart(plan);
  if (!isNarrow(plan.width))
    return { x, y: middle - (hasRemark ? 15 : 7), width: end - x - PERCENT, height: 14 };
  // A detached picture has no power switches, which leaves room for the percentage.
  return isDetached && !hasRemark
    ? { x, y: middle + 11, width: end - x - PERCENT, height: 8 }
    : { x, y: row.y + row.height - EDGE_BAR, width: end - x - 8, height: EDGE_BAR };
}

export function StoreLoads({
  overview: { traffic, heads },
  layout: { plan, boxes },
}: DrawnCluster): ReactNode {
  const isDetached = useDetached() !== null;
  if (!traffic?.cost) return null;
  const narrow = isNarrow(plan.width);
  const queueX = queueStart(plan);
  const width = plan.storeHead - queueX - 6;
  const rows = boundingBox(plan.stores.map((store) => boxIn(boxes, store)));
  const note = { ...rows, y: rows.y + rows.height + 2, height: COST_NOTE };
  const labelY = boxIn(boxes, idOf.column(plan.ranges[0]?.startKey ?? '')).y + COLUMN_HEAD - 20;
  const longest = Math.max(...Object.values(traffic.stores).map(({ waiting }) => waiting));
  return (
    <div className="store-loads">
      <div aria-hidden="true">
        <p style={{ left: rows.x + barStart(plan), top: labelY }}>{t('Busy')}</p>
        <p style={{ right: plan.width - rows.x - plan.storeHead + 8, top: labelY }}>
          {t('Waiting')}
        </p>
      </div>
      {Object.entries(traffic.stores).map(([store, load]) => {
        const row = boxIn(boxes, store);
        const { work = [], remark } = heads.find(({ node }) => node === store) ?? {};
        const height = Math.min(row.height - 2, 80);
        const y = row.y + (row.height - height) / 2;
        const isRoomy = !narrow && row.height >= ROOMY_ROW;
        const hasRemark = Boolean(remark) || work[0]?.kind === 'refused' || isRoomy;
        return (
          <Fragment key={store}>
            <Queue
              store={store}
              queued={load.waiting}
              keyWaits={load.keyWaits}
              isMarked={load.waiting >= Math.min(LONG_QUEUE, longest)}
              box={{ x: row.x + queueX, y, width, height }}
              labelWidth={width + (isRoomy ? PERCENT : 0)}
            />
            <Bar store={store} traffic={load} box={barIn(row, plan, hasRemark, isDetached)} />
          </Fragment>
        );
      })}
      <p className="traffic-costs" style={styleOf(note)}>
        {fitting(costWordings(traffic.cost), 12, rows.width)}
      </p>
    </div>
  );
}

interface BarProps {
  readonly store: NodeId;
  readonly box: Box;
  readonly traffic: StoreTraffic;
}

const Bar = memo(function Bar({ store, traffic, box }: BarProps): ReactNode {
  const { busy, serving, copying } = traffic;
  return (
    <div
      className="store-bar"
      style={styleOf(box)}
      role="img"
      aria-label={storeWords(store, traffic)}
      data-mark="busy"
      data-of={store}
      data-names="mark:busy"
    >
      <i style={{ width: `${serving}%` }} />
      <i style={{ width: `${copying}%` }} />
      {box.height > EDGE_BAR && (
        <span data-full={busy >= FULL * 100 || undefined}>{percentWords(busy)}</span>
      )}
    </div>
  );
}, equalPlain);
