// Finds the suspects for a “Why?” answer: the commands at the leaves of a cause tree, each with the path to it. Also
// finds the command that ended a fault.

import type { Command } from '../../../../sim/command.ts';
import { isPdNode, type NodeId, type RegionId } from '../../../../tikv/ids.ts';
import { during, instantAt, last, withId } from '../../../topics/journal/search.ts';
import type { Query, RecordOf, Interval } from '../../../topics/journal/search.ts';
import type { StoppedRole } from '../../../state/acts.ts';
import type { RootCause } from '../answer/summary.ts';
import type { Cause } from '../answer/cause.ts';
import type { PlacedCause } from '../answer/chain.ts';
import { lastElection, leaderLost } from '../causes/elections.ts';
import type { WhyClaim } from '../answer/claims.ts';
import { faultOf, nodesOf } from '../../../../sim/commands/all.ts';
import {
  coversLink,
  hitsLink,
  targetsOf,
  type CommandFault,
  type FaultKind,
} from '../../../../sim/commands/fault.ts';

export type Suspect = PlacedCause;

export const commandOfCause = ({ act }: Cause): Command | null =>
  act?.type === 'command' ? act.given.command : null;

/** Checks whether a command merely sends requests, as opposed to disturbing the cluster. */
export const isWork = (command: Command | null): boolean =>
  command?.type === 'request' || command?.type === 'load' || command?.type === 'outside';

export const isFault = (command: Command | null): boolean =>
  command !== null && faultOf(command)?.does === 'break';

function rankOf({ cause }: Suspect): number {
  const command = commandOfCause(cause);
  if (isFault(command)) return 0;
  // Rank `set-timer` last, because it only decides who wins an election and does not cause one.
  return command?.type === 'set-timer' ? 2 : 1;
}

/** The distinct commands that disturbed the cluster. Faults come first, and the newest wins a tie. */
export function disturbances(suspects: readonly Suspect[]): Suspect[] {
  return suspects
    .filter(({ cause }) => cause.kind === 'action' && !isWork(commandOfCause(cause)))
    .filter(
      ({ cause }, i, all) => all.findIndex((each) => each.cause.record === cause.record) === i,
    )
    .toSorted((a, b) => rankOf(a) - rankOf(b) || b.cause.record.n - a.cause.record.n);
}

/** The other disturbances that share the blame with this one. */
export const otherSuspects = (root: Suspect, all: readonly Suspect[]): Suspect[] =>
  all.filter((each) => each.cause.record !== root.cause.record && rankOf(each) <= rankOf(root));

/** Returns the nodes that a command targets. */
export function nodesNamed(command: Command | null): NodeId[] {
  if (command === null) return [];
  const fault = faultOf(command);
  if (fault !== null) return targetsOf(fault);
  if ('client' in command) return [command.client];
  return 'node' in command && command.node !== null ? [command.node] : [];
}

/** Turns a command into a root cause. Its target is called the leader only if it led the Region in question. */
export function commandRoot(query: Query, cause: Cause, region: RegionId | null): RootCause {
  const { act, record } = cause;
  if (act?.type !== 'command') return { kind: 'none', clause: cause.sentence };
  const issued = { ...act.given, standing: roleAt(query, cause, region) };
  return { kind: 'command', given: issued, at: record.at, n: record.n };
}

const OUTAGES: readonly FaultKind[] = ['power', 'pause', 'cut'];

function roleAt(query: Query, cause: Cause, region: RegionId | null): StoppedRole | null {
  const command = commandOfCause(cause);
  const fault = command && faultOf(command);
  if (command === null || fault?.does !== 'break' || !OUTAGES.includes(fault.kind)) return null;
  // Require a single target node, because “, the leader” is appended to the command's text and must be unambiguous.
  const [node, ...others] = nodesOf(command);
  if (node === undefined || others.length > 0) return null;
  const { record } = cause;
  if (isPdNode(node)) {
    const elected = last(query, 'pd/became-leader', record);
    return elected?.id.node === node ? { type: 'pd-leader' } : null;
  }
  const won = region === null ? null : lastElection(query, region, record);
  if (won?.id.node !== node) return null;
  const hasLost = leaderLost(query, won, instantAt(record.at - 1)).length > 0;
  return hasLost ? null : { type: 'leader', term: won.event.term };
}

/** Returns the command that ended a fault, if any. */
export function repairOf(query: Query, cause: Cause): RecordOf<'command/given'> | null {
  const command = commandOfCause(cause);
  const fault = command && faultOf(command);
  if (fault?.does !== 'break') return null;
  const since = { from: cause.record.at, to: query.world.at };
  if (fault.kind === 'cut') {
    const [healed] = during(
      query,
      'network/healed',
      since,
      ({ n, event }) => n > cause.record.n && hitsLink(fault, event),
    );
    return healed === undefined ? null : withId(query, 'command/given', healed, healed.cause);
  }
  const isRepair = ({ n, event }: RecordOf<'command/given'>): boolean =>
    n > cause.record.n && endsFault(fault, faultOf(event.command));
  return during(query, 'command/given', since, isRepair)[0] ?? null;
}

/** For each kind of fault, the later faults that replace it, such as a new latency on the same link. */
const OVERWRITTEN_BY: Readonly<Partial<Record<FaultKind, readonly FaultKind[]>>> = {
  pause: ['power'],
  disk: ['disk'],
  latency: ['latency', 'link'],
  loss: ['loss', 'link'],
  link: ['link', 'latency', 'loss'],
};

function endsFault(fault: CommandFault, later: CommandFault | null): boolean {
  // Never treat a rule fault as ended, because `CommandFault` does not say which rule was restored.
  if (later === null || fault.kind === 'rule') return false;
  const isRepair = later.kind === fault.kind && later.does !== 'break';
  if (!isRepair && !OVERWRITTEN_BY[fault.kind]?.includes(later.kind)) return false;
  // Changing one of a node's links does not end a fault that affects all of them.
  if (fault.links.length > 0 && !fault.links.some((link) => coversLink(later, link))) return false;
  const targets = targetsOf(later);
  return targets.length === 0 || targetsOf(fault).every((node) => targets.includes(node));
}

/**
 * Builds a testable claim that a command caused something. The interval starts at the oldest cause on the path, because
 * a command's effect may be indirect, for example through an earlier election.
 */
export const causedBy = ({ cause, path }: Suspect, { from, to }: Interval): WhyClaim => ({
  type: 'caused',
  command: cause.record.n,
  from: Math.min(from, ...path.map(({ record }) => record.at)),
  to,
});
