// Explains why the running loads are slow: their bottleneck, where their time goes, and the commands responsible.

import { t } from '../../../language/translate.ts';
import type { Limit } from '../../state/bottleneck.ts';
import { instantAt, lastCommand, type Asked } from '../../topics/journal/search.ts';
import { bottleneckOf, currentVerdict } from '../../topics/traffic/bottleneck.ts';
import { trafficLoad } from '../../topics/traffic/loads.ts';
import { breakdownOf } from '../../topics/traffic/wait-breakdown.ts';
import { withoutStop } from '../../topics/wording/line.ts';
import { diagnosis, diagnosisAlone } from '../narrator/bottlenecks.ts';
import { reasonOf } from './answer/brief.ts';
import { answer, type Cause } from './answer/cause.ts';
import { explain, type Explanation } from './blame/explanation.ts';
import {
  commandCause,
  diskTroubles,
  linkTroubles,
  outages,
  SLOW_DISK,
  standingFaults,
} from './causes/obstacles.ts';

export function whyTraffic(asked: Asked): Explanation {
  const { world } = asked;
  const fresh = bottleneckOf(world);
  // The answer must agree with the headline that it explains, which changes more slowly than the measurement.
  const verdict = currentVerdict(world);
  const load = trafficLoad(world)?.load;
  const shown = verdict && load ? verdict.held : fresh;
  const { limit } = shown;
  const words = verdict && load ? diagnosis(world, verdict, load) : diagnosisAlone(world, fresh);
  const { waits } = fresh.waits.length > 0 ? fresh : shown;
  const headline =
    words?.what ??
    (limit.type === 'stopped'
      ? t('No load of raw keys is running.')
      : t('Loom is still measuring. Let time run for a few seconds.'));
  const question = t('Where does the time go?');
  const { brief, ...rest } = explain(asked, {
    question,
    answer: answer(null, '', () => causesOf(asked, limit)),
  });
  const { root } = brief.reason;
  return {
    ...rest,
    brief: {
      question,
      reason:
        root.kind === 'command'
          ? { ...reasonOf(root), lead: headline, isLeadEnough: true }
          : reasonOf({ kind: 'none', clause: withoutStop(headline) }),
      trace: null,
      breakdown: limit.type === 'stopped' ? [] : breakdownOf(waits),
      remarks: words?.then ? [words.then] : [],
      // A step would rewind the picture to its command, away from the queues that the answer is about.
      steps: [],
      symptom: null,
    },
  };
}

function causesOf(asked: Asked, limit: Limit): Cause[] {
  const { world } = asked;
  const now = instantAt(world.at);
  switch (limit.type) {
    case 'stopped':
    case 'measuring':
    case 'moving':
    case 'keeps-up':
    case 'unexplained':
      return [];
    case 'outage':
      return Object.keys(world.replicas).flatMap((store) => outages(asked, store, now));
    case 'slowed':
      return [
        ...limit.disks.flatMap((store) => diskTroubles(asked, store, now, SLOW_DISK)),
        ...limit.links
          .flatMap(([a, b]) => [
            { from: a, to: b },
            { from: b, to: a },
          ])
          .flatMap((way) => [...linkTroubles(asked, way, now), ...standingFaults(asked, way)]),
      ];
    default:
      return Object.values(world.clients).flatMap(({ node, load }) =>
        load === null
          ? []
          : commandCause(
              lastCommand(asked, world.at, (each) => each.type === 'load' && each.client === node),
            ),
      );
  }
}
