// What a client sends for its transaction, on the thread: locks, commits, and what undoes them. Pure.

import type { Flight } from '../../../projections/state/messages.ts';
import { shown } from '../../../projections/state/format.ts';
import { keysWord } from '../../../projections/words/txn-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { keysOf, type TxnRequest } from '../../../tikv/txn/request.ts';

export interface ThreadFlight {
  readonly flight: Flight;
  readonly startTs: number;
  readonly tone: 'lo' | 'co' | 'fa';
  /** The first of the keys that it is for. */
  readonly key: string;
  /** `commit joe`. */
  readonly does: string;
}

const DOES: Readonly<Partial<Record<TxnRequest['type'], readonly [ThreadFlight['tone'], string]>>> =
  {
    prewrite: ['lo', 'lock'],
    'acquire-pessimistic-lock': ['lo', 'lock'],
    commit: ['co', 'commit'],
    rollback: ['fa', 'undo'],
    'pessimistic-rollback': ['fa', 'unlock'],
  };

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
    // Whoever finds the lock of another finishes or undoes it.
    const found =
      request.type === 'resolve-lock-lite'
        ? request.commitTs === 0
          ? (['fa', 'undo'] as const)
          : (['co', 'commit'] as const)
        : DOES[request.type];
    const keys = keysOf(request);
    const [key] = keys;
    if (found === undefined || key === undefined) return [];
    const [tone, word] = found;
    return [{ flight, startTs, tone, key: shown(key), does: `${word} ${keysWord(keys)}` }];
  });
}
