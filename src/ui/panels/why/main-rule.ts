// Chooses the rule that Why offers right below its sentence. The others are under Details.

import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import type { ShownRule } from '../../state/selection/shown-rule.ts';

/** The decision that is nearest to the question: that of a reason, or else that of the shallowest step of the chain. */
export function mainRule({ reasons, chain }: WhyAnswer): ShownRule | null {
  const steps = chain.toSorted((a, b) => a.depth - b.depth);
  for (const { decision, sentence } of [...reasons, ...steps])
    if (decision !== null) return { decision, sentence };
  return null;
}
