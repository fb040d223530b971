// Plans the action that puts a node in a zone. A new zone also gets default latencies, so that distance matters.

import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import { WITHIN_ZONE, zoneTiming } from '../../../sim/geography.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { duration } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { zoneNames } from '../../topics/cluster/zone.ts';
import { labeling } from '../../topics/commands/labels.ts';
import { pdObstacle } from './obstacles.ts';
import { unavailable, type ActionOffer, simplePlan } from './offer.ts';

const BETWEEN_ZONES: Micros = 80_000;

export function zoneOffer(world: World, node: NodeId, zone: string): ActionOffer {
  const obstacle = world.nodes[node]?.kind === 'store' ? pdObstacle(world) : null;
  if (obstacle !== null) return unavailable(obstacle);
  const { geography } = world;
  const known = zoneNames(world);
  // A new zone needs a latency within itself, to each other zone, and to the nodes in no zone (null).
  const distances = (known.includes(zone) ? [] : [zone, ...known, null])
    .filter((b) => zoneTiming(geography, zone, b) === null)
    .map((b): Command => {
      const timing = { latency: b === zone ? WITHIN_ZONE : BETWEEN_ZONES, jitter: 0 };
      return { type: 'distance', a: zone, b, timing };
    });
  const otherLabels = (geography.labels[node] ?? []).filter(({ key }) => key !== 'zone');
  const hint = t('A new zone starts with {near} within it, and {far} to everything else.', {
    near: duration(WITHIN_ZONE),
    far: duration(BETWEEN_ZONES),
  });
  const relabel = labeling(node, [{ key: 'zone', value: zone }, ...otherLabels]);
  return simplePlan(hint, [...distances, relabel]);
}
