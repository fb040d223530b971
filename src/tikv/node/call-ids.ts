// Call ids that stay unique across restarts, so that an answer to an earlier incarnation is never mistaken for a new
// one.

/** The maximum number of calls in one incarnation of a node. */
const CALLS_MAX = 100_000_000;

export const firstCall = (incarnation: number): number => incarnation * CALLS_MAX + 1;
