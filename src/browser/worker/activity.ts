// Tracks whether anything worth watching is happening: a message between peers or from a client, or a synced write. The
// traffic between stores and PD does not count, nor does that of resolved-ts. Auto pace speeds up while nothing is happening.

import type { JournalRecord } from '../../sim/record.ts';
import { parseNodeId, type Micros, type NodeId } from '../../tikv/ids.ts';
import { isBackground } from '../../projections/topics/network/message-kind.ts';

/** No message or write really takes this long. A stuck disk reports such a time. */
const NEVER: Micros = 2 ** 50;

const isClient = (node: NodeId): boolean => parseNodeId(node)?.kind === 'client';

export class Activity {
  /** A message or write is in flight until this instant. */
  #until: Micros = 0;

  save(): Micros {
    return this.#until;
  }

  load(until: Micros): void {
    this.#until = until;
  }

  add(record: JournalRecord): void {
    const { event } = record;
    switch (event.type) {
      case 'network/sent': {
        if (isBackground(event.message)) return;
        if (event.message.type.startsWith('pd-') && !isClient(event.from) && !isClient(event.to))
          return;
        // A held message does not move, so there is nothing to watch until it is released.
        return this.#lasts(event.arrivesAt ?? event.lostAt ?? 0);
      }
      case 'network/rescheduled':
        return this.#lasts(event.arrivesAt ?? event.lostAt ?? 0);
      case 'disk/write-started':
        return this.#lasts(event.durableAt);
      default:
        return;
    }
  }

  #lasts(until: Micros): void {
    if (until < NEVER) this.#until = Math.max(this.#until, until);
  }

  /** True if something is under way after the instant `now`. */
  at(now: Micros): boolean {
    return this.#until > now;
  }
}
