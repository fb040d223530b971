// Looks up the sentence that states an engine rule, and describes a verdict (the result of one check of that rule).

import type { Plain } from '../../../base/plain.ts';
import { t } from '../../../language/translate.ts';
import type { Verdict } from '../../../tikv/rules/rule.ts';
import { journalWords } from '../journal/journal-sentences.ts';
import { CLIENT_RULES } from './client-rules.ts';
import { RAFT_RULES } from './raft-rules.ts';
import type { RuleWords } from './rule-entry.ts';
import { STALE_READ_RULES } from './stale-read-rules.ts';
import { STORE_RULES } from './store-rules.ts';
import { TXN_RULES } from './txn-rules.ts';
import { inQuotes, yesOrNo } from './written-words.ts';

const RULES: Readonly<Record<string, RuleWords>> = {
  ...RAFT_RULES,
  ...STORE_RULES,
  ...TXN_RULES,
  ...STALE_READ_RULES,
  ...CLIENT_RULES,
};

function factText(name: string, value: Plain | undefined): string {
  if (value === 'max' && /^ts$|Ts$/.test(name)) return 'TS_MAX';
  return value === undefined || typeof value === 'object' ? '?' : `${value}`;
}

/** Describes what a verdict found, as a clause without a period: `it has already voted in this term`. */
export function verdictWords(verdict: Verdict): string {
  const { written } = verdict.facts;
  if (typeof written === 'string')
    return t('your rule said {answer}, because {reason}', {
      answer: yesOrNo(verdict.holds),
      reason: inQuotes(journalWords(written)),
    });
  const words = RULES[verdict.rule];
  if (typeof words !== 'object') return verdict.rule;
  return words.found((name) => factText(name, verdict.facts[name]), verdict.holds);
}

export const hasFinding = (rule: string): boolean => typeof RULES[rule] === 'object';

/** Returns the sentence that states the rule, or the rule's id if there is no such sentence. */
export function ruleWords(rule: string): string {
  const words = RULES[rule];
  if (words === undefined) return rule;
  return typeof words === 'object' ? words.rule() : words();
}

export const KNOWN_RULES: readonly string[] = Object.keys(RULES);
