// Lamport's happens-before relation on the journal. A record follows the earlier records of its node, disk writes included,
// and an arrival also follows its send.

import type { JournalRecord } from '../../../sim/record.ts';
import { idText, WORLD } from '../../../sim/record-id.ts';
import type { NodeId } from '../../../tikv/ids.ts';

/** For each node, the number of its last record that had to happen first. All its earlier records had to as well. */
export type Past = ReadonlyMap<NodeId, number>;

/** The node at which a record happened. Commands, link faults and losses happen at none. */
export function laneOf({ id, event }: JournalRecord): NodeId | null {
  if (id.node !== WORLD) return id.node;
  if (event.type === 'network/delivered') return event.to;
  return 'node' in event ? event.node : null;
}

/** The past of record `n`, including itself. `records` is a stretch of the journal without gaps. */
export function pastOf(records: readonly JournalRecord[], n: number): Past {
  const past = new Map<NodeId, number>();
  const sends = new Set<string>();
  const place = n - (records[0]?.n ?? 0);
  if (place >= records.length) return past;
  for (let i = place; i >= 0; i--) {
    const record = records[i]!;
    const { event, id } = record;
    const lane = laneOf(record);
    if (lane === null) {
      if (i === place && 'sent' in event) sends.add(idText(event.sent));
      continue;
    }
    if (!past.has(lane)) {
      if (i !== place && !(event.type === 'network/sent' && sends.has(idText(id)))) continue;
      past.set(lane, record.n);
    }
    if (event.type === 'network/delivered' && !past.has(event.sent.node))
      sends.add(idText(event.sent));
  }
  return past;
}

export const isInPast = (past: Past, lane: NodeId | null, n: number): boolean =>
  lane !== null && n <= (past.get(lane) ?? -1);
