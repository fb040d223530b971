// Identifies the routine messages that even an idle cluster sends: Raft heartbeats, rounds that renew a lease or a
// safe-ts, and periodic calls to PD.

import type { EventOfType } from '../../../sim/record.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { isReplication } from '../../../tikv/raft/message.ts';
import {
  REPORTS,
  isBackground,
  isHeartbeat,
  type MessageTraits,
} from '../../topics/network/message-kind.ts';

/**
 * A ReadIndex round that starts within this time after a client's call is assumed to serve that call, and is not treated
 * as routine. The journal does not say whether a client is waiting for it.
 */
const CALL_WINDOW: Micros = 500_000;

/** Recognizes routine messages. It needs them in journal order, because a response is routine if its request was. */
export class RoutineFilter {
  readonly #reports = new Set<string>();
  readonly #calledAt = new Map<RegionId, Micros>();
  readonly #rounds = new Map<RegionId, { context: string; isRenewal: boolean }>();

  has(at: Micros, sent: EventOfType<'network/sent'>, { kind, region }: MessageTraits): boolean {
    const { from, to, message, arrivesAt } = sent;
    if (isBackground(message)) return true;
    if (message.type === 'pd-response') return this.#reports.delete(`${to} ${message.id}`);
    if (message.type === 'pd-request') {
      const isReport = REPORTS.test(message.call.type);
      if (isReport) this.#reports.add(`${from} ${message.id}`);
      return isReport;
    }
    // Replication between PD members is routine, because PD commits a new timestamp bound every second.
    if (message.type === 'pd-raft') return isReplication(message.message.msgType);
    if (region === null) return false;
    if (kind === 'client') this.#calledAt.set(region, arrivesAt ?? at);
    if (isHeartbeat(kind)) return true;
    if (message.type !== 'raft' || !message.message.msgType.startsWith('MsgHeartbeat'))
      return false;
    const { context = '', msgType } = message.message;
    if (msgType === 'MsgHeartbeat' && this.#rounds.get(region)?.context !== context) {
      const isRenewal = at - (this.#calledAt.get(region) ?? -Infinity) > CALL_WINDOW;
      this.#rounds.set(region, { context, isRenewal });
    }
    const round = this.#rounds.get(region);
    return round?.context === context && round.isRenewal;
  }
}
