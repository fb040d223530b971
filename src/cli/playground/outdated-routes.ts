// Repeats a store's EpochNotMatch or NotLeader to large requests that would get it too. Each split or new leader during a
// bulk load outdates most of the requests that wait, and sending them all would fill the recording many times over.

import type { OutsideAnswer, OutsideRequest } from '../../tikv/client/outside.ts';

/** Beyond this many routes the cache is cleared, and the stores answer again. */
const ROUTES_MAX = 256;

export const routeOf = ({ to, message }: OutsideRequest): string =>
  JSON.stringify([to, message.type, 'context' in message ? message.context : null]);

export class OutdatedRoutes {
  readonly #answers = new Map<string, OutsideAnswer>();

  /**
   * Returns true if the answer also applies to the requests waiting on the same route. Only a stale epoch is cached for
   * later requests, because it stays stale. A store may lead again, and may catch up with a newer epoch.
   */
  note(request: OutsideRequest, answer: OutsideAnswer): boolean {
    if (answer.type === 'pd-response' || answer.result.ok || !('context' in request.message))
      return false;
    const { error } = answer.result;
    if (error.type === 'NotLeader') return true;
    const { regionId, regionEpoch } = request.message.context;
    const isBehind =
      error.type === 'EpochNotMatch' &&
      error.currentRegions.some(
        ({ id, epoch }) => id === regionId && epoch.version > regionEpoch.version,
      );
    if (!isBehind) return false;
    if (this.#answers.size === ROUTES_MAX) this.#answers.clear();
    this.#answers.set(routeOf(request), answer);
    return true;
  }

  answer(request: OutsideRequest): OutsideAnswer | null {
    return this.#answers.get(routeOf(request)) ?? null;
  }
}
