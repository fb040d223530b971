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
import { COLUMN_HEAD, COST_NOTE, NAME_WIDTH } from '../grid/grid-layout.ts';
import { boxIn, idOf, isNarrow } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from '../parts/place.ts';
import { LONG_QUEUE, Queue } from './queue.tsx';

/** A row that is at least this tall has a larger bar, with the percentage below it. */
const TALL_ROW = 88;
const TALL_BAR = 13;

export function StoreLoads({
  overview: { traffic, heads },
  layout: { plan, boxes },
}: DrawnCluster): ReactNode {
  // A detached picture has no power switches, which leaves room for the bars even if it is narrow.
  const isDetached = useDetached() !== null;
  if (!traffic?.cost) return null;
  const narrow = isNarrow(plan.width);
  const names = narrow ? NAME_WIDTH.phone : NAME_WIDTH.usual;
  const rows = boundingBox(plan.stores.map((store) => boxIn(boxes, store)));
  const note = { ...rows, y: rows.y + rows.height + 2, height: COST_NOTE };
  const labelY = boxIn(boxes, idOf.column(plan.ranges[0]?.startKey ?? '')).y + COLUMN_HEAD - 19;
  const longest = Math.max(...Object.values(traffic.stores).map(({ waiting }) => waiting));
  return (
    <div className="store-loads">
      <div aria-hidden="true">
        <p style={{ left: rows.x + 8, top: labelY }}>{t('Busy')}</p>
        <p style={{ right: plan.width - rows.x - plan.storeHead + 8, top: labelY }}>
          {t('Waiting')}
        </p>
      </div>
      {Object.entries(traffic.stores).map(([store, load]) => {
        const row = boxIn(boxes, store);
        const { work = [], remark } = heads.find(({ node }) => node === store) ?? {};
        const height = Math.min(row.height - 2, 64);
        const y = row.y + (row.height - height) / 2;
        const isTall = row.height >= TALL_ROW && !narrow;
        // A fault or a refusal takes the line below the store's name, so the bar moves to the row's edge.
        const isLineTaken = Boolean(remark) || work[0]?.kind === 'refused';
        const bar =
          isLineTaken || (narrow && !isDetached)
            ? { x: row.x + 8, y: row.y + row.height - 4, width: names - 16, height: 4 }
            : {
                x: row.x + 8,
                y: row.y + row.height / 2 + (row.height < 48 ? 7 : 11),
                width: names - (isTall ? 16 : 54),
                height: isTall ? TALL_BAR : 8,
              };
        return (
          <Fragment key={store}>
            <Queue
              store={store}
              queued={load.waiting}
              keyWaits={load.keyWaits}
              isMarked={load.waiting >= Math.min(LONG_QUEUE, longest)}
              work={work.filter(({ kind }) => kind === 'work').map(({ words }) => words)}
              box={{ x: row.x + names, y, width: plan.storeHead - names - 6, height }}
            />
            <Bar store={store} traffic={load} box={bar} />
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
      data-tall={box.height === TALL_BAR || undefined}
      data-names="mark:busy"
    >
      <i style={{ width: `${serving}%` }} />
      <i style={{ width: `${copying}%` }} />
      {box.height > 4 && (
        <span data-full={busy >= FULL * 100 || undefined}>{percentWords(busy)}</span>
      )}
    </div>
  );
}, equalPlain);
