// What the function for each subject gives: the short answer and its details, from the same findings.

import type { Brief } from './brief.ts';
import type { Root } from './cause.ts';
import type { Claim } from './claims.ts';

export interface Explanation {
  readonly brief: Brief;
  /** The details. Each has the causes that the chain shows. */
  readonly roots: readonly Root[];
  /** The claims of the brief. A root or a cause carries its own. */
  readonly claims: readonly Claim[];
}
