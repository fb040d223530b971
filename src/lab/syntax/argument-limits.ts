// The limits that a console line, a recording and a program's call share.

import type { Micros } from '../../tikv/ids.ts';

/** The name of a transaction: a letter, then letters, digits and hyphens. */
export const TXN_NAME = /^[A-Za-z][A-Za-z0-9-]{0,30}$/;

/** Keys that one request may name. */
export const KEYS_MAX = 64;

/** Pairs that a program's scan may ask for. The console allows fewer. */
export const SCAN_PAIRS_MAX = 1_000_000;

/** Money that one transfer may move. */
export const AMOUNT_MAX = 999_999_999;

/** The longest that one wait may last: a day. */
export const WITHIN_MAX: Micros = 86_400_000_000;
/** How far back a stale read may go. */
export const STALENESS_MAX_MS = 3_600_000;
