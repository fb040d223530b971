// Encodes an assignment as the link that a teacher shares with the class.
//
//   #a=1.<the students' copy as JSON, deflated, base64url>.<checksum>

import { t } from '../language/translate.ts';
import { readBody, writeBody } from '../lab/recording/link-body.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { SCENE_LINK_LENGTH_MAX } from '../scenes/scene-link.ts';
import {
  assignmentData,
  readAssignment,
  studentsCopy,
  type Assignment,
  type AssignmentRead,
  type Library,
} from './assignment.ts';

export const ASSIGNMENT_MARK = '#a=';

export const assignmentBody = (assignment: Assignment): string =>
  writeBody(JSON.stringify(assignmentData(assignment)));

/** Returns the URL fragment for students, without checking its length. */
export const assignmentFragment = (assignment: Assignment): string =>
  `${ASSIGNMENT_MARK}${assignmentBody(studentsCopy(assignment))}`;

export function writeAssignmentLink(assignment: Assignment): Read<{ readonly fragment: string }> {
  const fragment = assignmentFragment(assignment);
  return fragment.length <= SCENE_LINK_LENGTH_MAX
    ? { ok: true, fragment }
    : refuse(
        t(
          'This link would have {length} characters, and many programs cut off links longer than {most}. Give your class a file instead, or divide the assignment in two.',
          { length: fragment.length, most: SCENE_LINK_LENGTH_MAX },
        ),
      );
}

/** Parses the text after `#a=`, ignoring trailing punctuation from the surrounding sentence. */
export function readAssignmentBody(body: string, library: Library): AssignmentRead {
  const match = /^\d+\.[\w-]+\.[0-9a-f]{8}/.exec(body.replaceAll(/\s|%20|%0[AD]/gi, ''));
  const read = readBody(match?.[0] ?? body, 'assignment');
  return read.ok ? readAssignment(read.content, library) : read;
}
