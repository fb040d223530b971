// Encodes an assignment as the link that a teacher shares with the class.

import { t } from '../language/translate.ts';
import { writeBody } from '../lab/recording/link-body.ts';
import type { Read } from '../lab/recording/recording-format.ts';
import { readFileLink, unlessTooLong } from '../scenes/format-link.ts';
import {
  assignmentData,
  assignmentFormat,
  ASSIGNMENT_MARK,
  studentsCopy,
  type Assignment,
  type AssignmentRead,
  type Library,
} from './assignment.ts';

export const assignmentBody = (assignment: Assignment): string =>
  writeBody(JSON.stringify(assignmentData(assignment)));

/** Returns the URL fragment for students, without checking its length. */
export const assignmentFragment = (assignment: Assignment): string =>
  `${ASSIGNMENT_MARK}${assignmentBody(studentsCopy(assignment))}`;

export const writeAssignmentLink = (assignment: Assignment): Read<{ readonly fragment: string }> =>
  unlessTooLong(
    assignmentFragment(assignment),
    t('Give your class a file instead, or divide the assignment in two.'),
  );

/** Parses the text after `#a=`, ignoring trailing punctuation from the surrounding sentence. */
export function readAssignmentBody(body: string, library: Library): AssignmentRead {
  const match = /^\d+\.[\w-]+\.[0-9a-f]{8}/.exec(body.replaceAll(/\s|%20|%0[AD]/gi, ''));
  return readFileLink(assignmentFormat(library), ASSIGNMENT_MARK + (match?.[0] ?? body));
}
