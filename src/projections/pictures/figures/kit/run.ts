// The input of a figure (a lesson's diagram): a cluster's run up to one instant, and the journal records that it needs.

import type { JournalRecord, LoomEvent } from '../../../../sim/record.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { NodeMessage } from '../../../../tikv/node/message.ts';
import type { World } from '../../../state/world.ts';
import { isBackground } from '../../../topics/network/message-kind.ts';

export interface FigureRun {
  readonly world: World;
  /** The journal records that produced `world`, oldest first, filtered by `isDrawnFrom`. */
  readonly records: readonly JournalRecord[];
  /** The time up to which unfinished bars are drawn. */
  readonly now: Micros;
}

/**
 * Event types that figures do not need. Together with `network/sent`, they make up most of a journal, and `world` already
 * has the messages in flight.
 */
const TRAFFIC: ReadonlySet<LoomEvent['type']> = new Set([
  'network/delivered',
  'disk/write-started',
  'disk/durable',
]);

/** Whether this is a PD lease renewal or a MsgTimeoutNow. Figures can learn their timing only from the send event. */
function isAboutLease(message: NodeMessage): boolean {
  if (message.type === 'raft') return message.message.msgType === 'MsgTimeoutNow';
  return message.type === 'pd-raft' && (message.message.context ?? '') !== '';
}

/** Whether this record sends a background message that will be lost. The loss event itself lacks the message. */
export const isRoutineLoss = ({ event }: JournalRecord): boolean =>
  event.type === 'network/sent' && event.arrivesAt === null && isBackground(event.message);

/** Whether figures need this record. */
export function isDrawnFrom(record: JournalRecord): boolean {
  const { event } = record;
  if (event.type !== 'network/sent') return !TRAFFIC.has(event.type);
  return isAboutLease(event.message) || isRoutineLoss(record);
}
