// Turns a teacher's stored decisions into today's shape. An old decision makes sense only beside its hand-ins and the
// roster, and more hand-ins may be loaded at any time. So it stays stored as it is, and is migrated for each gradebook.

import { senderKey, senderName, type TeacherDecision } from './attribution.ts';
import type { GradeEntry } from './entry.ts';
import { only, type Roster } from './roster.ts';

/** The student that the teacher chose, by the key of a hand-in or a sender. They are stored, so the keys must not change. */
export type StoredDecisions = ReadonlyMap<string, string>;

/** Returns the decisions by today's keys. One whose student is not on the roster is left out. */
export function migrateDecisions(
  stored: StoredDecisions,
  entries: readonly GradeEntry[],
  roster: Roster,
): Map<string, TeacherDecision> {
  const decisions = new Map<string, TeacherDecision>();
  for (const [storedKey, name] of stored) {
    const student = roster.named(name) ?? completePartialName(name, roster);
    if (student !== null) decisions.set(storedKey, { student, storedKey });
  }
  for (const entry of entries) addEmailToKey(decisions, entry, roster);
  return decisions;
}

/** Earlier releases named a student by a part of the name, such as the cell of one column. `--give` takes one too. */
export function completePartialName(name: string, { names, students }: Roster): string | null {
  const goesBy = (student: string): boolean => {
    const { aliases = [], columns = [] } = students.get(student) ?? {};
    return aliases.includes(name) || columns.some(([, cell]) => cell === name);
  };
  return only(names.fitting(name.replace(/ \(.*\)$/, '')).filter(goesBy));
}

/**
 * Earlier releases left the email address out of a sender's key. Such a key cannot tell namesakes apart, so it does not
 * apply to a name that may be one of several students'.
 */
function addEmailToKey(
  decisions: Map<string, TeacherDecision>,
  entry: GradeEntry,
  roster: Roster,
): void {
  const old = decisions.get(senderKey(entry, entry.owner?.id));
  const key = senderKey(entry);
  if (old === undefined || decisions.has(key)) return;
  if (roster.senderOf(entry) === null && roster.names.fitting(senderName(entry)).length < 2)
    decisions.set(key, old);
}
