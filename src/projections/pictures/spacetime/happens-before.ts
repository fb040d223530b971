// Computes Lamport's happens-before relation on the journal. A record happens after its node's earlier records, including
// disk writes, and a message arrives after it is sent.

import type { JournalRecord } from '../../../sim/record.ts';
import { idText, WORLD } from '../../../sim/record-id.ts';
import type { NodeId } from '../../../tikv/ids.ts';

/** Maps each node to its last record that happened before the event. All of the node's earlier records did too. */
export type CausalPast = ReadonlyMap<NodeId, number>;

/** Returns the node on which a record happened, or null for commands, link faults and lost messages. */
export function laneOf({ id, event }: JournalRecord): NodeId | null {
  if (id.node !== WORLD) return id.node;
  if (event.type === 'network/delivered') return event.to;
  return 'node' in event ? event.node : null;
}

/** Returns the causal past of record `n`, including the record itself. `records` must be contiguous. */
export function pastOf(records: readonly JournalRecord[], n: number): CausalPast {
  const past = new Map<NodeId, number>();
  const sends = new Set<string>();
  const index = n - (records[0]?.n ?? 0);
  if (index >= records.length) return past;
  for (let i = index; i >= 0; i--) {
    const record = records[i]!;
    const { event, id } = record;
    const lane = laneOf(record);
    if (lane === null) {
      if (i === index && 'sent' in event) sends.add(idText(event.sent));
      continue;
    }
    if (!past.has(lane)) {
      if (i !== index && !(event.type === 'network/sent' && sends.has(idText(id)))) continue;
      past.set(lane, record.n);
    }
    if (event.type === 'network/delivered' && !past.has(event.sent.node))
      sends.add(idText(event.sent));
  }
  return past;
}

export const isInPast = (past: CausalPast, lane: NodeId | null, n: number): boolean =>
  lane !== null && n <= (past.get(lane) ?? -1);
