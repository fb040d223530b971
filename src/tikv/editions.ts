// Editions of the engine. A recording can only be replayed by an engine that behaves as it did when the recording was
// made. So any correction that changes journals is declared as a rule with an `edition`, and older recordings run with
// that rule switched off. Once an edition is released, further corrections go into a new one.

/** The engine without any corrections. */
export const FIRST_EDITION = 1;

/** The engine version used by the built-in scenes, by new clusters, and by scripts that do not specify one. */
export const NEWEST_EDITION: number = 7;
