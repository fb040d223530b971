// Extracts the assignment from the single HTML file that was given to a class. That file holds the students' copy, so it
// can be used for grading only if no solutions were removed.

import { refuse } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { readAssignmentBody } from './assignment-link.ts';
import {
  ASSIGNMENT_MARK,
  assignmentTitle,
  withheldProblem,
  type AssignmentRead,
  type Library,
} from './assignment.ts';

/** Reads the assignment from the link that the HTML file opens on startup. Returns null if that link has none. */
export function readOpeningAssignment(opens: string, library: Library): AssignmentRead | null {
  const [, body] = opens.split(ASSIGNMENT_MARK);
  if (body === undefined) return null;
  const read = readAssignmentBody(body, library);
  if (!read.ok || withheldProblem(read.assignment.tasks) === null) return read;
  return refuse(
    t(
      'This is the students’ copy of “{title}”, without the solutions of your own tasks. Use your own file: in the browser where you set the assignment, open Assignments and press “Save your file”.',
      { title: assignmentTitle(read.assignment) },
    ),
  );
}

export function readClassAssignment(html: string, library: Library): AssignmentRead {
  const [, opens = ''] = /<meta name="loom-opens" content="([^"]*)">/.exec(html) ?? [];
  return (
    readOpeningAssignment(opens, library) ??
    refuse(
      t(
        'This is a copy of Loom without an assignment. Use the file that you saved under Assignments.',
      ),
    )
  );
}
