// Builds the gradebook from the submissions graded so far, for the gradebook screen and the class review slides.

import { useMemo } from 'react';
import type { Assignment } from '../../../grading/assignment.ts';
import { gradebookOf, type Gradebook } from '../../../grading/gradebook.ts';
import { readRoster, type Student } from '../../../grading/roster.ts';
import { useEntries, useGradebook } from './gradebook-store.ts';

export function useRoster(): readonly Student[] {
  const roster = useGradebook((state) => state.roster);
  const layout = useGradebook((state) => state.layout);
  return useMemo(() => readRoster(roster ?? '', layout), [roster, layout]);
}

/** Pass null as `people` when grading individual challenges, which use neither the roster nor the teacher's manual matches. */
export function useBook(assignment: Assignment, people: readonly Student[] | null): Gradebook {
  const entries = useEntries(assignment);
  const decisions = useGradebook((state) => state.decisions);
  return useMemo(
    () =>
      people === null
        ? gradebookOf(assignment, entries, [])
        : gradebookOf(assignment, entries, people, decisions),
    [assignment, entries, people, decisions],
  );
}
