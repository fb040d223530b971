// Defines, validates and executes the commands for network links and in-flight messages.

import type { NodeId, Micros } from '../../tikv/ids.ts';
import type { LinkQuality } from '../event.ts';
import { lose } from '../record-step.ts';
import {
  delayMessage,
  deliverNow,
  dropMessage,
  duplicateMessage,
  holdKind,
  holdMessage,
  releaseMessages,
  releaseKind,
  takeFromLink,
} from '../in-flight-messages.ts';
import {
  isHeldBy,
  LATENCY_MIN,
  sameHold,
  type HoldFilter,
  type LinkProperties,
} from '../network.ts';
import type { RecordId } from '../record-id.ts';
import type { Simulation } from '../simulation.ts';
import type { CommandRefusal } from './refusal.ts';
import type { ValidationContext } from './validation.ts';
import { neverRefused, journaled, type CommandTable } from './table.ts';
import {
  type LinkTiming,
  DISTANCES_MAX,
  sameTiming,
  withDistance,
  type ZoneDistance,
} from '../geography.ts';
import { bothWays, onLinks, type CommandFault, type LinkPattern } from './fault.ts';

export type NetworkCommand =
  /** Cuts all links between groups in both directions or, with `oneWay`, only those from the first group to the others. */
  | {
      readonly type: 'partition';
      readonly groups: readonly (readonly NodeId[])[];
      readonly oneWay: boolean;
    }
  /** Disconnects a node from all other nodes. */
  | { readonly type: 'isolate'; readonly node: NodeId }
  /** Restores all cut links, or only those of `node` if it is set. */
  | { readonly type: 'heal'; readonly node: NodeId | null }
  /** Sets a link's one-way latency in both directions. Each message takes `latency` ± `jitter`. */
  | {
      readonly type: 'latency';
      readonly a: NodeId;
      readonly b: NodeId;
      readonly latency: Micros;
      readonly jitter: Micros;
    }
  /** Sets the default latency of all links between two zones, including those of nodes that join later. */
  | ({ readonly type: 'distance' } & ZoneDistance)
  /** Sets the same latency on every link of a node. */
  | { readonly type: 'lag'; readonly node: NodeId; readonly latency: Micros }
  /** Sets the probability of losing a message on the link, in parts per million, for both directions. */
  | { readonly type: 'loss'; readonly a: NodeId; readonly b: NodeId; readonly perMillion: number }
  /** Cuts a link in one direction. */
  | { readonly type: 'cut'; readonly from: NodeId; readonly to: NodeId }
  /** Restores a link in one direction. */
  | { readonly type: 'mend'; readonly from: NodeId; readonly to: NodeId }
  /** Sets the latency, jitter and fault rates of a link in one direction. */
  | ({ readonly type: 'link'; readonly from: NodeId; readonly to: NodeId } & LinkQuality)
  /** These commands act on one in-flight message, identified by the id of its `network/sent` record. */
  | { readonly type: 'drop'; readonly message: RecordId }
  | { readonly type: 'duplicate'; readonly message: RecordId }
  | { readonly type: 'delay'; readonly message: RecordId; readonly by: Micros }
  /** Delivers the message immediately, before any other input. */
  | { readonly type: 'deliver'; readonly message: RecordId }
  /** Holds the message in the network until it is released. */
  | { readonly type: 'hold'; readonly message: RecordId }
  /** Holds all messages that match a kind (raft-rs message type or RPC name), sender and receiver. Null matches any. */
  | ({ readonly type: 'hold-kind' } & HoldFilter)
  /** Removes a `hold-kind` filter and releases its messages, except those that another filter also holds. */
  | ({ readonly type: 'release-kind' } & HoldFilter)
  /** Drops every message of a kind that is currently in flight or held. Later messages are not affected. */
  | ({ readonly type: 'drop-kind' } & HoldFilter)
  /** Releases one held message or, if `message` is null, releases all of them and removes every hold filter. */
  | { readonly type: 'release'; readonly message: RecordId | null };

type CommandOf<Type extends NetworkCommand['type']> = Extract<
  NetworkCommand,
  { readonly type: Type }
>;

/** The defaults for a command that acts on one message, which must still be in the network. */
const ON_ONE_MESSAGE = {
  nodes: () => [],
  lasts: false,
  refusal: ({ message }: { readonly message: RecordId }, world: ValidationContext) =>
    messageProblem(message, world),
};

export const networkCommands: CommandTable<NetworkCommand> = {
  partition: {
    nodes: ({ groups }) => groups.flat(),
    lasts: true,
    fault: (command) => onLinks('break', 'cut', ...linksBetween(command)),
    refusal: ({ groups }) => partitionProblem(groups),
    carryOut: journaled((sim, command, { cause }) => {
      for (const link of linksBetween(command)) cut(sim, { ...link, cause });
    }),
  },
  isolate: {
    nodes: ({ node }) => [node],
    lasts: true,
    fault: ({ node }) => onLinks('break', 'cut', ...bothWays(node, null)),
    refusal: neverRefused,
    carryOut: journaled((sim, { node }, { cause }) => {
      for (const other of sim.nodes.keys()) {
        if (other === node) continue;
        cut(sim, { from: node, to: other, cause });
        cut(sim, { from: other, to: node, cause });
      }
    }),
  },
  heal: {
    nodes: ({ node }) => (node === null ? [] : [node]),
    lasts: true,
    fault: ({ node }) => onLinks('repair', 'cut', ...bothWays(node, null)),
    refusal: neverRefused,
    carryOut: journaled((sim, { node }, { cause }) => {
      for (const from of sim.nodes.keys())
        for (const to of sim.nodes.keys())
          if (from !== to && (node === null || from === node || to === node))
            repairLink(sim, { from, to, cause });
    }),
  },
  latency: {
    nodes: ({ a, b }) => [a, b],
    lasts: true,
    fault: ({ a, b, latency, jitter }) => latencyFault(bothWays(a, b), { latency, jitter }),
    refusal: ({ a, b, latency, jitter }) => linkProblem(a, b) ?? latencyProblem(latency, jitter),
    carryOut: journaled((sim, { a, b, latency, jitter }, { cause }) =>
      setBothWays(sim, { a, b, cause }, { latency, jitter }),
    ),
  },
  distance: {
    nodes: () => [],
    lasts: false,
    fault: null,
    refusal: (distance, { geography }) =>
      withDistance(geography, distance).distances.length > DISTANCES_MAX
        ? { kind: 'too-many-distances', most: DISTANCES_MAX }
        : distance.timing && latencyProblem(distance.timing.latency, distance.timing.jitter),
    carryOut: journaled((sim, distance) => {
      sim.network.geography = withDistance(sim.network.geography, distance);
    }),
  },
  lag: {
    nodes: ({ node }) => [node],
    lasts: true,
    fault: ({ node, latency }) => latencyFault(bothWays(node, null), { latency, jitter: 0 }),
    refusal: ({ latency }) => latencyProblem(latency, 0),
    carryOut: journaled((sim, { node: a, latency }, { cause }) => {
      for (const b of sim.nodes.keys())
        if (b !== a) setBothWays(sim, { a, b, cause }, { latency, jitter: 0 });
    }),
  },
  loss: {
    nodes: ({ a, b }) => [a, b],
    lasts: true,
    fault: ({ a, b, perMillion }) =>
      onLinks(perMillion === 0 ? 'repair' : 'break', 'loss', ...bothWays(a, b)),
    refusal: ({ a, b, perMillion }) => linkProblem(a, b) ?? rateProblem(perMillion),
    carryOut: journaled((sim, { a, b, perMillion }, { cause }) =>
      setBothWays(sim, { a, b, cause }, { lossPerMillion: perMillion }),
    ),
  },
  cut: {
    nodes: ({ from, to }) => [from, to],
    lasts: true,
    fault: ({ from, to }) => onLinks('break', 'cut', { from, to }),
    refusal: ({ from, to }) => linkProblem(from, to),
    carryOut: journaled((sim, { from, to }, { cause }) => cut(sim, { from, to, cause })),
  },
  mend: {
    nodes: ({ from, to }) => [from, to],
    lasts: true,
    fault: ({ from, to }) => onLinks('repair', 'cut', { from, to }),
    refusal: ({ from, to }) => linkProblem(from, to),
    carryOut: journaled((sim, { from, to }, { cause }) => repairLink(sim, { from, to, cause })),
  },
  link: {
    nodes: ({ from, to }) => [from, to],
    lasts: true,
    fault: ({ from, to, latency, jitter, ...link }) => {
      const fault = onLinks('break', 'link', { from, to });
      const chances = link.lossPerMillion + link.duplicatePerMillion + link.reorderPerMillion;
      return chances > 0 ? fault : { ...fault, timing: { latency, jitter } };
    },
    refusal: (link) =>
      linkProblem(link.from, link.to) ??
      latencyProblem(link.latency, link.jitter) ??
      rateProblem(link.lossPerMillion) ??
      rateProblem(link.duplicatePerMillion) ??
      rateProblem(link.reorderPerMillion),
    carryOut: journaled((sim, { type: _link, from, to, ...properties }, { cause }) =>
      setLink(sim, { from, to, cause }, properties),
    ),
  },
  drop: {
    ...ON_ONE_MESSAGE,
    fault: () => onLinks('break', 'message'),
    carryOut: journaled((sim, { message }) => dropMessage(sim, message)),
  },
  'drop-kind': {
    nodes: endsOf,
    lasts: false,
    fault: ({ from, to }) => onLinks('break', 'message', { from, to }),
    refusal: neverRefused,
    carryOut: journaled((sim, rule) => {
      const held = sim.network.held.map(({ flight }) => flight);
      for (const flight of [...held, ...sim.network.inFlight()])
        if (!flight.word && isHeldBy(rule, flight)) dropMessage(sim, flight.sent);
    }),
  },
  duplicate: {
    ...ON_ONE_MESSAGE,
    fault: () => onLinks('break', 'message'),
    refusal: ({ message }, world) =>
      messageProblem(message, world) ??
      (world.message(message)?.raft === true ? null : { kind: 'not-a-raft-message' }),
    carryOut: journaled((sim, { message }, { cause }) => duplicateMessage(sim, message, cause)),
  },
  delay: {
    ...ON_ONE_MESSAGE,
    fault: () => onLinks('break', 'message'),
    refusal: ({ message, by }, world) =>
      Number.isSafeInteger(by) && by > 0 && by <= 60_000_000
        ? messageProblem(message, world)
        : { kind: 'bad-message-delay' },
    carryOut: journaled((sim, { message, by }, { cause }) => delayMessage(sim, message, by, cause)),
  },
  deliver: {
    ...ON_ONE_MESSAGE,
    fault: () => onLinks('steer', 'hold'),
    carryOut: journaled((sim, { message }, { cause }) => deliverNow(sim, message, cause)),
  },
  hold: {
    ...ON_ONE_MESSAGE,
    fault: () => onLinks('break', 'hold'),
    carryOut: journaled((sim, { message }, { cause }) => holdMessage(sim, message, cause)),
  },
  'hold-kind': {
    nodes: endsOf,
    lasts: false,
    fault: ({ from, to }) => onLinks('break', 'hold', { from, to }),
    refusal: neverRefused,
    carryOut: journaled((sim, { type: _hold, ...rule }, { cause }) => holdKind(sim, rule, cause)),
  },
  'release-kind': {
    nodes: endsOf,
    lasts: false,
    fault: ({ from, to }) => onLinks('repair', 'hold', { from, to }),
    refusal: (rule, { holds }) => {
      const isNamed = rule.kind !== null || rule.from !== null || rule.to !== null;
      return isNamed && holds.some((hold) => sameHold(hold, rule))
        ? null
        : { kind: 'no-such-hold' };
    },
    carryOut: journaled((sim, { type: _release, ...rule }, { cause }) =>
      releaseKind(sim, rule, cause),
    ),
  },
  release: {
    nodes: () => [],
    lasts: false,
    fault: ({ message }) =>
      onLinks('repair', 'hold', ...(message === null ? bothWays(null, null) : [])),
    refusal: ({ message }, world) => {
      if (message === null) return world.anyHeld ? null : { kind: 'nothing-held' };
      return world.message(message)?.held === true ? null : { kind: 'not-held', message };
    },
    carryOut: journaled((sim, { message }, { cause }) => releaseMessages(sim, message, cause)),
  },
};

const latencyFault = (links: LinkPattern[], timing: LinkTiming): CommandFault => ({
  ...onLinks('break', 'latency', ...links),
  timing,
});

function endsOf({ from, to }: HoldFilter): NodeId[] {
  return [from, to].filter((node) => node !== null);
}

// ---- Validation ----

function partitionProblem(groups: CommandOf<'partition'>['groups']): CommandRefusal | null {
  if (groups.length < 2 || groups.some((group) => group.length === 0))
    return { kind: 'too-few-sides' };
  const all = groups.flat();
  const repeated = all.find((node, i) => all.indexOf(node) !== i);
  return repeated === undefined ? null : { kind: 'on-two-sides', node: repeated };
}

const linkProblem = (a: NodeId, b: NodeId): CommandRefusal | null =>
  a === b ? { kind: 'link-to-itself', node: a } : null;

export function latencyProblem(latency: number, jitter: number): CommandRefusal | null {
  if (!Number.isSafeInteger(latency) || !Number.isSafeInteger(jitter) || jitter < 0)
    return { kind: 'bad-latency' };
  if (latency > 60_000_000) return { kind: 'latency-too-high' };
  return latency - jitter < LATENCY_MIN ? { kind: 'latency-too-low' } : null;
}

const rateProblem = (perMillion: number): CommandRefusal | null =>
  Number.isSafeInteger(perMillion) && perMillion >= 0 && perMillion <= 1_000_000
    ? null
    : { kind: 'bad-share' };

const messageProblem = (id: RecordId, world: ValidationContext): CommandRefusal | null =>
  world.message(id) === null ? { kind: 'not-in-flight', message: id } : null;

// ---- Execution ----

function* linksBetween({
  groups,
  oneWay,
}: CommandOf<'partition'>): Generator<Omit<LinkChange, 'cause'>> {
  for (const [i, side] of groups.entries()) {
    for (const [j, other] of groups.entries()) {
      if (i === j || (oneWay && i !== 0)) continue;
      for (const from of side) for (const to of other) yield { from, to };
    }
  }
}

interface LinkChange {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cause: RecordId;
}

/** Cuts the link and drops the messages that are in flight on it. */
function cut(sim: Simulation, { from, to, cause }: LinkChange): void {
  const link = sim.network.link(from, to);
  if (link.cut) return;
  link.cut = true;
  sim.emit({ type: 'network/cut', from, to }, cause);
  for (const flight of takeFromLink(sim, from, to))
    lose(sim, flight, { at: sim.now, reason: 'cut' });
}

function repairLink(sim: Simulation, { from, to, cause }: LinkChange): void {
  const link = sim.network.link(from, to);
  if (!link.cut) return;
  link.cut = false;
  sim.emit({ type: 'network/healed', from, to }, cause);
}

function setBothWays(
  sim: Simulation,
  { a, b, cause }: { readonly a: NodeId; readonly b: NodeId; readonly cause: RecordId },
  properties: Partial<LinkProperties>,
): void {
  setLink(sim, { from: a, to: b, cause }, properties);
  setLink(sim, { from: b, to: a, cause }, properties);
}

function setLink(
  sim: Simulation,
  { from, to, cause }: LinkChange,
  properties: Partial<LinkProperties>,
): void {
  const link = sim.network.link(from, to);
  Object.assign(link, properties);
  link.hasOwnTiming = !sameTiming(link, sim.network.usualTiming(from, to));
  sim.emit({ type: 'network/link-set', from, to, ...qualityOf(link) }, cause);
}

export function qualityOf(link: LinkQuality): LinkQuality {
  const { latency, jitter, lossPerMillion, duplicatePerMillion, reorderPerMillion } = link;
  return { latency, jitter, lossPerMillion, duplicatePerMillion, reorderPerMillion };
}
