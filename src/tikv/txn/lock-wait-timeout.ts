// This has a file of its own, because the page needs it and must not load the engine for it.

/** The longest that a store lets a request wait for a lock. */
export const WAIT_FOR_LOCK_TIMEOUT = 800_000;
