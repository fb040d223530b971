// Defines the inverse of each command, for Undo. The table is used while applying records, so it holds no text.

import { isRequestsLoad } from '../../../tikv/client/load.ts';
import { requestsOf, startCommand } from '../requests/requests.ts';
import type { Command } from '../../../sim/command.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { LinkState } from '../../state/cluster.ts';
import type { Irreversible } from '../../state/timeline.ts';
import { linkKey, type World } from '../../state/world.ts';
import { zoneTiming } from '../../../sim/geography.ts';
import { must } from '../../../base/assert.ts';
import { faultOf } from '../../../sim/commands/all.ts';
import { linksAmong } from '../../../sim/commands/fault.ts';
import { hasCuts } from '../cluster/reach.ts';
import { byType, type ByType } from '../../../base/by-type.ts';
import { settingsInUse } from '../../state/pd.ts';
import { undoTuning } from '../tune/undo-tuning.ts';

/** The commands that undo a command, in order, or the reason why it is irreversible. Null if Undo ignores it. */
type Undo = readonly Command[] | Irreversible | null;

const noUndo = (): null => null;
const onItsWay = (): Undo => ({ type: 'on-its-way' });
const movedOn = (): Undo => ({ type: 'moved-on' });

const INVERSES: ByType<Command, Undo, [world: World]> = {
  kill: ({ node }) => [{ type: 'restart', node }],
  'kill-at': ({ node }, { clients }) => [
    { type: 'kill-at', node, step: clients[node]?.trap ?? null },
  ],
  restart: ({ node }) => [{ type: 'kill', node }],
  pause: ({ node }) => [{ type: 'resume', node }],
  resume: ({ node }) => [{ type: 'pause', node }],
  destroy: ({ node }) => ({ type: 'disk-gone', node }),
  join: noUndo,
  label: ({ type, node }, { geography }) => [{ type, node, labels: geography.labels[node] ?? [] }],
  disk: (command, { nodes }) => {
    const node = nodes[command.node];
    return node === undefined ? [] : [{ ...command, fault: node.diskFault }];
  },
  skew: (command, { nodes }) => {
    const node = nodes[command.node];
    if (node === undefined) return [];
    const { offset, ppm } = node.clock;
    return [{ ...command, offset, ppm }];
  },
  'power-cut': noUndo,
  crash: noUndo,

  partition: undoCuts,
  isolate: (command, world) => undoCuts(command, world, command.node),
  heal: undoHeal,
  latency: undoLinkChanges,
  distance: ({ type, a, b }, { geography }) => [
    { type, a, b, timing: zoneTiming(geography, a, b) },
  ],
  lag: ({ node }, world) =>
    Object.keys(world.nodes)
      .filter((other) => other !== node)
      .flatMap((other) => [restoreLink(world, node, other), restoreLink(world, other, node)]),
  loss: undoLinkChanges,
  cut: undoCuts,
  mend: undoHeal,
  link: undoLinkChanges,
  drop: () => ({ type: 'message-lost' }),
  'drop-kind': () => ({ type: 'messages-lost' }),
  duplicate: onItsWay,
  delay: onItsWay,
  deliver: onItsWay,
  hold: ({ message }) => [{ type: 'release', message }],
  'hold-kind': (command) => [{ ...command, type: 'release-kind' }],
  'release-kind': (command) => [{ ...command, type: 'hold-kind' }],
  release: onItsWay,

  campaign: movedOn,
  admin: movedOn,
  'set-timer': movedOn,

  pd: ({ request }) => (request.type === 'remove-failed-stores' ? movedOn() : null),

  request: noUndo,
  'continue-commit': noUndo,
  outside: noUndo,
  load: ({ client, load }, world) =>
    isRequestsLoad(load)
      ? (earlierRequests(world) ?? [{ type: 'load-stop', client, isShared: true }])
      : (earlierTraffic(world, client) ??
        (load.kind === 'traffic' ? [{ type: 'load-stop', client }] : null)),
  'load-stop': ({ client, isShared }, world) =>
    isShared || requestsOf(world)?.clients.includes(client)
      ? earlierRequests(world)
      : earlierTraffic(world, client),

  mutate: ({ type, rule, on }) => [{ type, rule, on: !on }],
  'write-rule': ({ type, rule }, world) => [{ type, rule, text: world.written[rule] ?? null }],
  'config-set': ({ type, name }, world) => [{ type, name, value: settingsInUse(world)[name] }],
  tune: undoTuning,
  reseed: noUndo,
  upgrade: noUndo,
};

/** Returns the inverse of a command, given the state before it. */
export const inverseOf = (command: Command, world: World): Undo => byType(INVERSES, command, world);

function earlierRequests(world: World): Undo {
  const requests = requestsOf(world);
  return requests && [startCommand({ ...requests.load, clients: requests.clients })];
}

function earlierTraffic({ clients }: World, client: NodeId): Undo {
  const load = clients[client]?.load?.load;
  return load?.kind === 'traffic' ? [{ type: 'load', client, load }] : null;
}

/** Returns the links that the command acts on, in the order that it lists them. */
function linksOf(command: Command, { nodes, links }: World): LinkState[] {
  const fault = must(faultOf(command), 'the fault of a command for links');
  return linksAmong(fault, Object.keys(nodes)).flatMap(
    ({ from, to }) => links[linkKey(from, to)] ?? [],
  );
}

/** Returns the commands that restore the links that `command` cuts. If no other link was cut, a single `heal` is enough. */
function undoCuts(command: Command, world: World, node: NodeId | null = null): Command[] {
  const newlyCut = linksOf(command, world).filter(({ cut }) => !cut);
  if (newlyCut.length > 1 && !hasCuts(world)) return [{ type: 'heal', node }];
  return newlyCut.map(({ from, to }) => ({ type: 'mend', from, to }));
}

function undoHeal(command: Command, world: World): Command[] {
  const opened = new Set(linksOf(command, world));
  return Object.values(world.links)
    .filter((link) => link.cut && opened.has(link))
    .map(({ from, to }) => ({ type: 'cut', from, to }));
}

function undoLinkChanges(command: Command, world: World): Command[] {
  return linksOf(command, world).map(({ from, to }) => restoreLink(world, from, to));
}

function restoreLink(world: World, from: NodeId, to: NodeId): Command {
  const link = world.links[linkKey(from, to)];
  const { latency = 0, jitter = 0, lossPerMillion = 0 } = link ?? {};
  const { duplicatePerMillion = 0, reorderPerMillion = 0 } = link ?? {};
  const reliability = { lossPerMillion, duplicatePerMillion, reorderPerMillion };
  return { type: 'link', from, to, latency, jitter, ...reliability };
}
