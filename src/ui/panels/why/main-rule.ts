// Chooses the rule that the Why panel shows directly below its explanation. The other rules appear under Details.

import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import type { ShownRule } from '../../state/selection/shown-rule.ts';

/**
 * Returns the first rule decision among the answer's top-level reasons. If they have none, it returns the decision that
 * is closest to the root of the tree of causes, or null.
 */
export function mainRule({ reasons, chain }: WhyAnswer): ShownRule | null {
  const steps = chain.toSorted((a, b) => a.depth - b.depth);
  for (const { decision, sentence } of [...reasons, ...steps])
    if (decision !== null) return { decision, sentence, states: 'decision' };
  return null;
}
