// Draws each store's queue and CPU bar, their labels in the gutter, and the note on Loom's simulated costs.

import { Fragment, type ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { StoreTraffic } from '../../../../projections/pictures/cluster/traffic-picture.ts';
import {
  costWordings,
  percentWords,
  storeWords,
  waitingWords,
} from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { FULL } from '../../../../projections/state/bottleneck.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { around } from '../layout/glide.ts';
import { boxIn, LABEL_HEIGHT, marginOf } from '../layout/layout.ts';
import type { Drawn } from '../layout/lines.ts';
import { namesOf, styleOf } from '../parts/place.ts';
import { NOTE, PILE, pileOf, queueId } from './traffic-layout.ts';

/** A queue of this length is highlighted. Shorter queues come and go by chance. */
const LONG = 10;
/** A queue of at least this length is labeled with its count. Fewer dots can be counted at a glance. */
const COUNTED = 3;
const COUNT_WIDTH = 60;
const COUNT_HEIGHT = 20;
/** The room on each side of a pile whose count stands beside it. The rest of the last count fits in the margin. */
const BESIDE_PILE = 46;

export function StoreLoads({
  overview: { traffic, faults },
  layout: { plan, boxes },
}: Drawn): ReactNode {
  if (!traffic?.cost) return null;
  const x = marginOf(plan.width);
  const queues = around(plan.stores.map((store) => boxIn(boxes, queueId(store))));
  const stores = around(plan.stores.map((store) => boxIn(boxes, store)));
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
      {Object.entries(traffic.stores).map(([store, own]) => (
        <Fragment key={store}>
          <Queue
            store={store}
            hasMargin={plan.gutter > 0}
            isLaneTaken={faults.length > 0}
            count={own.waiting}
            isMarked={own.waiting >= Math.min(LONG, longest)}
            box={boxIn(boxes, queueId(store))}
          />
          <Bar store={store} traffic={own} box={boxIn(boxes, store)} />
        </Fragment>
      ))}
      <p className="traffic-costs" style={styleOf(note)}>
        {fitting(costWordings(traffic.cost), 12, width)}
      </p>
    </div>
  );
}

const isCountBeside = (hasMargin: boolean, queue: Box): boolean =>
  hasMargin && queue.width >= 2 * COUNT_WIDTH;

/**
 * Returns the areas that message labels must avoid. When a queue's length is printed above the queue, it extends into
 * the space where messages are drawn.
 */
export const countBoxes = ({ overview: { traffic }, layout: { plan, boxes } }: Drawn): Box[] =>
  plan.stores.flatMap((store) => {
    const box = boxes.get(queueId(store));
    const isCounted = (traffic?.stores[store]?.waiting ?? 0) >= COUNTED;
    return box && isCounted && !isCountBeside(plan.gutter > 0, box)
      ? { ...box, y: box.y - LABEL_HEIGHT }
      : [];
  });

interface Props {
  readonly store: NodeId;
  readonly box: Box;
}

interface QueueProps extends Props {
  readonly count: number;
  readonly isMarked: boolean;
  /** Whether the picture has a margin that the last store's count can extend into. */
  readonly hasMargin: boolean;
  /** Whether labels of faulty links occupy the space above the queues. If so, the count must fit in the queue's box. */
  readonly isLaneTaken: boolean;
}

function Queue(props: QueueProps): ReactNode {
  const { store, count, box } = props;
  const isBeside = isCountBeside(props.hasMargin, box);
  const { dots, pitch, width, height } = isBeside
    ? pileOf(count, box.width - 2 * BESIDE_PILE, PILE)
    : pileOf(count, box.width - 4, box.height - (props.isLaneTaken ? COUNT_HEIGHT : 0));
  const middle = box.width / 2;
  const place = isBeside
    ? { left: middle + width / 2 + 4, bottom: 4 }
    : { left: middle, bottom: height + 2, translate: '-50%' };
  return (
    <div
      className="store-queue"
      style={styleOf(box)}
      aria-hidden="true"
      data-mark="queue"
      data-of={store}
      data-waiting={count}
      data-names={namesOf(props.isMarked && 'mark:queue')}
    >
      <svg>
        <path
          d={dots.map(({ x, y }) => `M${middle + x} ${box.height + y}h0`).join('')}
          strokeWidth={pitch * 0.8}
        />
      </svg>
      {count >= COUNTED && (
        <span style={place} data-full={count >= LONG || undefined}>
          {box.width < COUNT_WIDTH + 6 ? count : waitingWords(count)}
        </span>
      )}
    </div>
  );
}

function Bar({ store, traffic, box }: Props & { readonly traffic: StoreTraffic }): ReactNode {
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
}
