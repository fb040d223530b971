// Restates the check of a lock in the simpler terms of the exercise in which a learner writes that rule.

import type { ExerciseLink } from '../rules/rule.ts';
import { whyHarmless, type LockCheckFacts } from './recorded-facts.ts';
import { physicalOf, TS_MAX } from './timestamp.ts';

/** The learner's rule is asked only when a read with an ordinary timestamp meets another transaction's lock. */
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
