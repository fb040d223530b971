// Lists the rules that a user can switch off, with their descriptions, grouped by engine component.

import { t } from '../../../language/translate.ts';
import { RULE_NAMES } from '../../../sim/broken-rules.ts';
import { ruleWords } from './rule-words.ts';

export interface RuleSection {
  readonly heading: string;
  readonly rules: readonly { readonly id: string; readonly words: string }[];
}

const HEADINGS: Readonly<Record<string, () => string>> = {
  raft: () => t('Rules of Raft'),
  raftstore: () => t('Rules of stores and Regions'),
  pd: () => t('Rules of PD'),
  txn: () => t('Rules of transactions'),
  mvcc: () => t('Rules of reads'),
  'resolved-ts': () => t('Rules of stale reads'),
  client: () => t('Rules of clients'),
};

export const ruleGroups = (): RuleSection[] =>
  Object.entries(HEADINGS).map(([part, heading]) => ({
    heading: heading(),
    rules: RULE_NAMES.filter((id) => id.startsWith(`${part}/`)).map((id) => ({
      id,
      words: ruleWords(id),
    })),
  }));
