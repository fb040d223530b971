// Builds the event list's lines for sent and lost messages.

import { rich, type TextPart } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import { flightSentBy, raftFlightsOf } from '../../state/flights.ts';
import { isBackground, isHeartbeat, traitsOf } from '../../topics/network/message-kind.ts';
import type { EventLine, Sending } from '../../topics/wording/event-line.ts';
import { entriesWord, nameIn, nodeName, nodeNames } from '../../state/format.ts';
import { lossWords } from '../../topics/network/loss-words.ts';
import type { World } from '../../state/world.ts';
import { messageLabel } from '../../topics/network/message-label.ts';
import type { LinesTable } from './lines-table.ts';

export const networkLines = {
  'network/sent': ({ from, to, message }, { world }) =>
    message.type === 'raft' ? sentLine(world, { from, to, message }) : null,
  'network/lost': ({ sent, reason }, { world }) => {
    const flight = flightSentBy(world, sent);
    if (flight === undefined || isHeartbeat(flight.kind) || isBackground(flight.message))
      return null;
    const { from, to, region, message } = flight;
    // Skip lost `get-members` calls. They poll every PD member several times a second, so they would flood the list.
    if (message.type === 'pd-request' && message.call.type === 'get-members') return null;
    const parts = rich("{from}'s message to {to} was lost: {reason} ({label})", {
      from: nameIn(world, from),
      to: nameIn(world, to),
      reason: lossWords(flight, reason, world),
      label: messageLabel(message),
    });
    const line = { glyph: 'lost', family: 'messages', nodes: [from, to] } as const;
    return { ...line, ...(region !== null && { region }), parts };
  },
} satisfies LinesTable<'network'>;

interface SentMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Extract<NodeMessage, { type: 'raft' }>;
}

/** Only messages that advance an election or a log get a line. The list counts heartbeats separately. */
function sentLine(world: World, { from, to, message }: SentMessage): EventLine | null {
  const { kind, beads, sign } = traitsOf(message);
  const { message: core, regionId: region } = message;
  if (kind === 'vote') {
    const sending = { from, entries: null };
    const parts = sendingParts(sending, [to]);
    return { glyph: 'vote-asked', family: 'elections', nodes: [from, to], region, sending, parts };
  }
  const line = { family: 'replication', nodes: [from, to], region } as const;
  if (kind === 'append' && beads > 0) {
    const index = core.entries.at(-1)?.index ?? 0;
    const sending: Sending = { from, entries: [core.entries[0]?.index ?? index, index] };
    return { ...line, glyph: 'append', index, sending, parts: sendingParts(sending, [to]) };
  }
  if (kind !== 'append-answer' || sign !== '+') return null;
  const { index } = core;
  if (isRedundantAck(world, { from, to, message })) return null;
  const parts = rich('{store} acknowledged entry {index}', { store: nodeName(from), index });
  return { ...line, glyph: 'append-answer', index, parts };
}

export function sendingParts({ from, entries }: Sending, to: readonly NodeId[]): TextPart[] {
  const store = nodeName(from);
  const receivers = nodeNames(to);
  return entries === null
    ? rich('{store} sent a vote request to {receivers}', { store, receivers })
    : rich('{store} sent {entries} to {receivers}', {
        store,
        entries: entriesWord(...entries),
        receivers,
      });
}

/** Whether the leader already knows that the follower has the entry, or is about to find out. */
function isRedundantAck(world: World, { from, to, message }: SentMessage): boolean {
  const { regionId: region, message: core } = message;
  const known = world.replicas[to]?.[region]?.progress.find(({ store }) => store === from);
  if ((known?.matched ?? 0) >= core.index) return true;
  return raftFlightsOf(world, region).some(
    (flight) =>
      flight.kind === 'append-answer' &&
      flight.from === from &&
      flight.to === to &&
      flight.message.type === 'raft' &&
      flight.message.message.index >= core.index &&
      flight.message.message.reject !== true,
  );
}
