// Explains why a running workload is slow: its bottleneck, where its time goes, and the user commands responsible.

import { t } from '../../../language/translate.ts';
import type { RateLimit } from '../../state/bottleneck.ts';
import { instantAt, type Query } from '../../topics/journal/search.ts';
import { bottleneckOf, currentVerdict } from '../../topics/traffic/bottleneck.ts';
import { typicalRequest } from '../../topics/traffic/example-requests.ts';
import { hasOnlyRequests, trafficLoad } from '../../topics/traffic/loads.ts';
import { breakdownOf } from '../../topics/traffic/wait-breakdown.ts';
import { withoutPeriod } from '../../topics/wording/line.ts';
import { narrateDiagnosis, narrateBottleneck } from '../narrator/bottlenecks.ts';
import { reasonOf } from './answer/summary.ts';
import { answer, type Cause } from './answer/cause.ts';
import { explainTopic, type Explanation } from './blame/explanation.ts';
import {
  commandCause,
  diskFaults,
  linkFaults,
  outages,
  SLOW_DISK,
  activeLinkFaults,
} from './causes/obstacles.ts';
import { lastLoadCommand } from './causes/requests.ts';
import { whyOperation } from './clients/operation.ts';

export function whyTraffic(query: Query): Explanation {
  const { world } = query;
  // The diagnosis knows only the stages of raw requests. Under Requests, a typical one shows where the time goes.
  const typical = hasOnlyRequests(world) ? typicalRequest(query) : null;
  if (typical !== null) return whyOperation(query, typical);
  const measured = bottleneckOf(world);
  // Use the diagnosis on screen, not the latest measurement, so that the explanation matches the headline.
  const verdict = currentVerdict(world);
  const load = trafficLoad(world)?.load;
  const displayed = verdict && load ? verdict.held : measured;
  const { limit } = displayed;
  const words =
    verdict && load ? narrateDiagnosis(world, verdict, load) : narrateBottleneck(world, measured);
  const { waits } = measured.waits.length > 0 ? measured : displayed;
  const headline =
    words?.what ??
    (limit.type === 'stopped'
      ? t('No load of raw keys is running.')
      : t('Loom is still measuring. Let time run for a few seconds.'));
  const question = t('Where does the time go?');
  const { brief, ...rest } = explainTopic(query, {
    question,
    answer: answer(null, '', () => causesOf(query, limit)),
  });
  const { root } = brief.reason;
  return {
    ...rest,
    brief: {
      question,
      reason:
        root.kind === 'command'
          ? { ...reasonOf(root), lead: headline, isLeadEnough: true }
          : reasonOf({ kind: 'none', clause: withoutPeriod(headline) }),
      trace: null,
      breakdown: limit.type === 'stopped' ? [] : breakdownOf(waits),
      remarks: words?.then ? [words.then] : [],
      // List no steps, because selecting one would rewind the cluster diagram to before the queues being explained.
      steps: [],
      symptom: null,
    },
  };
}

function causesOf(query: Query, limit: RateLimit): Cause[] {
  const { world } = query;
  const now = instantAt(world.at);
  switch (limit.type) {
    case 'stopped':
    case 'measuring':
    case 'moving':
    case 'keeps-up':
    case 'unexplained':
      return [];
    case 'outage':
      return Object.keys(world.replicas).flatMap((store) => outages(query, store, now));
    case 'slowed':
      return [
        ...limit.disks.flatMap((store) => diskFaults(query, store, now, SLOW_DISK)),
        ...limit.links
          .flatMap(([a, b]) => [
            { from: a, to: b },
            { from: b, to: a },
          ])
          .flatMap((direction) => [
            ...linkFaults(query, direction, now),
            ...activeLinkFaults(query, direction),
          ]),
      ];
    default:
      return Object.values(world.clients)
        .filter(({ load }) => load !== null)
        .flatMap(({ node }) => commandCause(lastLoadCommand(query, world.at, node)));
  }
}
