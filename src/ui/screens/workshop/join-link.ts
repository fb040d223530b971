// Builds the link that a class uses to open an assignment on a hosted Loom. A plan's unedited assignment is built in, so
// it gets a short URL. Any other assignment is encoded in the link.

import { assignmentBody, assignmentFragment } from '../../../grading/assignment-link.ts';
import { revisionNumber, studentsCopy, type Assignment } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { plannedRevisions } from '../../../lessons/schedule.ts';
import { refuseAddress } from '../../actions/cluster-screen.ts';
import { print } from '../../navigation/address.ts';
import { redirect } from '../../navigation/navigate.ts';

export interface JoinLink {
  readonly link: string;
  readonly isTypeable: boolean;
  readonly isScannable: boolean;
}

/** The capacity in bytes of a 97×97-module QR code, which gets 4 pixels per module on a slide 720 pixels high. */
const SCANNABLE_MAX = 858;

/** The revision is part of the name, so that the address opens the same tasks after Loom is updated. */
const shortName = (assignment: Assignment): string =>
  `${assignment.id}.${revisionNumber(assignment)}`;

function plannedAssignment(name: string): Assignment | undefined {
  const [, id = '', revision] = /^([\w-]+)(?:\.(\d+))?$/.exec(name.trim().toLowerCase()) ?? [];
  const revisions = plannedRevisions(id);
  return revision === undefined ? revisions.at(-1) : revisions[Number(revision) - 1];
}

/** `base` is the page's URL. In a class file (Loom saved as one file), `opening` is the link that it opens on startup. */
export function joinLinkOf(assignment: Assignment, base: string, opening?: string): JoinLink {
  const fragment = assignmentFragment(assignment);
  const plan = shortName(assignment);
  // Ignore the title when checking whether the plan was edited. It does not affect grades, and a short URL shows the
  // original title in each student's language.
  const planned = plannedAssignment(plan);
  const isPlanned =
    planned !== undefined &&
    assignmentFragment({ ...planned, title: assignment.title }) === fragment;
  const address = isPlanned ? print({ screen: 'join', plan }) : fragment;
  const suffix = fragment === opening ? '' : address;
  const link = base + suffix;
  return { link, isTypeable: suffix !== fragment, isScannable: link.length <= SCANNABLE_MAX };
}

/** Redirects a short URL to its assignment's full URL. */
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
