// Re-exports the code for evaluating conditions and formatting PD's errors, so that the page can lazy-load it after the
// first screen.

export {
  journalWords,
  readJournalSentence,
} from '../../projections/topics/journal/journal-sentences.ts';
export { evaluateText } from '../conditions/evaluation.ts';
export { Goal, readGoal, WITHIN } from '../conditions/goal.ts';
export { unknownFields } from '../conditions/unknown-fields.ts';
export { vocabularyOf } from '../conditions/vocabulary.ts';
