// What takes each command back. The fold reads this table, so it has facts and never a sentence.

import type { Command } from '../../../sim/command.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Irreversible } from '../../state/timeline.ts';
import { linkKey, type World } from '../../state/world.ts';
import { zoneTiming } from '../../../sim/geography.ts';

/** The commands that lead back, in order; or why there are none. Null: nobody would want to take it back. */
type Back = readonly Command[] | Irreversible | null;

type Inverse<C> = (command: C, world: World) => Back;

const notTakenBack = (): null => null;
const onItsWay = (): Back => ({ type: 'on-its-way' });
const movedOn = (): Back => ({ type: 'moved-on' });

const INVERSES: {
  readonly [Type in Command['type']]: Inverse<Extract<Command, { readonly type: Type }>>;
} = {
  kill: ({ node }) => [{ type: 'restart', node }],
  'kill-at': ({ node }, { clients }) => [
    { type: 'kill-at', node, step: clients[node]?.trap ?? null },
  ],
  restart: ({ node }) => [{ type: 'kill', node }],
  pause: ({ node }) => [{ type: 'resume', node }],
  resume: ({ node }) => [{ type: 'pause', node }],
  destroy: ({ node }) => ({ type: 'disk-gone', node }),
  join: notTakenBack,
  label: ({ type, node }, { geography }) => [{ type, node, labels: geography.labels[node] ?? [] }],
  disk: (command, { nodes: known }) => {
    const node = known[command.node];
    return node === undefined ? [] : [{ ...command, fault: node.diskFault }];
  },
  skew: (command, { nodes: known }) => {
    const node = known[command.node];
    if (node === undefined) return [];
    const { offset, ppm } = node.clock;
    return [{ ...command, offset, ppm }];
  },
  'power-cut': notTakenBack,
  crash: notTakenBack,

  partition: ({ groups, oneWay }, world) => opening(world, partitioned(groups, oneWay), null),
  isolate: ({ node }, world) => {
    const others = Object.keys(world.nodes).filter((other) => other !== node);
    return opening(world, partitioned([[node], others], false), node);
  },
  heal: ({ node }, { links }) =>
    Object.values(links)
      .filter(({ from, to, cut }) => cut && (node === null || from === node || to === node))
      .map(({ from, to }) => ({ type: 'cut', from, to })),
  latency: ({ a, b }, world) => [asItWas(world, a, b), asItWas(world, b, a)],
  distance: ({ type, a, b }, { geography }) => [
    { type, a, b, timing: zoneTiming(geography, a, b) },
  ],
  lag: ({ node }, world) =>
    Object.keys(world.nodes)
      .filter((other) => other !== node)
      .flatMap((other) => [asItWas(world, node, other), asItWas(world, other, node)]),
  loss: ({ a, b }, world) => [asItWas(world, a, b), asItWas(world, b, a)],
  cut: ({ from, to }, world) => opening(world, [[from, to]], null),
  mend: ({ from, to }, world) =>
    world.links[linkKey(from, to)]?.cut === true ? [{ type: 'cut', from, to }] : [],
  link: ({ from, to }, world) => [asItWas(world, from, to)],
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

  request: notTakenBack,
  'continue-commit': notTakenBack,
  outside: notTakenBack,
  load: ({ client, load }, world) =>
    earlierTraffic(world, client) ??
    (load.kind === 'traffic' ? [{ type: 'load-stop', client }] : null),
  'load-stop': ({ client }, world) => earlierTraffic(world, client),

  mutate: ({ type, rule, on }) => [{ type, rule, on: !on }],
  'write-rule': ({ type, rule }, world) => [{ type, rule, text: world.written[rule] ?? null }],
  'config-set': ({ type, name }, world) => [{ type, name, value: world.settings[name] }],
  reseed: notTakenBack,
  upgrade: notTakenBack,
};

/** `world` is as it was before the command. An entry fits its own command, which the compiler cannot see in a look-up. */
export const inverseOf: Inverse<Command> = (command, world) =>
  (INVERSES[command.type] as Inverse<Command>)(command, world);

function earlierTraffic({ clients }: World, client: NodeId): Back {
  const load = clients[client]?.load?.load;
  return load?.kind === 'traffic' ? [{ type: 'load', client, load }] : null;
}

type Way = readonly [from: NodeId, to: NodeId];

function partitioned(groups: readonly (readonly NodeId[])[], oneWay: boolean): Way[] {
  const ways: Way[] = [];
  groups.forEach((group, i) => {
    const others = groups.flatMap((other, j) => (j === i || (oneWay && i > 0) ? [] : other));
    for (const from of group) for (const to of others) ways.push([from, to]);
  });
  return ways;
}

/** Opens what these ways close; in one command where nothing else was cut. */
function opening(world: World, ways: readonly Way[], node: NodeId | null): Command[] {
  const links = Object.values(world.links).filter((link) => link.cut);
  const fresh = ways.filter(([from, to]) => world.links[linkKey(from, to)]?.cut === false);
  if (fresh.length > 1 && links.length === 0) return [{ type: 'heal', node }];
  return fresh.map(([from, to]) => ({ type: 'mend', from, to }));
}

function asItWas(world: World, from: NodeId, to: NodeId): Command {
  const link = world.links[linkKey(from, to)];
  const { latency = 0, jitter = 0, lossPerMillion = 0 } = link ?? {};
  const { duplicatePerMillion = 0, reorderPerMillion = 0 } = link ?? {};
  const faithful = { lossPerMillion, duplicatePerMillion, reorderPerMillion };
  return { type: 'link', from, to, latency, jitter, ...faithful };
}
