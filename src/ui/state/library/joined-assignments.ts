// Stores the assignments opened in this browser, each with the most recently entered student name.

import { t } from '../../../language/translate.ts';
import { parseJson } from '../../platform/web-storage.ts';
import { storedCollection } from '../../platform/stored-collection.ts';
import { isText, type LocalizedText } from '../../../language/authored.ts';
import { isRecord } from '../../../base/plain.ts';

export interface AssignedExercise {
  /** The exercise's name, without an owner. */
  readonly name: string;
  readonly rule: string;
  /** The key of the assignment task that contains this exercise. */
  readonly task: string;
}

const isAssignedExercise = (data: unknown): data is AssignedExercise =>
  isRecord(data) && ['name', 'rule', 'task'].every((field) => typeof data[field] === 'string');

interface JoinedAssignment {
  readonly title: LocalizedText;
  /** The encoded assignment, as it appears in its link. */
  readonly body: string;
  /** The student's name. */
  readonly by: string;
  /** The assignment's rule exercises. They are stored separately, because decoding the body needs every built-in lesson. */
  readonly exercises: readonly AssignedExercise[];
}

/** Each entry is named `storageNameOf(assignment)`. */
export const assignments = storedCollection<JoinedAssignment>('homework', (text, name) => {
  const data = parseJson(text);
  const { title, body, by, exercises: listed } = isRecord(data) ? data : {};
  const exercises = Array.isArray(listed) ? listed.filter(isAssignedExercise) : [];
  return isText(title) && typeof body === 'string'
    ? { ok: true, value: { title, body, by: typeof by === 'string' ? by : '', exercises } }
    : { ok: false, name: t('Assignment {name}', { name }), reason: t('It has an unknown form.') };
});
