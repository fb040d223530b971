// Explains why a running store had not opened its replicas yet. A store does that only after PD has answered it.

import { t } from '../../../../language/translate.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { nodeName } from '../../../state/format.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import { having, last, type Asked } from '../../../topics/journal/search.ts';
import { cause, type Cause } from '../answer/cause.ts';
import {
  commandBehind,
  diskTroubles,
  silence,
  SLOW_DISK,
  stopsOf,
  whyStopped,
} from './obstacles.ts';
import { pdOutages } from './pd-leadership.ts';

export function whyStarting(asked: Asked, store: NodeId, at: Micros): Cause[] {
  const booted = last(asked, 'node/booted', at, having({ node: store }));
  if (booted === null) return [];
  const because = (): Cause[] => {
    const span = { from: booted.at, to: at };
    const pd = last(asked, 'pd/became-leader', at)?.id.node ?? pdNode(asked.world);
    const kept = [
      ...pdOutages(asked, span),
      ...silence(asked, store, pd, span),
      ...[store, pd].flatMap((node) => diskTroubles(asked, node, span, SLOW_DISK)),
    ];
    const stops = stopsOf(asked, store, { from: booted.at - 1, to: booted.at })
      .slice(-1)
      .flatMap((stop) => whyStopped(asked, stop, store));
    return [...(kept.length > 0 ? kept : stops), ...commandBehind(asked, booted)];
  };
  const sentence = t('{store} started, and had to register with PD before opening its replicas.', {
    store: nodeName(store),
  });
  return [cause('fact', booted, sentence, because)];
}
