// Defines the actions on a network link, and on a message in flight.

import { t } from '../../../language/translate.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { rpcName } from '../../../projections/topics/network/rpc-name.ts';
import { flightById } from '../../../projections/state/flights.ts';
import { duration, nameIn } from '../../../projections/state/format.ts';
import { linkKey, newLink, type World } from '../../../projections/state/world.ts';
import { messageKindOf, sameHold, type HoldFilter } from '../../../sim/network.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { openPalette } from '../../state/selection/palette-store.ts';
import { setViewer, type Entity } from '../../state/selection/viewer-store.ts';
import { isCut } from '../../state/cluster/world-queries.ts';
import { cutCommands, DELAY, slowed } from '../tool-commands.ts';
import { inMore, type Action, type ActionDef } from './action.ts';
import { entityName } from './entity-name.ts';
import { byTool, ON_BAR, REPAIR, section, whyActions } from './entity-action.ts';
import { inNextTask } from '../../clock/timers.ts';

export function linkActions(world: World, entity: Extract<Entity, { type: 'link' }>): Action[] {
  const { from, to, both } = entity;
  const name = entityName(world, entity);
  const link = world.links[linkKey(from, to)] ?? newLink(world, from, to);
  const slow = slowed(newLink(world, from, to).latency);
  const isSevered = link.cut && (!both || isCut(world, to, from));
  const oneWay = (a: NodeId, b: NodeId): ActionDef => {
    const commands = cutCommands(world, { type: 'link', from: a, to: b, both: false });
    const sender = nameIn(world, a);
    const receiver = nameIn(world, b);
    const label = isCut(world, a, b)
      ? t('Reconnect {sender} to {receiver}', { sender, receiver })
      : t('Cut only {sender} to {receiver}', { sender, receiver });
    return { label, icon: isCut(world, a, b) ? 'heal' : 'cut', commands };
  };
  const isAllCut = link.cut && isCut(world, to, from);
  const bothWays: ActionDef = {
    label: isAllCut ? t('Reconnect both ways') : t('Cut both ways'),
    title: isAllCut
      ? t('Reconnect {name}, and the way back', { name })
      : t('Cut {name}, and the way back', { name }),
    icon: isAllCut ? 'heal' : 'cut',
    commands: cutCommands(world, { ...entity, both: true }),
  };
  const cut = isSevered
    ? { ...REPAIR, label: t('Reconnect'), title: t('Reconnect {name}', { name }) }
    : { title: t('Cut {name}', { name }), hint: t('Every message on this link is lost.') };
  const delay =
    link.latency >= slow
      ? { ...REPAIR, label: t('Normal speed'), title: t('End the delay on {name}', { name }) }
      : {
          label: t('Slow (context: verb)'),
          title: t('Slow {name}', { name }),
          hint: t('Each message takes {time}.', { time: duration(slow) }),
        };
  const loss =
    link.lossPerMillion > 0
      ? { ...REPAIR, label: t('No loss'), title: t('Stop losing messages on {name}', { name }) }
      : { label: t('Lossy'), title: t('Lose messages on {name}', { name }) };
  return [
    ...section(entity, ON_BAR, {
      cut: byTool(world, 'cut', entity, cut),
      slow: byTool(world, 'slow', entity, delay),
      lossy: byTool(world, 'lossy', entity, loss),
    }),
    ...whyActions(entity, name),
    ...section(
      entity,
      inMore(t('Direction')),
      both
        ? { 'cut-there': oneWay(from, to), 'cut-back': oneWay(to, from) }
        : { 'cut-both': bothWays },
    ),
    ...section(entity, inMore(t('Settings')), {
      change: {
        label: t('Latency, jitter and loss…'),
        title: t('Change {name}…', { name }),
        icon: 'filter',
        verbs: ['link'],
        keywords: ['latency', 'jitter'],
        // Defer opening the editor until the menu has closed.
        run: () => void inNextTask(() => setViewer({ opened: { what: 'link', target: entity } })),
      },
    }),
  ];
}

export function messageActions(world: World, id: string): Action[] {
  const entity = { type: 'message', id } as const;
  const name = entityName(world, entity);
  const flight = flightById(world, id);
  // Once the message has been delivered, only the “Why?” action still applies.
  if (flight === undefined) return whyActions(entity, name);
  const { sent: message, from, to } = flight;
  const kind = messageKindOf(flight.message);
  const holdKind = (ends: Pick<HoldFilter, 'from' | 'to'>, which: string): ActionDef => {
    const hold = { kind, ...ends };
    const isHeld = world.holds.some((rule) => sameHold(rule, hold));
    return {
      label: isHeld ? t('Release {name}', { name: which }) : t('Hold {name}', { name: which }),
      icon: isHeld ? 'play' : 'hold',
      commands: [{ type: isHeld ? 'release-kind' : 'hold-kind', ...hold }],
    };
  };
  const delay = { type: 'delay', message, by: DELAY } as const;
  const isHeld = flight.heldAt !== null;
  const by = duration(DELAY);
  const delayLine = printCommand(delay).replace(/ \S+$/, '');
  return [
    ...section(entity, ON_BAR, {
      drop: byTool(world, 'drop', entity, { title: t('Drop {name}', { name }) }),
      hold: {
        label: isHeld ? t('Release') : t('Hold'),
        title: isHeld ? t('Release {name}', { name }) : t('Hold {name}', { name }),
        icon: isHeld ? 'play' : 'hold',
        hint: isHeld ? undefined : t('It waits until you release it.'),
        commands: [{ type: isHeld ? 'release' : 'hold', message }],
      },
      delay: {
        label: t('Delay'),
        title: t('Delay {name} by {by}', { name, by }),
        icon: 'clock',
        hint: t('It arrives {by} later.', { by }),
        commands: [delay],
      },
    }),
    ...whyActions(entity, name),
    ...section(entity, inMore(t('Message')), {
      deliver: {
        label: t('Deliver now'),
        title: t('Deliver {name} now', { name }),
        icon: 'send',
        commands: [{ type: 'deliver', message }],
      },
      duplicate: {
        label: t('Duplicate'),
        title: t('Duplicate {name}', { name }),
        icon: 'twin',
        commands: [{ type: 'duplicate', message }],
        unavailable:
          flight.message.type === 'raft'
            ? undefined
            : t('Only Raft messages can be duplicated. A request has its own connection.'),
      },
      'delay-by': {
        label: t('Delay by…'),
        title: t('Delay {name} by…', { name }),
        icon: 'clock',
        line: delayLine,
        run: () => openPalette(`${delayLine} `),
      },
    }),
    ...section(entity, inMore(t('Messages like this {rpc}', { rpc: rpcName(flight.message) })), {
      'hold-kind': holdKind({ from: null, to: null }, t('every {kind}', { kind })),
      'hold-from': holdKind(
        { from, to: null },
        t('every {kind} from {node}', { kind, node: nameIn(world, from) }),
      ),
      'hold-to': holdKind(
        { from: null, to },
        t('every {kind} to {node}', { kind, node: nameIn(world, to) }),
      ),
    }),
  ];
}
