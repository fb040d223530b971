// Formats PD's placement rules as text, for use in console commands and explanations.

import type { RuleGroup } from '../../../tikv/pd/placement-rules.ts';

/** Formats placement rules in console syntax, such as `leader=1 zone=z1 follower=2`. */
export const ruleGroupWords = ({ rules }: Pick<RuleGroup, 'rules'>): string =>
  rules
    .flatMap(({ role, count, constraints }) => [
      `${role}=${count}`,
      ...constraints.map(({ key, op, value }) => `${key}${op === 'in' ? '=' : '!='}${value}`),
    ])
    .join(' ');
