// Argument limits shared by console lines, recordings and the client API.

import type { Micros } from '../../tikv/ids.ts';

/** The name of a transaction: a letter, then letters, digits and hyphens. */
export const TXN_NAME = /^[A-Za-z][A-Za-z0-9-]{0,30}$/;

/** The maximum number of keys in one request. */
export const KEYS_MAX = 64;

/** The maximum number of pairs that a scan through the client API can return. The console's limit is lower. */
export const SCAN_PAIRS_MAX = 1_000_000;

/** The maximum amount of one transfer. */
export const AMOUNT_MAX = 999_999_999;

/** The maximum duration of a wait: one day. */
export const WITHIN_MAX: Micros = 86_400_000_000;
/** How far back a stale read may go. */
export const STALENESS_MAX_MS = 3_600_000;
