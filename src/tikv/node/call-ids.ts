// Generates call ids that stay unique across restarts, so that a response to a call from before a restart is never
// mistaken for a response to a new one.

/** The maximum number of calls that a node may make between restarts. */
const CALLS_MAX = 100_000_000;

export const firstCall = (incarnation: number): number => incarnation * CALLS_MAX + 1;
