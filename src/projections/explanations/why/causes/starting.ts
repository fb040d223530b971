// Explains why a running store had not opened its replicas yet. A store does that only after PD has answered it.

import { t } from '../../../../language/translate.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { nodeName } from '../../../state/format.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import { having, last, type Query } from '../../../topics/journal/search.ts';
import { cause, type Cause } from '../answer/cause.ts';
import { commandBehind, diskFaults, whySilent, SLOW_DISK, whyLastStopped } from './obstacles.ts';
import { pdOutages } from './pd-leadership.ts';

export function whyStarting(query: Query, store: NodeId, at: Micros): Cause[] {
  const booted = last(query, 'node/booted', at, having({ node: store }));
  if (booted === null) return [];
  const because = (): Cause[] => {
    const span = { from: booted.at, to: at };
    const pd = last(query, 'pd/became-leader', at)?.id.node ?? pdNode(query.world);
    const delays = [
      ...pdOutages(query, span),
      ...whySilent(query, store, pd, span),
      ...[store, pd].flatMap((node) => diskFaults(query, node, span, SLOW_DISK)),
    ];
    const stops = whyLastStopped(query, store, booted.at);
    return [...(delays.length > 0 ? delays : stops), ...commandBehind(query, booted)];
  };
  const sentence = t('{store} started, and had to register with PD before opening its replicas.', {
    store: nodeName(store),
  });
  return [cause('fact', booted, sentence, because)];
}
