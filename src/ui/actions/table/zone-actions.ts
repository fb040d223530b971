// Defines the actions on a whole zone and on the links between two zones, and those that put a node in a zone.

import { serversIn, zoneFaultOffer, type PlainFault } from '../../../lab/commands/zone-fault.ts';
import { canTalk } from '../../../projections/topics/cluster/reach.ts';
import { t } from '../../../language/translate.ts';
import { zonePair, eachWay } from '../../../projections/topics/cluster/zone-words.ts';
import {
  areCutApart,
  linksBetween,
  nodesIn,
  zoneNames,
  zoneOf,
} from '../../../projections/topics/cluster/zone.ts';
import { nameIn } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import { zoneTiming } from '../../../sim/geography.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { openPalette } from '../../state/selection/palette-store.ts';
import { placed, type Action, type ActionDefs, type ActionDef } from './action.ts';
import { inNextTask } from '../../clock/timers.ts';
import { runLine } from '../tools.ts';
import { tryEntry } from './try-actions.ts';

const LATENCIES = [1000, 20_000, 80_000, 150_000];
/** The zone names to suggest while the cluster has fewer than two zones. */
const SUGGESTED = ['west', 'east'];

/** Makes an action that opens the palette prefilled with `start`, once the current menu has closed. */
const promptFor = (start: string): Pick<Action, 'line' | 'run'> => ({
  line: start.trim(),
  run: () => void inNextTask(() => openPalette(start)),
});

function cutEntry(world: World, a: string, b: string | null): ActionDef {
  if (!areCutApart(world, a, b))
    return {
      label: t('Cut all links'),
      title: t('Cut all links {zones}', { zones: zonePair(a, b) }),
      icon: 'cut',
      commands: [
        { type: 'partition', groups: [nodesIn(world, a), nodesIn(world, b)], oneWay: false },
      ],
    };
  const links = linksBetween(world, a, b);
  const repairs = links.map(({ from, to }): Command => ({ type: 'mend', from, to }));
  const isAll = repairs.length === Object.values(world.links).filter(({ cut }) => cut).length;
  return {
    label: t('Reconnect'),
    title: t('Reconnect all links {zones}', { zones: zonePair(a, b) }),
    icon: 'heal',
    commands: isAll ? [{ type: 'heal', node: null }] : repairs,
  };
}

const FAULTS: readonly (readonly [PlainFault, Action['icon'], (zone: string) => string])[] = [
  ['kill', 'kill', (zone) => t('Kill zone {zone}', { zone })],
  ['restart', 'restart', (zone) => t('Restart zone {zone}', { zone })],
  ['pause', 'freeze', (zone) => t('Pause zone {zone}', { zone })],
  ['resume', 'play', (zone) => t('Resume zone {zone}', { zone })],
  ['isolate', 'cut', (zone) => t('Isolate zone {zone}', { zone })],
  ['heal', 'heal', (zone) => t('Reconnect zone {zone}', { zone })],
];

/** Returns the faults and repairs that would change the zone now. */
export function zoneFaultActions(world: World, zone: string): Action[] {
  const servers = serversIn(world, zone);
  const isIsolated = Object.keys(world.nodes).every(
    (node) => servers.includes(node) || !servers.some((server) => canTalk(world, server, node)),
  );
  const entries = FAULTS.map(([type, icon, label]): [string, ActionDef | null] => {
    const offer = zoneFaultOffer(world, { zone, fault: { type } });
    // Untranslated: it is a console line.
    const line = `${type} zone=${zone}`;
    const run: Action['run'] = ({ session }) => void runLine(session, line);
    const isUseful = offer.ok && !(type === 'isolate' && isIsolated);
    return [
      `${type}:zone:${zone}`,
      isUseful ? { label: label(zone), hint: offer.hint, icon, line, run } : null,
    ];
  });
  return placed('own', 'fault', Object.fromEntries(entries));
}

/** If `a` equals `b`, the actions apply to the links within that zone. Null stands for the nodes that have no zone. */
export function distanceActions(world: World, a: string, b: string | null): Action[] {
  const current = zoneTiming(world.geography, a, b)?.latency ?? null;
  const presets = [...LATENCIES, null].map((latency): [string, ActionDef] => [
    `latency-${latency}`,
    {
      label: latency === null ? t('Default latency') : eachWay(latency),
      icon: 'clock',
      isOn: latency === current,
      commands: [
        { type: 'distance', a, b, timing: latency === null ? null : { latency, jitter: 0 } },
      ],
    },
  ]);
  const other: ActionDef = {
    label: t('Another latency…'),
    title: t('Set the latency {zones}…', { zones: zonePair(a, b) }),
    icon: 'filter',
    // Untranslated: it is a console line.
    ...promptFor(`latency zone=${a} zone=${b ?? ''} `),
  };
  return [
    ...placed('own', 'cut', { cut: a === b ? null : cutEntry(world, a, b) }),
    ...placed('own', 'preset', Object.fromEntries(presets)),
    ...placed('own', 'latency', { latency: other }),
  ].map((action) => ({ ...action, id: `${action.id}:zones:${a}:${b ?? ''}` }));
}

/** The palette lists every pair of zones, including those that the picture does not connect. */
export const zoneActions = (world: World): Action[] =>
  zoneNames(world)
    .flatMap((a, i, zones) => [
      ...zoneFaultActions(world, a),
      ...[...zones.slice(i), ...(nodesIn(world, null).length > 0 ? [null] : [])].flatMap((b) =>
        distanceActions(world, a, b),
      ),
    ])
    .filter(({ section }) => section !== 'preset');

export function zoneEntries(world: World, node: NodeId): ActionDefs {
  const name = nameIn(world, node);
  const known = zoneNames(world);
  const moves = [...known, ...(known.length < 2 ? SUGGESTED : [])]
    .filter((zone) => zone !== zoneOf(world, node))
    .map((zone): [string, ActionDef] => [
      `zone-is-${zone}`,
      {
        label: t('Zone {zone}', { zone }),
        title: t('Put {name} in zone {zone}', { name, zone }),
        icon: 'flag',
        ...tryEntry(world, { type: 'zone', node, zone }),
        ...(known.includes(zone) && { hint: undefined }),
      },
    ]);
  return {
    ...Object.fromEntries(moves),
    zone: {
      label: t('Another zone…'),
      title: t('Put {name} in another zone…', { name }),
      icon: 'add',
      // Untranslated: it is a console line.
      ...promptFor(`try zone ${node} `),
    },
  };
}
