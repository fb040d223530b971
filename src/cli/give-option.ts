// Parses `loom grade --give FILE=STUDENT`, which assigns a submission to a student, as the page's gradebook can.

import { handInKey } from '../grading/attribution.ts';
import { locationWords } from '../grading/files/location.ts';
import type { Gradebook } from '../grading/gradebook.ts';
import { completePartialName, type StoredDecisions } from '../grading/stored-decisions.ts';
import { usageError } from './exit-error.ts';

export const GIVE_ADVICE =
  "To say whose a hand-in is, add --give 'FILE=STUDENT', with the student’s email address, ID or name in the table.";

/** Resolves each `FILE=STUDENT` option against the gradebook, before any submission has been reassigned. */
export function parseGiveOptions(
  given: readonly string[],
  { outcomes, roster }: Gradebook,
): StoredDecisions {
  const decisions = new Map<string, string>();
  for (const text of given) {
    const [, file = '', student = ''] = /^(.*\S)\s*=\s*(\S.*)$/.exec(text) ?? [];
    if (file === '') throw usageError(`--give ${text} is incomplete. ${GIVE_ADVICE}`);
    const matches = outcomes.filter(
      ({ entry }) => locationWords(entry).normalize() === file.normalize(),
    );
    if (matches.length === 0)
      throw usageError(
        `--give: There is no hand-in ${file}. Write it as the column \`file\` does.`,
      );
    if ((roster.named(student) ?? completePartialName(student, roster)) === null)
      throw usageError(
        `--give: There is no student ${student}. Use an email address or ID from the roster, or a name from the table.`,
      );
    for (const { entry } of matches) decisions.set(handInKey(entry), student);
  }
  return decisions;
}
