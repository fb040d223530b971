// Defines the input of a figure (a lesson's diagram): one run of a cluster up to one instant, and the journal records to
// keep for it.

import type { JournalRecord, LoomEvent } from '../../../../sim/record.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { NodeMessage } from '../../../../tikv/node/message.ts';
import type { World } from '../../../state/world.ts';
import { isBackground } from '../../../topics/network/message-kind.ts';

export interface FigureRun {
  readonly world: World;
  /** The records that the world was folded from, oldest first, filtered by `isDrawnFrom`. */
  readonly records: readonly JournalRecord[];
  /** The time up to which unfinished bars are drawn. */
  readonly now: Micros;
}

/** Together with `network/sent`, these make up most of a journal, and the world already knows which messages are in flight. */
const TRAFFIC: ReadonlySet<LoomEvent['type']> = new Set([
  'network/delivered',
  'disk/write-started',
  'disk/durable',
]);

/** No other event shows when PD's leader renewed its lease, or how long a MsgTimeoutNow was in flight. */
function isAboutLease(message: NodeMessage): boolean {
  if (message.type === 'raft') return message.message.msgType === 'MsgTimeoutNow';
  return message.type === 'pd-raft' && (message.message.context ?? '') !== '';
}

/** A loss record does not include its message, so only the send record shows that no operation was affected. */
export const isRoutineLoss = ({ event }: JournalRecord): boolean =>
  event.type === 'network/sent' && event.arrivesAt === null && isBackground(event.message);

export function isDrawnFrom(record: JournalRecord): boolean {
  const { event } = record;
  if (event.type !== 'network/sent') return !TRAFFIC.has(event.type);
  return isAboutLease(event.message) || isRoutineLoss(record);
}
