// Draws the requests that flow from the clients to each replica that serves them. While they are too fast to follow one by
// one, dots move along each line, closer together for a higher rate.

import { useRef, type ReactNode } from 'react';
import { SECOND } from '../../../../tikv/ids.ts';
import { setChanged } from '../../../drawing/set-changed.ts';
import { useMotion } from '../../../state/cluster/animation.ts';
import { clamp } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { Tip } from '../parts/line-layer.tsx';

/** In pixels per virtual second. Between two frames of a busy page, a dot must move less than half way to the next. */
const SPEED = 30;
const SPACING = { least: 14, most: 90 };

export function RequestFlow(props: DrawnCluster & { readonly isMoving: boolean }): ReactNode {
  const { overview, layout, routes, isMoving } = props;
  const { sender, stores = {} } = overview.traffic ?? {};
  const layer = useRef<SVGSVGElement>(null);
  useMotion((now) => {
    if (layer.current && isMoving)
      setChanged(layer.current, 'stroke-dashoffset', ((-SPEED * now) / SECOND).toFixed(0));
  });
  if (!sender) return null;
  const flows = layout.cards.flatMap(({ store, region, startKey }) => {
    const rate = stores[store]?.replicas[region]?.served ?? 0;
    const lane = rate > 0 ? routes.between(sender.client, store, region) : null;
    return lane === null ? [] : { store, startKey, rate, lane };
  });
  return (
    <svg ref={layer} className="cluster-layer request-flow" aria-hidden="true">
      {flows.map(({ store, startKey, rate, lane }) => (
        <g
          key={`${store} ${startKey}`}
          className="wire"
          data-tone="replication"
          data-mark="flow"
          data-link={`${sender.client}-${store}`}
          data-names={`link:${sender.client}-${store} link:${store}-${sender.client}`}
        >
          <path className="wire-hit" d={pathOf(lane)} />
          <path d={pathOf(lane)} />
          <Tip lane={lane} />
          {isMoving && (
            <path className="flow-dots" d={pathOf(lane)} strokeDasharray={`0 ${spacingOf(rate)}`} />
          )}
        </g>
      ))}
    </svg>
  );
}

/** Uses only a few spacings, because the dots jump whenever theirs changes. */
const spacingOf = (rate: number): number =>
  clamp(SPACING.least, 2 ** Math.round(Math.log2(500 / rate)), SPACING.most);
