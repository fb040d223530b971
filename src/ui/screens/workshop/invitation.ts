// The link with which a room opens an assignment from a hosted Loom. A plan's unedited assignment is built in, so a short
// address can name it. Any other assignment has to travel inside its link.

import { assignmentBody, assignmentFragment } from '../../../grading/assignment-link.ts';
import { revisionNumber, studentsCopy, type Assignment } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { plannedRevisions } from '../../../lessons/schedule.ts';
import { refuseAddress } from '../../actions/cluster-screen.ts';
import { print } from '../../navigation/address.ts';
import { redirect } from '../../navigation/navigate.ts';

export interface Invitation {
  readonly link: string;
  readonly isTypeable: boolean;
  readonly isScannable: boolean;
}

/** This many bytes fill a code of 97 modules a side, which leaves each module 4 pixels on a wall that is 720 high. */
const SCANNABLE_MAX = 858;

/** The revision is part of the name, so that the address opens the same tasks after Loom is updated. */
const shortName = (assignment: Assignment): string =>
  `${assignment.id}.${revisionNumber(assignment)}`;

function plannedAssignment(name: string): Assignment | undefined {
  const [, id = '', revision] = /^([\w-]+)(?:\.(\d+))?$/.exec(name.trim().toLowerCase()) ?? [];
  const revisions = plannedRevisions(id);
  return revision === undefined ? revisions.at(-1) : revisions[Number(revision) - 1];
}

/** `base` is the page's address. If the page is a class file, `opening` is the link that it opens by itself. */
export function invitationTo(assignment: Assignment, base: string, opening?: string): Invitation {
  const fragment = assignmentFragment(assignment);
  const plan = shortName(assignment);
  // The title does not affect grades, and a short address opens the plan's own in each student's language.
  const planned = plannedAssignment(plan);
  const isPlanned =
    planned !== undefined &&
    assignmentFragment({ ...planned, title: assignment.title }) === fragment;
  const rest = fragment === opening ? '' : isPlanned ? print({ screen: 'join', plan }) : fragment;
  const link = base + rest;
  return { link, isTypeable: rest !== fragment, isScannable: link.length <= SCANNABLE_MAX };
}

/** Replaces a short address with the full one of its assignment. */
export function joinPlan(name: string): void {
  const assignment = plannedAssignment(name);
  if (assignment === undefined)
    return refuseAddress(
      t('this assignment'),
      t('No plan is named “{name}”. Compare the address with the one on the slide.', {
        name: name.slice(0, 40),
      }),
    );
  redirect({ screen: 'assignment', body: assignmentBody(studentsCopy(assignment)) });
}
