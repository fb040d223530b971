// Cites the paper and source code behind a rule, with the same wording in the console and on the page.

import { t } from '../../../language/translate.ts';
import type { AnyRule } from '../../../tikv/rules/rule.ts';
import { must } from '../../../base/assert.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import type { Decision, RuleOverride } from './decision.ts';
import { brokenName } from './mutation-words.ts';

/** Cites the paper, if there is one, and then the repository and function: `Raft §5.4.1 · raft-rs is_up_to_date`. */
export function sourceWords({ paper, source }: Pick<AnyRule, 'paper' | 'source'>): string {
  const code = source === null ? t('Loom’s own rule') : source.split(' ').toSpliced(1, 1).join(' ');
  return paper === undefined ? code : `${paper} · ${code}`;
}

const indented = (line: string): string => `  ${line}`;

function overrideWords(rule: AnyRule, override: RuleOverride): string {
  if (override.type === 'written')
    return t('Replaced by your rule: {text}', { text: override.text });
  if (override.type === 'edition')
    return t('Switched off, because edition {edition} lacks this rule.', {
      edition: override.edition,
    });
  const name = brokenName(override.name);
  return rule.holds !== undefined && override.name in (rule.variants ?? {})
    ? t('Weakened on purpose: {name}.', { name })
    : t('Switched off on purpose: {name}.', { name });
}

/** Returns the indented lines that the console prints under a rule: its source, and a note if it is overridden. */
export function originLines({ rule: id, override }: Pick<Decision, 'rule' | 'override'>): string[] {
  const rule = must(ruleById(id), `the rule ${id}`);
  return [sourceWords(rule), ...(override === null ? [] : [overrideWords(rule, override)])].map(
    indented,
  );
}

/** Like `originLines`, but begins with a line that names the rule. */
export const citationLines = (decision: Pick<Decision, 'rule' | 'override'>): string[] => [
  indented(t('rule {rule}', { rule: decision.rule })),
  ...originLines(decision),
];
