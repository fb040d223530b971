// What a brief needs to know about a question without a duration.

import type { Violation } from '../../sim/judges/judge.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import type { Cause, Root } from './cause.ts';
import type { Claim } from './claims.ts';

export interface Topic {
  readonly question: string;
  /** The root whose sentence is the answer if no cause can be blamed. */
  readonly answer: Root;
  /** The details. By default they are the answer alone. */
  readonly roots?: readonly Root[];
  /** What the brief asserts, besides which command it blames. */
  readonly claims?: readonly Claim[];
  /** The causes that answer this very question. By default they are all of the answer's. */
  readonly causes?: readonly Cause[];
  /** What the root led to. By default the causes say it. */
  readonly effect?: string | undefined;
  /** The same, for when the causes say nothing. */
  readonly orElse?: string;
  /** What to say in place of the answer's own sentence, without a period. */
  readonly plain?: string | undefined;
  /** A rule decided, so the answer is the reason, and the causes are only its history. */
  readonly isDecided?: boolean;
  /** Causes that came after the answer's, and end the steps. */
  readonly ends?: readonly Cause[];
  readonly region?: RegionId | null;
  /** Since when something has been stuck. A written rule that has said no since then is the reason. */
  readonly since?: Micros | undefined;
  /** When the thing in question happened, if it is over. */
  readonly until?: Micros | undefined;
  /** Whether a judge's finding is about this thing. */
  readonly concerns?: (violation: Violation) => boolean;
}
