// Puts a suggested question into a lesson's text.

import { addToStep, type TextEdit } from '../draft-steps.ts';
import type { QuestionSuggestion } from './suggest-questions.ts';

/** Returns the edits that add the question and reword earlier steps, or null if the result would not parse. */
export function addSuggestion(
  text: string,
  index: number,
  { fields, earlier = [] }: QuestionSuggestion,
): TextEdit[] | null {
  const edits = [
    ...earlier.map((step) => addToStep(text, step.index, step.wording)),
    addToStep(text, index, fields),
  ];
  return edits.every((each) => each !== null) ? edits.flat() : null;
}
