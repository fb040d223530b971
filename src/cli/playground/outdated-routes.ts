// Caches a store's EpochNotMatch or NotLeader error, and returns it for large requests that would fail the same way. In
// a bulk load, each split or leader change invalidates most queued requests, and sending them would bloat the
// recording.

import type { OutsideAnswer, OutsideRequest } from '../../tikv/client/outside.ts';

/** The cache size limit. When it is reached the cache is cleared, and requests go to the stores again. */
const ROUTES_MAX = 256;

export const routeOf = ({ to, message }: OutsideRequest): string =>
  JSON.stringify([to, message.type, 'context' in message ? message.context : null]);

export class OutdatedRoutes {
  readonly #answers = new Map<string, OutsideAnswer>();

  /**
   * Returns true if this error also applies to queued requests on the same route. Only a stale epoch is cached for future
   * requests, because it stays stale, whereas a store may regain leadership or catch up with a newer epoch.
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
