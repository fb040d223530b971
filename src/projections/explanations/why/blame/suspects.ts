// The commands in which a tree of causes ends, each with the way that leads there, and the command that ended a fault.

import type { Command } from '../../../../sim/command.ts';
import { isPdNode, type NodeId, type RegionId } from '../../../../tikv/ids.ts';
import { commandMark } from '../../../topics/commands/all.ts';
import { during, instantAt, last, withId } from '../../../topics/journal/search.ts';
import type { Asked, RecordOf, Span } from '../../../topics/journal/search.ts';
import type { Standing } from '../../../state/acts.ts';
import type { BriefRoot } from '../answer/brief.ts';
import type { Cause } from '../answer/cause.ts';
import type { Placed } from '../answer/chain.ts';
import { lastElection, leaderLost } from '../causes/elections.ts';
import type { Claim } from '../answer/claims.ts';

export type Suspect = Placed;

export const commandOf = ({ act }: Cause): Command | null =>
  act?.type === 'command' ? act.given.command : null;

/** Work that a client was asked to do. It disturbs nothing by itself. */
export const isWork = (command: Command | null): boolean =>
  command?.type === 'request' || command?.type === 'load' || command?.type === 'outside';

export const isFault = (command: Command | null): boolean =>
  command !== null && (command.type === 'kill-at' || commandMark(command).kind === 'fault');

function rankOf({ cause }: Suspect): number {
  const command = commandOf(cause);
  if (isFault(command)) return 0;
  // A timer that was set decides only who wins an election, not that there is one.
  return command?.type === 'set-timer' ? 2 : 1;
}

/** The commands that disturbed the cluster, each once. Faults come first, and among equals the last straw. */
export function disturbances(suspects: readonly Suspect[]): Suspect[] {
  return suspects
    .filter(({ cause }) => cause.kind === 'action' && !isWork(commandOf(cause)))
    .filter(
      ({ cause }, i, all) => all.findIndex((each) => each.cause.record === cause.record) === i,
    )
    .toSorted((a, b) => rankOf(a) - rankOf(b) || b.cause.record.n - a.cause.record.n);
}

/** The other disturbances that count as causes beside this one. */
export const besides = (root: Suspect, all: readonly Suspect[]): Suspect[] =>
  all.filter((each) => each.cause.record !== root.cause.record && rankOf(each) <= rankOf(root));

/** The nodes that a command names. */
export function nodesNamed(command: Command | null): NodeId[] {
  if (command === null) return [];
  if (command.type === 'partition')
    return [...(command.groups.toSorted((a, b) => a.length - b.length)[0] ?? [])];
  if (command.type === 'latency' || command.type === 'loss') return [command.a, command.b];
  if (command.type === 'request' || command.type === 'load') return [command.client];
  if ('from' in command) return [command.from, command.to].filter((end) => end !== null);
  return 'node' in command && command.node !== null ? [command.node] : [];
}

/** A command as the root. It says that a node was the leader only of the Region in question. */
export function commandRoot(asked: Asked, cause: Cause, region: RegionId | null): BriefRoot {
  const { act, record } = cause;
  if (act?.type !== 'command') return { kind: 'none', clause: cause.sentence };
  const given = { ...act.given, standing: standingAt(asked, cause, region) };
  return { kind: 'command', given, at: record.at, n: record.n };
}

function standingAt(asked: Asked, cause: Cause, region: RegionId | null): Standing | null {
  const command = commandOf(cause);
  const [node] = nodesNamed(command);
  if (node === undefined || !['kill', 'pause', 'destroy', 'isolate'].includes(command?.type ?? ''))
    return null;
  const { record } = cause;
  if (isPdNode(node)) {
    const elected = last(asked, 'pd/became-leader', record);
    return elected?.id.node === node ? { type: 'pd-leader' } : null;
  }
  const won = region === null ? null : lastElection(asked, region, record);
  if (won?.id.node !== node) return null;
  const hasLost = leaderLost(asked, won, instantAt(record.at - 1)).length > 0;
  return hasLost ? null : { type: 'leader', term: won.event.term };
}

/** The command that ended a fault, if one has. */
export function repairOf(asked: Asked, fault: Cause): RecordOf<'command/given'> | null {
  const command = commandOf(fault);
  if (command === null) return null;
  const since = { from: fault.record.at, to: asked.world.at };
  if (['isolate', 'partition', 'cut'].includes(command.type)) {
    const nodes = nodesNamed(command);
    const [healed] = during(asked, 'network/healed', since, ({ event: { from, to } }) =>
      command.type === 'cut'
        ? from === command.from && to === command.to
        : nodes.includes(from) !== nodes.includes(to),
    ).filter(({ n }) => n > fault.record.n);
    return healed === undefined ? null : withId(asked, 'command/given', healed, healed.cause);
  }
  const isRepair = ({ n, event }: RecordOf<'command/given'>): boolean =>
    n > fault.record.n && ends(command, event.command);
  return during(asked, 'command/given', since, isRepair)[0] ?? null;
}

const ENDED_BY: Readonly<Partial<Record<Command['type'], readonly Command['type'][]>>> = {
  kill: ['restart'],
  pause: ['resume', 'kill', 'destroy'],
  disk: ['disk'],
  lag: ['lag'],
  latency: ['latency', 'link'],
  loss: ['loss', 'link'],
  link: ['link', 'latency', 'loss'],
  hold: ['release', 'deliver'],
  'hold-kind': ['release-kind'],
};

function ends(fault: Command, later: Command): boolean {
  if (ENDED_BY[fault.type]?.includes(later.type) !== true) return false;
  const named = nodesNamed(later);
  return named.length === 0 || nodesNamed(fault).every((node) => named.includes(node));
}

/** A command may act through earlier events, such as an election, so its effect begins with the oldest cause on the way. */
export const causedBy = ({ cause, path }: Suspect, { from, to }: Span): Claim => ({
  type: 'caused',
  command: cause.record.n,
  from: Math.min(from, ...path.map(({ record }) => record.at)),
  to,
});
