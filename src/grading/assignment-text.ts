// Writes an assignment as the YAML file that a teacher edits.

import { stringify } from 'yaml';
import { withoutDefaults } from '../scenes/scene-layout.ts';
import { assignmentData, type Assignment } from './assignment.ts';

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
