// Stores what a teacher tells the gradebook about the class: the roster, the grade columns and the manual matches. Each is
// a field of its own, so a change in one tab never undoes another tab's.

import { isRecord } from '../../../base/plain.ts';
import type { Assignment } from '../../../grading/assignment.ts';
import type { StoredDecisions } from '../../../grading/stored-decisions.ts';
import type { RosterLayout } from '../../../grading/roster.ts';
import { t } from '../../../language/translate.ts';
import { showNotice } from '../../platform/notices.ts';
import { storedRecords } from '../../platform/stored-records.ts';
import { parseJson, storageFullWords } from '../../platform/web-storage.ts';

export interface SavedClass {
  /** The roster as pasted, or null if none was entered. An empty roster means that everyone who submits is in the class. */
  readonly roster: string | null;
  readonly layout: RosterLayout;
  /** The heading of the column that the teacher chose for the grades, by assignment id. */
  readonly gradeHeadings: ReadonlyMap<string, string>;
  /** The teacher's manual matches of submissions to students. */
  readonly decisions: StoredDecisions;
}

/** The fields are `assignment`, `roster`, `heading:ASSIGNMENT` and `decision:SUBMISSION`. */
type Fields = Readonly<Record<string, unknown>>;

const NAME = '';

export const storedClass = storedRecords<Fields>('gradebook', {
  read(text) {
    const data = parseJson(text);
    return isRecord(data)
      ? { ok: true, value: data }
      : { ok: false, name: t('Gradebook'), reason: t('It is not a JSON object.') };
  },
});

function mapOf(fields: Fields, prefix: string): Map<string, string> {
  const pairs = Object.entries(fields).flatMap(([field, value]) =>
    field.startsWith(prefix) && typeof value === 'string'
      ? [[field.slice(prefix.length), value] as const]
      : [],
  );
  return new Map(pairs);
}

export function savedClass(): SavedClass {
  const fields = storedClass.get(NAME) ?? {};
  const { text, nameColumns, hasHeader } = isRecord(fields['roster']) ? fields['roster'] : {};
  return {
    roster: typeof text === 'string' ? text : null,
    layout: {
      nameColumns: Array.isArray(nameColumns) ? nameColumns.map(Number) : undefined,
      hasHeader: typeof hasHeader === 'boolean' ? hasHeader : undefined,
    },
    gradeHeadings: mapOf(fields, 'heading:'),
    decisions: mapOf(fields, 'decision:'),
  };
}

/** The assignment that a new tab's gradebook opens with. */
export const lastAssignmentId = (): string => String(storedClass.get(NAME)?.['assignment']);

export const saveChoice = (assignment: string): void => storedClass.change(NAME, { assignment });

function save(fields: Fields): void {
  storedClass.change(NAME, fields);
  if (!storedClass.isStored(NAME))
    showNotice({
      topic: 'lesson',
      text: t('The roster is not stored. {reason}', { reason: storageFullWords() }),
    });
}

export const setRoster = (text: string, layout: RosterLayout): void =>
  save({ roster: { text, ...layout } });

export const setGradeHeading = ({ id }: Assignment, heading: string): void =>
  save({ [`heading:${id}`]: heading });

/** Assigns an unmatched submission to a student. Pass null to undo the decision. */
export const decide = (key: string, student: string | null): void =>
  save({ [`decision:${key}`]: student });
