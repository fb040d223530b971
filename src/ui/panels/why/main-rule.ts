// Chooses the rule that Why offers right below its sentence. The others are under Details.

import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import type { ShownRule } from '../../state/selection/shown-rule.ts';

/**
 * Returns the first decision among the answer's reasons. If they have none, returns the shallowest one in the chain.
 */
export function mainRule({ reasons, chain }: WhyAnswer): ShownRule | null {
  const steps = chain.toSorted((a, b) => a.depth - b.depth);
  for (const { decision, sentence } of [...reasons, ...steps])
    if (decision !== null) return { decision, sentence };
  return null;
}
