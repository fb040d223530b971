// Puts a suggested question into a lesson's text.

import { addToStep, type TextEdit } from '../draft-steps.ts';
import type { Suggestion } from './suggest-questions.ts';

/** Returns the edits for the step at `index` and the one before it, or null if the result could not be read. */
export function addSuggestion(
  text: string,
  index: number,
  { fields, previous = {} }: Suggestion,
): TextEdit[] | null {
  const before = addToStep(text, index - 1, previous);
  const own = addToStep(text, index, fields);
  return before && own && [...before, ...own];
}
