// What a lab needs only for conditions and for PD's refusals. The page's first screen starts its lab before these arrive.

export {
  journalWords,
  readJournalSentence,
} from '../projections/topics/journal/journal-sentences.ts';
export { evaluateText } from './conditions/evaluation.ts';
export { Goal, readGoal, WITHIN } from './conditions/goal.ts';
export { vocabularyOf } from './conditions/vocabulary.ts';
