// Says why a switched-off rule exists. A run may go just as well without the rule, or even faster, so the comparison
// alone could suggest that the rule is useless.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { reasonedRule } from '../../../projections/topics/rules/rule-reasons.ts';
import { rulesSwitchedBy } from '../../../scenes/rule-link.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { unsolvedExercise } from '../../state/library/unsolved-rules.ts';

/** Shows why a rule exists, unless that would spoil a puzzle or an exercise. `name` is a rule or mutation id. */
export function RuleReason({ name }: { readonly name: string }): ReactNode {
  const isSecret = useScene(isCaseOpen);
  const [rule] = rulesSwitchedBy(name);
  if (rule === undefined || isSecret || unsolvedExercise(rule) !== null) return null;
  return (
    <section className="what-if-note">
      <h3>{t('Why the rule exists')}</h3>
      <p>{reasonedRule(rule)}</p>
    </section>
  );
}
