// What a figure is drawn from: one run of a cluster, up to one instant.

import type { JournalRecord, LoomEvent } from '../../../../sim/record.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Message } from '../../../../tikv/node/message.ts';
import type { World } from '../../../state/world.ts';
import { isBackground } from '../../../topics/network/message-kind.ts';

export interface FigureRun {
  readonly world: World;
  /** The records that the world was folded from, oldest first, as far as `isDrawnFrom` keeps them. */
  readonly records: readonly JournalRecord[];
  /** Bars that have not ended reach this instant. */
  readonly now: Micros;
}

/** Together with `network/sent`, these are most of a journal, and the world already knows which messages are in flight. */
const TRAFFIC: ReadonlySet<LoomEvent['type']> = new Set([
  'network/delivered',
  'disk/write-started',
  'disk/durable',
]);

/** No other event says when PD's leader renewed its lease, or how long an order to take over was on its way. */
function isAboutLease(message: Message): boolean {
  if (message.type === 'raft') return message.message.msgType === 'MsgTimeoutNow';
  return message.type === 'pd-raft' && (message.message.context ?? '') !== '';
}

/** A loss does not name its message, so only the sending shows that no operation has missed it. */
export const isRoutineLoss = ({ event }: JournalRecord): boolean =>
  event.type === 'network/sent' && event.arrivesAt === null && isBackground(event.message);

export function isDrawnFrom(record: JournalRecord): boolean {
  const { event } = record;
  if (event.type !== 'network/sent') return !TRAFFIC.has(event.type);
  return isAboutLease(event.message) || isRoutineLoss(record);
}
