// Matches each submission to a student, or leaves the decision to the teacher. Two people may share a name, so one
// decision covers several submissions only if they come from the same account.

import { inEnglish } from '../language/translate.ts';
import type { GradeEntry } from './entry.ts';
import { locationWords } from './files/location.ts';
import { nameKey } from './names.ts';
import { accountOf, nameOfLocation, only, type Roster } from './roster.ts';

/** A teacher's manual match of a submission or a sender to a student. */
export interface TeacherDecision {
  /** The student's key in the roster. */
  readonly student: string;
  /** The key under which the decision is stored. Undoing the decision removes that one. */
  readonly storedKey: string;
}

/** Decisions by `handInKey` or `senderKey`. */
type Decisions = ReadonlyMap<string, TeacherDecision>;

/** A group of submissions whose student the teacher has to identify. */
export interface UnknownSender {
  readonly key: string;
  readonly name: string;
  readonly suggestion: string | null;
  /** The students who match the name. Empty unless there are several. */
  readonly namesakes: readonly string[];
  /** Whether the submission has no work and no sender, in which case `name` is just a file name. */
  readonly isStray: boolean;
}

/** The key for a teacher's decision about this one submission, which does not carry over to later ones with the same name. */
export const handInKey = (entry: GradeEntry): string =>
  `${inEnglish(() => locationWords(entry))} (${entry.fingerprint || entry.by})`;

const givenName = ({ owner, by }: GradeEntry): string => owner?.name || by || owner?.email || '';

export const senderName = (entry: GradeEntry): string =>
  givenName(entry) || entry.owner?.id || nameOfLocation(entry);

/** The key for a teacher's decision about a sender, which also applies to their later submissions. */
export function senderKey(entry: GradeEntry, account = accountOf(entry.owner)): string {
  const name = givenName(entry);
  return name === '' ? inEnglish(() => locationWords(entry)) : `${nameKey(name)} ${account}`;
}

export class Attribution {
  /** For each entry that was matched by a teacher's decision, the stored key of that decision. */
  readonly decidedBy = new Map<GradeEntry, string>();
  readonly #roster: Roster;
  readonly #decisions: Decisions;
  /** For each entry, the student on the roster that it appears to be from, if any. */
  readonly #apparentStudent = new Map<GradeEntry, string | null>();
  /** For each student, the distinct senders that claim to be that student: accounts, or submissions without an account. */
  readonly #rivals = new Map<string, Set<string>>();
  /** The number of entries from each sender, by `senderKey`. */
  readonly #sentBy = new Map<string, number>();

  constructor(entries: readonly GradeEntry[], roster: Roster, decisions: Decisions) {
    this.#roster = roster;
    this.#decisions = decisions;
    for (const entry of entries) {
      const keyOfSender = senderKey(entry);
      // Prefer the email address, because a form's ID may be just a response number.
      const identity =
        entry.owner?.email.toLowerCase() || accountOf(entry.owner) || entry.fingerprint;
      this.#apparentStudent.set(entry, roster.senderOf(entry));
      this.#sentBy.set(keyOfSender, (this.#sentBy.get(keyOfSender) ?? 0) + 1);
      if (identity !== '') this.#rivalsOf(entry).add(identity);
    }
  }

  /** Returns the name of the student that an entry belongs to, or the details that the teacher needs to decide. */
  of(entry: GradeEntry): string | UnknownSender {
    const apparent = this.#apparentStudent.get(entry) ?? null;
    const student =
      this.#applyDecision(entry, handInKey(entry)) ?? (this.#isContested(entry) ? null : apparent);
    if (student !== null) return student;
    const { names } = this.#roster;
    const name = senderName(entry);
    const matches = names.fitting(name);
    const isAmbiguous = apparent !== null || matches.length > 1;
    const keyOfSender = senderKey(entry);
    const hasAccount = accountOf(entry.owner) !== '';
    if (isAmbiguous) {
      const key = hasAccount ? keyOfSender : handInKey(entry);
      const unknown = { key, name, suggestion: null, namesakes: matches, isStray: false };
      return this.#applyDecision(entry, key) ?? unknown;
    }
    const decided = this.#applyDecision(entry, keyOfSender);
    if (decided !== null) return decided;
    // Without an account, several entries under one name may be from different people, so each needs its own decision.
    const key = hasAccount || this.#sentBy.get(keyOfSender) === 1 ? keyOfSender : handInKey(entry);
    const suggestion = names.suggest(name) ?? only(names.closest(entry.by));
    return { key, name, suggestion, namesakes: [], isStray: isStrayFile(entry) };
  }

  /** Whether the submission was matched to a student by name alone. */
  isMatchedByNameOnly(entry: GradeEntry): boolean {
    return accountOf(entry.owner) === '' && this.decidedBy.get(entry) !== handInKey(entry);
  }

  #applyDecision(entry: GradeEntry, key: string): string | null {
    const decision = this.#decisions.get(key);
    if (decision !== undefined) this.decidedBy.set(entry, decision.storedKey);
    return decision?.student ?? null;
  }

  /**
   * Checks whether competing submissions make this match uncertain. Two accounts with the same name may be two people,
   * and one of two submissions signed `Li Wei` may be from a classmate called Wei Li.
   */
  #isContested(entry: GradeEntry): boolean {
    const { owner } = entry;
    if (this.#rivalsOf(entry).size < 2) return false;
    return owner !== null && accountOf(owner) !== ''
      ? this.#roster.withAccount(owner) === null
      : this.#roster.names.find(givenName(entry)).length > 1;
  }

  /**
   * Returns the senders that claim to be this entry's student. Only senders of the same kind conflict, since a student
   * may use both a platform and email, for example.
   */
  #rivalsOf(entry: GradeEntry): Set<string> {
    const kind = accountOf(entry.owner) === '' ? 'name' : entry.owner?.saidBy;
    const key = `${kind} ${this.#apparentStudent.get(entry)}`;
    const rivals = this.#rivals.get(key) ?? new Set<string>();
    this.#rivals.set(key, rivals);
    return rivals;
  }
}

/** Whether the entry holds no readable work and names nobody. */
export const isStrayFile = (entry: GradeEntry): boolean =>
  entry.problem !== null && givenName(entry) === '' && accountOf(entry.owner) === '';
