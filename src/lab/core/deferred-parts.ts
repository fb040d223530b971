// Re-exports the code that a lab needs only for conditions and PD's refusals, so that the page can load it after the
// first screen.

export {
  journalWords,
  readJournalSentence,
} from '../../projections/topics/journal/journal-sentences.ts';
export { evaluateText } from '../conditions/evaluation.ts';
export { Goal, readGoal, WITHIN } from '../conditions/goal.ts';
export { vocabularyOf } from '../conditions/vocabulary.ts';
