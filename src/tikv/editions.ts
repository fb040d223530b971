// Editions of the engine. A recording can only be replayed by an engine that behaves as it did when the recording was
// made. So a correction that changes journals is a rule with an `edition`, and older recordings run with it switched off.
// A released edition never gains a rule: the next correction opens the next edition.

/** The engine without any corrections. */
export const FIRST_EDITION = 1;

/** The edition of scenes, of new clusters, and of scripts that do not name one. */
export const NEWEST_EDITION: number = 5;
