// The timeout for lock waits. It has its own file so that the UI can use it without loading the engine.

/** The maximum time that a store lets a request wait for a lock. */
export const WAIT_FOR_LOCK_TIMEOUT = 800_000;
