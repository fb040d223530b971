// Turns a journal record into a line of the event list, using the tables of all event families.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import { isPdNode, PD_NODE } from '../../../tikv/ids.ts';
import { commandLine } from '../../topics/commands/command-words.ts';
import { withMark, issuedIn } from '../../topics/commands/issued-command.ts';
import { nodeName } from '../../state/format.ts';
import type { ListLine } from '../../topics/wording/line.ts';
import type { Perspective } from '../../topics/wording/perspective.ts';
import type { EventLine } from '../../topics/wording/event-line.ts';
import type { World } from '../../state/world.ts';
import { adminLines } from './admin.ts';
import { clientLines } from './clients.ts';
import { networkLines } from './network.ts';
import { nodeLines } from './nodes.ts';
import { pdLines, planParts } from './pd.ts';
import { raftLines } from './raft.ts';
import { raftstoreLines } from './raftstore.ts';
import { recoveryLines } from './recovery.ts';
import type { SilentEvent } from './silent.ts';
import { snapshotLines } from './snapshots.ts';
import type { EventContext, TableLine } from './lines-table.ts';
import { transactionLines } from './transactions.ts';

const EVENTS = new Map<string, unknown>(
  Object.entries({
    ...nodeLines,
    ...networkLines,
    ...raftLines,
    ...raftstoreLines,
    ...adminLines,
    ...recoveryLines,
    ...snapshotLines,
    ...pdLines,
    ...clientLines,
    ...transactionLines,
  } satisfies Record<Exclude<LoomEvent['type'], SilentEvent | 'command/given'>, unknown>),
);

/** Returns the record's line, or null if it has none. `world` is the state before the record was folded in. */
export function explainEvent(
  world: World,
  { event, id, at, mark }: JournalRecord,
): EventLine | null {
  if (event.type === 'command/given')
    return commandLine(withMark(issuedIn(world, event.command), { mark }));
  // Each table entry matches its own event type, but the compiler cannot tell that from a lookup.
  const line = EVENTS.get(event.type) as
    | ((event: JournalRecord['event'], site: EventContext) => TableLine | null)
    | undefined;
  if (line === undefined) return null;
  const region = 'region' in event ? event.region : null;
  const regionId = typeof region === 'object' ? region?.id : region;
  const replica = regionId === undefined ? undefined : world.replicas[id.node]?.[regionId];
  const built = line(event, { world, at, node: id.node, name: nodeName(id.node), replica });
  if (built === null) return null;
  const { family, nodes } = built;
  if (nodes === undefined)
    return { ...built, nodes: [id.node], ...(replica && { region: replica.region }) };
  // Attribute a PD event to the member that recorded it, although its text refers to PD as a whole.
  const isFromPd = family === 'pd' && nodes[0] === PD_NODE && isPdNode(id.node);
  return { ...built, nodes: isFromPd ? nodes.with(0, id.node) : nodes };
}

/** Rewords a line for a given perspective, so that it names the right actor, such as “you” or “the lesson”. */
export function lineInPerspective(line: ListLine, perspective: Perspective): ListLine {
  const { act } = line;
  if (act === null) return line;
  if (act.type === 'operator') return { ...line, parts: planParts(act.plan, perspective.actor) };
  return { ...line, parts: commandLine(act.given, perspective)?.parts ?? line.parts };
}
