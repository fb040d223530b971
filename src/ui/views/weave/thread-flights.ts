// What a client sends for its transaction, on the thread: locks, commits, and what undoes them. Pure.

import type { Flight } from '../../../projections/state/messages.ts';
import { shown } from '../../../projections/state/format.ts';
import {
  requestAction,
  type ActionTone,
} from '../../../projections/transactions/txn-request-words.ts';
import { keysWord } from '../../../projections/transactions/txn-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { keysOf } from '../../../tikv/txn/request.ts';

export interface ThreadFlight {
  readonly flight: Flight;
  readonly startTs: number;
  readonly tone: ActionTone;
  /** The first of the keys that it is for. */
  readonly key: string;
  /** `commit joe`. */
  readonly does: string;
}

/** In the order in which they were sent. */
export function threadFlights(
  world: World,
  now: Micros,
  threads: readonly number[],
): ThreadFlight[] {
  if (threads.length === 0) return [];
  return world.flights.flatMap((flight): ThreadFlight[] => {
    if (flight.message.type !== 'txn-request' || flight.sentAt > now) return [];
    const { request } = flight.message;
    const startTs = 'startTs' in request ? request.startTs : 0;
    if (!threads.includes(startTs)) return [];
    const { label, tone, changesKeys } = requestAction(request);
    const keys = keysOf(request);
    const [key] = keys;
    if (!changesKeys || key === undefined) return [];
    return [{ flight, startTs, tone, key: shown(key), does: label(keysWord(keys)) }];
  });
}
