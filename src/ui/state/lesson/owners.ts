// Says whose work is stored under a name. Work in an assignment belongs to one student and that assignment. The course
// asks for no name, so its work belongs to the browser.

import { digestOf } from '../../../base/hash.ts';

/** The owner of all work outside assignments. */
export const BROWSER = '';

/** `student` is a `nameKey`, or identifies a learner of a learning platform. All revisions share an owner. */
export const ownerOf = (assignmentId: string, student: string): string =>
  digestOf([assignmentId, student]);

/** The name under which an owner's work on an exercise, lesson, challenge or puzzle is stored. */
export const ownedName = (owner: string, name: string): string =>
  owner === BROWSER ? name : `${name}@${owner}`;

export const withoutOwner = (name: string): string => name.replace(/@[^@]*$/, '');
