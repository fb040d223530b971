// Draws each store's queue and CPU bar, their labels in the gutter, and the note on Loom's simulated costs.

import { Fragment, memo, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { StoreTraffic } from '../../../../projections/pictures/cluster/traffic-picture.ts';
import {
  costWordings,
  COUNTED,
  percentWords,
  storeWords,
} from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { FULL } from '../../../../projections/state/bottleneck.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { boundingBox } from '../layout/glide.ts';
import { boxIn, LABEL_HEIGHT, marginOf } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from '../parts/place.ts';
import { isCountBeside, LONG_QUEUE, Queue } from './queue.tsx';
import { NOTE, PILE, queueId } from './traffic-layout.ts';

export function StoreLoads({
  overview: { traffic, faults },
  layout: { plan, boxes },
}: DrawnCluster): ReactNode {
  if (!traffic?.cost) return null;
  const x = marginOf(plan.width);
  const queues = boundingBox(plan.stores.map((store) => boxIn(boxes, queueId(store))));
  const stores = boundingBox(plan.stores.map((store) => boxIn(boxes, store)));
  const width = plan.width - 2 * x - plan.gutter;
  const note = { x: x + plan.gutter, y: stores.y + stores.height, width, height: NOTE };
  const longest = Math.max(...Object.values(traffic.stores).map(({ waiting }) => waiting));
  return (
    <div className="store-loads">
      {plan.gutter > 0 && (
        <div aria-hidden="true">
          <p style={{ left: x, top: queues.y + queues.height - 24 }}>{t('Waiting')}</p>
          <p style={{ left: x, top: stores.y + 25 }}>{t('Busy')}</p>
        </div>
      )}
      {Object.entries(traffic.stores).map(([store, load]) => (
        <Fragment key={store}>
          <Queue
            store={store}
            hasMargin={plan.gutter > 0}
            isLaneTaken={faults.length > 0}
            queued={load.waiting}
            keyWaits={load.keyWaits}
            isMarked={load.waiting >= Math.min(LONG_QUEUE, longest)}
            box={boxIn(boxes, queueId(store))}
          />
          <Bar store={store} traffic={load} box={boxIn(boxes, store)} />
        </Fragment>
      ))}
      <p className="traffic-costs" style={styleOf(note)}>
        {fitting(costWordings(traffic.cost), 12, width)}
      </p>
    </div>
  );
}

/**
 * Returns the areas that message labels must avoid. A count extends into the space where messages are drawn if it is
 * above its pile, or if it names a key and so may take two lines.
 */
export const countBoxes = ({
  overview: { traffic },
  layout: { plan, boxes },
}: DrawnCluster): Box[] =>
  plan.stores.flatMap((store) => {
    const box = boxes.get(queueId(store));
    const load = traffic?.stores[store];
    if (box === undefined || load === undefined) return [];
    const hasKeyCount = load.keyWaits.count >= COUNTED;
    if (!isCountBeside(plan.gutter > 0, box))
      return hasKeyCount || load.waiting >= COUNTED ? { ...box, y: box.y - LABEL_HEIGHT } : [];
    const y = box.y + box.height - PILE;
    return hasKeyCount ? { ...box, x: box.x + box.width / 4, y, height: PILE } : [];
  });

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
      style={styleOf({ x: box.x + 7, y: box.y + 28, width: box.width - 14, height: 12 })}
      role="img"
      aria-label={storeWords(store, traffic)}
      data-mark="busy"
      data-of={store}
      data-names="mark:busy"
    >
      <i style={{ width: `${serving}%` }} />
      <i style={{ width: `${copying}%` }} />
      {box.width >= 84 && (
        <span data-full={busy >= FULL * 100 || undefined}>{percentWords(busy)}</span>
      )}
    </div>
  );
}, equalPlain);
