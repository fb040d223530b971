// What the menu of a store, a link or a message offers, made from the world: each entry has its commands, or the reason why it cannot be used.

import { flightById } from '../../../projections/state/flights.ts';
import { keyMenu, tellerEntries } from './bank-entries.ts';
import type { NodeState } from '../../../projections/state/cluster.ts';
import { newLink } from '../../../projections/state/world.ts';
import { isPdGroup, pdLeader, pdMembers } from '../../../projections/cluster/pd-group.ts';
import { txnOf } from '../../../projections/transactions/transaction.ts';
import { isAlive, storesOf } from '../../../projections/cluster/questions.ts';
import { duration, longName, nameIn, percent } from '../../../projections/state/format.ts';
import { rpcName } from '../../../projections/network/rpc-name.ts';
import { linkKey, type World } from '../../../projections/state/world.ts';
import { kindOf, sameHold, type Hold } from '../../../sim/network.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { IconName } from '../../kit/icon.tsx';
import type { MenuEntry, MenuModel } from '../../actions/menu-entry.ts';
import { raftEntries, recoveryEntries } from '../raft/raft-entries.ts';
import { isCut, isIsolated } from '../../world/readings.ts';
import type { Target, Tool } from '../../viewer/viewer-store.ts';
import {
  commandsOf,
  cutCommands,
  DELAY,
  LOSS,
  lossOf,
  SKEW,
  SLOW_DISK,
  SLOW_LINK,
  toolKind,
} from './tool-work.ts';

/** Null where the target is gone. */
export function menuOf(world: World, region: RegionId, target: Target): MenuModel | null {
  switch (target.type) {
    case 'node':
      return nodeMenu(world, region, target);
    case 'link':
      return linkMenu(world, target);
    case 'message':
      return messageMenu(world, target.id);
    case 'transaction':
      return txnMenu(world, target);
    case 'key':
      return keyMenu(world, target.key);
  }
}

/** What a tool does to a target, as an entry; `word` says it where the tool's own name does not. */
function toolEntry(world: World, tool: Tool, target: Target, more: Partial<MenuEntry> = {}) {
  const { word, icon, key } = toolKind(tool);
  const commands = commandsOf(world, tool, target) ?? [];
  return { word, icon, ...(key && { key }), commands, ...more };
}

function nodeMenu(
  world: World,
  focused: RegionId,
  target: Extract<Target, { type: 'node' }>,
): MenuModel | null {
  const { node, region = focused } = target;
  const state = world.nodes[node];
  if (state === undefined) return null;
  const { status, kind, diskFault, clock } = state;
  const down = status === 'down' || status === 'destroyed';
  const why = down ? `${nameIn(world, node)} is ${status}` : null;
  const gone = status === 'destroyed' ? `${nameIn(world, node)} lost its disk` : null;
  const by = (tool: Tool, more?: Partial<MenuEntry>) => toolEntry(world, tool, target, more);
  const disk = (fault: 'slow' | 'full' | 'stuck' | 'lying', more: Partial<MenuEntry> = {}) =>
    by(`disk-${fault}`, {
      ...more,
      ...(diskFault.type === fault && { word: 'Repair the disk' }),
      why: gone,
    });
  const almostFull: MenuEntry = {
    ...disk('full'),
    word: diskFault.type === 'almost-full' ? 'Repair the disk' : 'Almost full disk',
    commands: [
      {
        type: 'disk',
        node,
        fault: { type: diskFault.type === 'almost-full' ? 'none' : 'almost-full' },
      },
    ],
  };
  const offered = kind === 'client' ? tellerEntries(world, node) : [];
  const isMember = kind === 'pd' && isPdGroup(world);
  const name = isMember ? nameIn(world, node) : longName(node);
  const peers = [...(isMember ? pdMembers(world) : []), ...storesOf(world)];
  return {
    title: target.region === undefined ? name : `${name}, Region ${region}`,
    groups: [
      ...(offered.length === 0 ? [] : [offered]),
      [
        down ? by('restart', { key: 'R', why: gone }) : by('kill'),
        ...(down ? whatIfEntries(world, node) : []),
        by('pause', status === 'paused' ? { word: 'Resume', icon: 'play' } : { why }),
        by(
          'cut',
          isIsolated(world, node)
            ? { word: 'Heal its links', icon: 'heal' }
            : { word: 'Cut off from all' },
        ),
      ],
      [
        under('Disk', 'disk', [
          disk('slow', { word: `Slow disk: ${duration(SLOW_DISK)} more` }),
          ...(kind === 'store' ? [disk('full'), almostFull] : []),
          disk('stuck'),
          disk('lying'),
        ]),
        under('Clock', 'clock', clockEntries(node, clock)),
      ],
      ...(down || kind === 'client' ? [] : recoveryEntries(world)),
      ...(down ? [] : raftEntries(world, region, node)),
      peers.flatMap((other) => (other === node ? [] : linkEntry(world, node, other))),
      [
        ...(kind === 'store' ? [campaign(node, region, why), retire(world, node)] : []),
        ...(isMember ? [leadPd(world, node, why)] : []),
        {
          word: 'Destroy node and disk',
          icon: 'trash',
          commands: [{ type: 'destroy', node }],
          why: gone,
        },
        INSPECT,
      ],
    ],
  };
}

function leadPd(world: World, node: NodeId, why: string | null): MenuEntry {
  const leader = pdLeader(world);
  const member = leader === node ? null : node;
  return {
    word: member === null ? 'Resign as PD’s leader' : 'Make it PD’s leader',
    icon: 'target',
    commands: [{ type: 'pd', request: { type: 'transfer-pd-leader', member } }],
    why: why ?? (leader === null ? 'PD has no leader' : null),
  };
}

function clockEntries(node: NodeId, clock: NodeState['clock']): MenuEntry[] {
  const skew = (word: string, offset: number, ppm: number): MenuEntry => ({
    word,
    icon: 'clock',
    commands: [{ type: 'skew', node, offset, ppm }],
  });
  return [
    { ...skew(`Clock ${duration(SKEW)} ahead`, SKEW, 0), key: 'J' },
    skew(`Clock ${duration(SKEW)} behind`, -SKEW, 0),
    skew(`Clock gains ${duration(10_000)} a second`, clock.offset, 10_000),
    ...(clock.offset === 0 && clock.ppm === 0 ? [] : [skew('Correct the clock', 0, 0)]),
  ];
}

const retire = (world: World, node: NodeId): MenuEntry =>
  toolEntry(
    world,
    'retire',
    { type: 'node', node },
    { word: lossOf(world, 'retire', node) === null ? 'Keep it after all' : 'Retire' },
  );

const under = (word: string, icon: IconName, more: readonly MenuEntry[]): MenuEntry => ({
  word,
  icon,
  commands: [],
  more,
});

function linkEntry(world: World, from: NodeId, to: NodeId): MenuEntry {
  const verb = isCut(world, from, to) && isCut(world, to, from) ? 'Reconnect' : 'Cut';
  const commands = cutCommands(world, { type: 'link', from, to, both: true });
  return { word: `${verb} the link to ${nameIn(world, to)}`, icon: 'cut', commands };
}

const INSPECT: MenuEntry = { word: 'Inspect', icon: 'list', commands: [], opens: 'inspector' };

const campaign = (node: NodeId, region: RegionId, why: string | null): MenuEntry => ({
  word: 'Start an election now',
  icon: 'target',
  key: 'E',
  commands: [{ type: 'campaign', node, region }],
  why,
});

function linkMenu(world: World, target: Extract<Target, { type: 'link' }>): MenuModel {
  const { from, to } = target;
  const ways = [target, ...(target.both ? [{ ...target, from: to, to: from }] : [])];
  const cutBoth = isCut(world, from, to) && isCut(world, to, from);
  const link = world.links[linkKey(from, to)] ?? newLink(world, from, to);
  return {
    title: `${nameIn(world, from)} ${target.both ? '–' : 'to'} ${nameIn(world, to)}`,
    groups: [
      [
        ...ways.map((way): MenuEntry => {
          const verb = isCut(world, way.from, way.to) ? 'Reconnect' : 'Cut';
          return {
            word: `${verb} ${nameIn(world, way.from)} to ${nameIn(world, way.to)}`,
            icon: 'cut',
            commands: cutCommands(world, { ...way, both: false }),
          };
        }),
        toolEntry(
          world,
          'cut',
          { ...target, both: true },
          cutBoth ? { word: 'Reconnect both ways', icon: 'heal' } : { word: 'Cut both ways' },
        ),
      ],
      [
        toolEntry(world, 'slow', target, {
          word: link.latency >= SLOW_LINK ? 'Normal latency' : `Slow: ${duration(SLOW_LINK)}`,
        }),
        toolEntry(world, 'lossy', target, {
          word: link.lossPerMillion > 0 ? 'Stop losing messages' : `Lossy: ${percent(LOSS)}`,
        }),
        { word: 'Latency, jitter, loss …', icon: 'list', commands: [], opens: 'link' },
      ],
    ],
  };
}

/** Its client is killed, it is given up, or it is looked at. */
function txnMenu(world: World, target: Extract<Target, { type: 'transaction' }>): MenuModel | null {
  const txn = txnOf(world, target.startTs);
  if (txn === null) return null;
  const { name, client, phase, endedAt } = txn;
  const isDown = !isAlive(world, client);
  const why =
    endedAt !== null
      ? `${name} is over`
      : phase === 'open'
        ? null
        : `The commit of ${name} is under way, and only its client can stop it`;
  return {
    title: `Transaction ${name} of ${nameIn(world, client)}`,
    groups: [
      [
        toolEntry(world, 'kill', target, {
          word: `Kill its client, ${nameIn(world, client)}`,
          why: isDown ? `${nameIn(world, client)} is down` : null,
        }),
        {
          word: 'Roll back',
          icon: 'undo',
          commands: [{ type: 'request', client, request: { type: 'rollback', name } }],
          why,
        },
      ],
      [{ word: 'Show in Chronicle', icon: 'versions', commands: [], opens: 'chronicle' }, INSPECT],
    ],
  };
}

function messageMenu(world: World, id: string): MenuModel | null {
  const flight = flightById(world, id);
  if (flight === undefined) return null;
  const { sent: message, from, to } = flight;
  const name = rpcName(flight.message);
  const kind = kindOf(flight.message);
  const holdKind = (whose: string, ends: Pick<Hold, 'from' | 'to'>): MenuEntry => {
    const hold = { kind, ...ends };
    return world.holds.some((rule) => sameHold(rule, hold))
      ? { word: `Release ${whose}`, icon: 'play', commands: [{ type: 'release-kind', ...hold }] }
      : { word: `Hold ${whose}`, icon: 'hold', commands: [{ type: 'hold-kind', ...hold }] };
  };
  return {
    title: `${name}, ${nameIn(world, from)} to ${nameIn(world, to)}`,
    groups: [
      [
        toolEntry(world, 'drop', { type: 'message', id }),
        { word: 'Deliver now', icon: 'send', commands: [{ type: 'deliver', message }] },
        {
          word: `Delay by ${duration(DELAY)}`,
          icon: 'clock',
          commands: [{ type: 'delay', message, by: DELAY }],
        },
        {
          word: 'Duplicate',
          icon: 'twin',
          commands: [{ type: 'duplicate', message }],
          why:
            flight.message.type === 'raft'
              ? null
              : 'Only Raft messages can be duplicated. A request has its own connection',
        },
        flight.heldAt !== null
          ? { word: 'Release', icon: 'play', commands: [{ type: 'release', message }] }
          : { word: 'Hold', icon: 'hold', commands: [{ type: 'hold', message }] },
      ],
      [
        holdKind(`every ${kind}`, { from: null, to: null }),
        holdKind(`${kind} from ${nameIn(world, from)}`, { from, to: null }),
        holdKind(`${kind} to ${nameIn(world, to)}`, { from: null, to }),
      ],
      [INSPECT],
    ],
  };
}

/** Asks about the command that took the node down. */
function whatIfEntries(world: World, node: NodeId): MenuEntry[] {
  const whatIf = world.timeline.faults.findLast(
    ({ command }) =>
      (command.type === 'kill' || command.type === 'destroy') && command.node === node,
  );
  if (whatIf === undefined) return [];
  return [{ word: 'What if it had stayed up?', icon: 'branch', commands: [], whatIf }];
}
