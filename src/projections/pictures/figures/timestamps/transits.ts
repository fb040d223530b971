// Finds the send and arrival times of the few messages whose records figures keep, such as PD's lease heartbeats.

import type { JournalRecord } from '../../../../sim/record.ts';
import { idText, type RecordId } from '../../../../sim/record-id.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import type { NodeMessage } from '../../../../tikv/node/message.ts';

export interface MessageTransit {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: NodeMessage;
  readonly sentAt: Micros;
  /** The arrival time, which may be in the future. Null if the message is held or lost. */
  readonly arrivesAt: Micros | null;
  readonly lostAt: Micros | null;
}

export function transitsIn(records: readonly JournalRecord[]): MessageTransit[] {
  const transits = new Map<string, MessageTransit>();
  const change = (sent: RecordId, arrivesAt: Micros | null, lostAt: Micros | null): void => {
    const transit = transits.get(idText(sent));
    if (transit !== undefined) transits.set(idText(sent), { ...transit, arrivesAt, lostAt });
  };
  for (const { at, id, event } of records) {
    if (event.type === 'network/sent') {
      const { from, to, message, arrivesAt, lostAt } = event;
      transits.set(idText(id), { from, to, message, sentAt: at, arrivesAt, lostAt });
    } else if (event.type === 'network/rescheduled')
      change(event.sent, event.arrivesAt, event.lostAt);
    else if (event.type === 'network/held') change(event.sent, null, null);
    else if (event.type === 'network/lost') change(event.sent, null, at);
  }
  return [...transits.values()];
}
