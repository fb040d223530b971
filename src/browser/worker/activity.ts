// Tracks whether anything worth watching is in flight: a message between peers or from a client, or a synced write.
// Store-to-PD and resolved-ts messages do not count. The “auto pace” setting uses this to speed through idle periods.

import type { JournalRecord } from '../../sim/record.ts';
import { parseNodeId, type Micros, type NodeId } from '../../tikv/ids.ts';
import { isBackground } from '../../projections/topics/network/message-kind.ts';

/** Times beyond this mean “never”. A stuck disk reports such a completion time. */
const NEVER: Micros = 2 ** 50;

const isClient = (node: NodeId): boolean => parseNodeId(node)?.kind === 'client';

export class Activity {
  /** The virtual time at which the last in-flight message or write completes. */
  #until: Micros = 0;

  save(): Micros {
    return this.#until;
  }

  load(until: Micros): void {
    this.#until = until;
  }

  add({ event }: JournalRecord): void {
    switch (event.type) {
      case 'network/sent': {
        if (isBackground(event.message)) return;
        if (event.message.type.startsWith('pd-') && !isClient(event.from) && !isClient(event.to))
          return;
        // A held message has no arrival time, so it does not count as activity until it is released.
        return this.#extendTo(event.arrivesAt ?? event.lostAt ?? 0);
      }
      case 'network/rescheduled':
        return this.#extendTo(event.arrivesAt ?? event.lostAt ?? 0);
      case 'disk/write-started':
        return this.#extendTo(event.durableAt);
      default:
        return;
    }
  }

  #extendTo(until: Micros): void {
    if (until < NEVER) this.#until = Math.max(this.#until, until);
  }

  /** Checks whether a message or write is still in flight at `now`. */
  isBusyAt(now: Micros): boolean {
    return this.#until > now;
  }
}
