// Chooses the rule that a “Why?” answer shows right below its summary. The other rules appear in the details.

import type { AnswerRoot } from './cause.ts';
import { treeOf } from './chain.ts';

/** Returns the first cause that carries a rule's decision. If none does, searches their descendants breadth-first. */
export function nearestDecision(causes: readonly AnswerRoot[]): AnswerRoot | null {
  const direct = causes.find(({ decision }) => decision);
  if (direct !== undefined) return direct;
  const below = treeOf(causes.toReversed().flatMap((each) => each.because()));
  const byDepth = below.toSorted((a, b) => a.path.length - b.path.length);
  return byDepth.find(({ cause }) => cause.decision)?.cause ?? null;
}
