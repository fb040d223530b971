// Reads and writes an assignment as the YAML file that a teacher edits.

import { stringify } from 'yaml';
import { SCENE_BYTES_MAX, sizeProblem } from '../lab/recording/limits.ts';
import { t } from '../language/translate.ts';
import { refuse } from '../lab/recording/recording-format.ts';
import { withoutDefaults } from '../scenes/scene-layout.ts';
import { readYaml } from '../scenes/yaml-text.ts';
import {
  assignmentData,
  readAssignment,
  type Assignment,
  type AssignmentRead,
  type Library,
  type OpenFile,
} from './assignment.ts';

/** Errors include a line and a column. Invalid input never throws. */
export function readAssignmentText(
  text: string,
  library: Library,
  open?: OpenFile,
): AssignmentRead {
  const tooLarge = sizeProblem(text.length, SCENE_BYTES_MAX);
  if (tooLarge !== null) return refuse(tooLarge);
  const read = readYaml<{ readonly assignment: Assignment }>(text, t('An assignment'), (data) =>
    readAssignment(data, library, open),
  );
  if (!read.ok) return read;
  // An inline scene may already have been played and graded with text cut off by a YAML `#`, so that is allowed. An
  // experiment or a puzzle never has been.
  const refusesCuts = read.assignment.tasks.some(
    (task) => (task.kind === 'experiment' || task.kind === 'puzzle') && task.isOwn,
  );
  const lines = text.split('\n');
  const cut = read.cuts?.find(
    ({ line }) => refusesCuts || /^(?:title|about)\s*:.*#\S/.test(lines[line - 1] ?? ''),
  );
  return cut === undefined
    ? { ok: true, assignment: read.assignment }
    : refuse(t('Line {line}: {reason}', { line: cut.line, reason: cut.message }));
}

export function writeAssignmentText(assignment: Assignment): string {
  const { tasks, ...head } = assignmentData(assignment);
  // An empty list is equivalent to a missing one only in a scene.
  const short = tasks.map((task) =>
    'lesson' in task || 'challenge' in task ? withoutDefaults(task) : task,
  );
  return stringify(
    { ...(withoutDefaults(head) as object), tasks: short },
    { lineWidth: 100, aliasDuplicateObjects: false },
  );
}
