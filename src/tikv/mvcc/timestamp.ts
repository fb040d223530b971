// Timestamps are plain numbers below 2^53: physical milliseconds · 2^18 + logical. Never use bit operators on them.
// Invariant: 2^64 − 1 is `TS_MAX` inside the engine, where it compares correctly, and "max" in any plain data that leaves
// it. (TiKV: components/txn_types/src/timestamp.rs)

/** A timestamp from PD's timestamp oracle (TSO), or `TS_MAX`. */
export type Ts = number;

/**
 * Represents 2^64 − 1, which is later than every timestamp. It is infinite on purpose, because it must never be used in
 * arithmetic or stored as a number.
 */
export const TS_MAX: Ts = Number.POSITIVE_INFINITY;

/** A timestamp as plain data, for use in messages, the journal and saved state. */
export type PlainTs = number | 'max';

const LOGICAL = 262_144;

export const composeTs = (physicalMs: number, logical: number): Ts =>
  physicalMs * LOGICAL + logical;
export const physicalOf = (ts: Ts): number => Math.floor(ts / LOGICAL);
export const logicalOf = (ts: Ts): number => (ts === TS_MAX ? LOGICAL - 1 : ts % LOGICAL);

export const nextTs = (ts: Ts): Ts => ts + 1;
export const prevTs = (ts: Ts): Ts => (ts === TS_MAX ? Number.MAX_SAFE_INTEGER : ts - 1);

export const plainTs = (ts: Ts): PlainTs => (ts === TS_MAX ? 'max' : ts);
export const tsOf = (plain: PlainTs): Ts => (plain === 'max' ? TS_MAX : plain);
