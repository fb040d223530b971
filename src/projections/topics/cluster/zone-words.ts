// Describes zones and the latencies between them.

import { paragraph, t } from '../../../language/translate.ts';
import type { LinkTiming } from '../../../sim/geography.ts';
import { duration, namesIn } from '../../state/format.ts';
import { defaultTiming, type World } from '../../state/world.ts';
import { nodesIn, zoneNames } from './zone.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { advice } from '../wording/advice.ts';

export const timingWords = ({ latency, jitter }: LinkTiming): string =>
  jitter === 0 ? duration(latency) : `${duration(latency)} ± ${duration(jitter)}`;

export function zonePair(a: string, b: string | null): string {
  if (b === null) return t('between zone {zone} and the nodes in no zone', { zone: a });
  return a === b ? t('within zone {zone}', { zone: a }) : t('between zones {a} and {b}', { a, b });
}

export const eachWay = (latency: Micros): string =>
  t('{time} each\u00a0way', { time: duration(latency) });

export function zonesText(world: World): string {
  const zones = zoneNames(world);
  const members = (zone: string | null): string => namesIn(world, nodesIn(world, zone));
  const lines = zones.map((zone) => t('Zone {zone}: {nodes}', { zone, nodes: members(zone) }));
  if (zones.length === 0)
    lines.push(
      paragraph([
        t('No node is in a zone yet.'),
        advice('store', t('Try: store label s1 zone=west')),
      ]),
    );
  else if (members(null) !== '') lines.push(t('In no zone: {nodes}', { nodes: members(null) }));
  const usual = defaultTiming(world);
  for (const { a, b, timing } of world.geography.distances)
    lines.push(
      t('Latency {zones}: {time}', { zones: zonePair(a, b), time: timingWords(timing ?? usual) }),
    );
  return [...lines, t('Default latency: {time}', { time: timingWords(usual) })].join('\n');
}
