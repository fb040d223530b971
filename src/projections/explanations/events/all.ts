// Turns a journal record into a line of the event list, using the tables of all event families.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import { isPdNode, PD_NODE } from '../../../tikv/ids.ts';
import { commandLine } from '../../topics/commands/all.ts';
import { withMark, givenIn } from '../../topics/commands/given.ts';
import { nodeName } from '../../state/format.ts';
import type { Line } from '../../topics/wording/line.ts';
import type { Voice } from '../../topics/wording/voice.ts';
import type { EventLine } from '../../topics/wording/event-line.ts';
import type { World } from '../../state/world.ts';
import { admin } from './admin.ts';
import { clients } from './clients.ts';
import { network } from './network.ts';
import { nodes } from './nodes.ts';
import { pd, planParts } from './pd.ts';
import { raft } from './raft.ts';
import { raftstore } from './raftstore.ts';
import { recovery } from './recovery.ts';
import type { SilentEvent } from './silent.ts';
import { snapshots } from './snapshots.ts';
import type { Site } from './table.ts';
import { transactions } from './transactions.ts';

const EVENTS = new Map<string, unknown>(
  Object.entries({
    ...nodes,
    ...network,
    ...raft,
    ...raftstore,
    ...admin,
    ...recovery,
    ...snapshots,
    ...pd,
    ...clients,
    ...transactions,
  } satisfies Record<Exclude<LoomEvent['type'], SilentEvent | 'command/given'>, unknown>),
);

/** Returns the record's line, or null if it has none. `world` is the state before the record was folded in. */
export function explain(world: World, { event, id, at, mark }: JournalRecord): EventLine | null {
  if (event.type === 'command/given')
    return commandLine(withMark(givenIn(world, event.command), { mark }));
  // Each table entry matches its own event type, but the compiler cannot tell that from a lookup.
  const line = EVENTS.get(event.type) as
    | ((event: JournalRecord['event'], site: Site) => EventLine | null)
    | undefined;
  if (line === undefined) return null;
  const region = 'region' in event ? event.region : null;
  const number = typeof region === 'object' ? region?.id : region;
  const replica = number === undefined ? undefined : world.replicas[id.node]?.[number];
  const told = line(event, { world, at, node: id.node, name: nodeName(id.node), replica });
  // The text describes PD as a whole, but the line belongs to the member that acted.
  return told?.family === 'pd' && told.nodes[0] === PD_NODE && isPdNode(id.node)
    ? { ...told, nodes: told.nodes.with(0, id.node) }
    : told;
}

/** Rebuilds a line that names who acted, from the given perspective. */
export function lineInVoice(line: Line, voice: Voice): Line {
  const { act } = line;
  if (act === null) return line;
  if (act.type === 'operator') return { ...line, parts: planParts(act.plan, voice.actor) };
  return { ...line, parts: commandLine(act.given, voice)?.parts ?? line.parts };
}
