// Restates `lockBlocksRead` in simpler terms, for the exercise in which a student writes that rule.

import type { ExerciseLink } from '../rules/rule.ts';
import { whyHarmless, type LockCheckFacts } from './recorded-facts.ts';
import { physicalOf, TS_MAX } from './timestamp.ts';

/**
 * The student's rule is evaluated only for other transactions' locks, and never for a read at `TS_MAX`. TiKV still lets
 * a read pass a lock that changes no data, must commit later, or is resolved. A store does not know PD's current time,
 * so it judges whether a lock has expired by the newest timestamp that it has seen.
 */
export const LOCK: ExerciseLink<LockCheckFacts> = {
  name: 'lock',
  question(facts) {
    const { lockTs, readTs, ttl, maxTs } = facts;
    if (readTs === lockTs || readTs === TS_MAX) return null;
    const expired = physicalOf(lockTs) + ttl < physicalOf(Math.max(readTs, maxTs));
    return {
      facts: { lockStart: lockTs, readAt: readTs, expired },
      tikvSays: lockTs <= readTs,
      ignoresYes: whyHarmless(facts) !== null,
    };
  },
};
