// Helpers for describing a rule that a student has rewritten, and how the student's expression evaluated.

import { filledIn } from '../../../base/flat-rule.ts';
import { t } from '../../../language/translate.ts';
import type { RuleAnswer } from '../../../tikv/rules/written-rules.ts';
import type { World } from '../../state/world.ts';

/** Names what to blame for a node's crash: the student's rule if it has disagreed with TiKV's, or else a Loom bug. */
export const culpritOf = ({ hasStrayed }: Pick<World, 'hasStrayed'>): string =>
  hasStrayed ? t('your rule') : t('a bug in Loom');

/** Shows an expression with its values filled in, as a clause without a period: “index >= myIndex” is “9 >= 8” here. */
export const ruleAnswerWords = ({ text, facts }: RuleAnswer): string =>
  t('“{rule}” is “{filledIn}” here', { rule: text, filledIn: filledIn(text, facts) });

/** Replaces backticks with quotation marks for display. The journal uses backticks around a rule's text. */
export const inQuotes = (text: string): string =>
  text.replaceAll(/`([^`]*)`/g, (_, quoted: string) => t('“{quoted}”', { quoted }));

export const yesOrNo = (answer: boolean): string => (answer ? t('yes') : t('no'));
