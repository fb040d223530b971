// The command that ended a fault.

import type { Command } from '../../sim/command.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { during, withId, type Asked, type RecordOf } from '../journal/search.ts';
import type { Cause } from './cause.ts';
import { commandOf, nodesNamed } from './suspects.ts';

/** The command that ended a fault, if one has. */
export function repairOf(asked: Asked, fault: Cause): RecordOf<'command/given'> | null {
  const command = commandOf(fault);
  if (command === null) return null;
  const since = { from: fault.record.at, to: asked.world.at };
  if (['isolate', 'partition', 'cut'].includes(command.type)) {
    const nodes = nodesNamed(command);
    const [healed] = during(asked, 'network/healed', since, (each) => isMended(each, fault, nodes));
    return healed === undefined ? null : withId(asked, 'command/given', healed, healed.cause);
  }
  const isRepair = ({ n, event }: RecordOf<'command/given'>): boolean =>
    n > fault.record.n && ends(command, event.command);
  return during(asked, 'command/given', since, isRepair)[0] ?? null;
}

const isMended = (
  { n, event }: { n: number; event: { from: NodeId; to: NodeId } },
  fault: Cause,
  nodes: readonly NodeId[],
): boolean =>
  n > fault.record.n &&
  (commandOf(fault)?.type === 'cut'
    ? event.from === nodes[0] && event.to === nodes[1]
    : nodes.includes(event.from) !== nodes.includes(event.to));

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
