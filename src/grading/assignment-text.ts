// Reads and writes an assignment as the YAML file that a teacher edits.

import { stringify } from 'yaml';
import { SCENE_BYTES_MAX, sizeProblem } from '../lab/recording/limits.ts';
import { t } from '../language/translate.ts';
import { refuse } from '../lab/recording/recording-format.ts';
import { withoutDefaults } from '../scenes/scene-layout.ts';
import { readYaml } from '../scenes/yaml-text.ts';
import { explainedByKind } from '../lab/files/wrong-kind.ts';
import {
  assignmentData,
  readAssignment,
  type Assignment,
  type AssignmentRead,
  type Library,
  type OpenFile,
} from './assignment.ts';

/** Parses an assignment. Invalid input gives an error result with a line and column, never an exception. */
export const readAssignmentText = (
  text: string,
  library: Library,
  open?: OpenFile,
): AssignmentRead => explainedByKind(text, ['assignment'], parseAssignment(text, library, open));

function parseAssignment(text: string, library: Library, open?: OpenFile): AssignmentRead {
  const tooLarge = sizeProblem(text.length, SCENE_BYTES_MAX);
  if (tooLarge !== null) return refuse(tooLarge);
  const read = readYaml<{ readonly assignment: Assignment }>(text, t('An assignment'), (data) =>
    readAssignment(data, library, open),
  );
  if (!read.ok) return read;
  // Tolerate text truncated by an unquoted YAML `#` in inline lessons and challenges, which may already have been graded
  // that way. Reject it in the title and description, and anywhere in a file with a custom experiment or puzzle.
  const isStrict = read.assignment.tasks.some(
    (task) => (task.kind === 'experiment' || task.kind === 'puzzle') && task.isOwn,
  );
  const lines = text.split('\n');
  const truncation = read.cuts?.find(
    ({ line }) => isStrict || /^(?:title|about)\s*:.*#\S/.test(lines[line - 1] ?? ''),
  );
  return truncation === undefined
    ? { ok: true, assignment: read.assignment }
    : refuse(t('Line {line}: {reason}', { line: truncation.line, reason: truncation.message }));
}

export function writeAssignmentText(assignment: Assignment): string {
  const { tasks, ...head } = assignmentData(assignment);
  // Strip default values only from lessons and challenges, because elsewhere an empty list differs from a missing one.
  const short = tasks.map((task) =>
    'lesson' in task || 'challenge' in task ? withoutDefaults(task) : task,
  );
  return stringify(
    { ...(withoutDefaults(head) as object), tasks: short },
    { lineWidth: 100, aliasDuplicateObjects: false },
  );
}
