// Sentences about rules that a learner wrote.

import { filledIn } from '../../base/flat-rule.ts';
import type { RuleAnswer } from '../../tikv/written-rules.ts';
import type { World } from '../state/world.ts';

/** What a node that stopped by itself stopped because of. */
export const culpritOf = ({ hasStrayed }: Pick<World, 'hasStrayed'>): string =>
  hasStrayed ? 'your rule' : 'a bug in Loom';

/** Without a period: “index >= myIndex” is “9 >= 8” here. */
export const answerWords = ({ text, facts }: RuleAnswer): string =>
  `“${text}” is “${filledIn(text, facts)}” here`;

/** The journal puts a rule's text between backticks, which a sentence on the page should not show. */
export const inQuotes = (text: string): string => text.replaceAll(/`([^`]*)`/g, '“$1”');

export const yesOrNo = (said: boolean): string => (said ? 'yes' : 'no');
