// Matches each hand-in to a student, or leaves the decision to the teacher. A shared name does not prove that two
// hand-ins are from one person, so they share a decision only if they come from the same account.

import { inEnglish } from '../language/translate.ts';
import type { GradeEntry } from './entry.ts';
import { locationWords } from './files/location.ts';
import { nameKey } from './names.ts';
import { accountOf, nameOfLocation, only, type Roster } from './roster.ts';

/**
 * The teacher's decisions. Each value is a student for `Roster.named`. The browser stores these, so the key format must
 * not change.
 */
export type Decisions = ReadonlyMap<string, string>;

/** A group of hand-ins that need a single decision from the teacher. */
export interface UnknownSender {
  readonly key: string;
  readonly name: string;
  readonly suggestion: string | null;
  /** The students who match the name. Empty unless there are several. */
  readonly namesakes: readonly string[];
  /** Whether the submission has no work and no sender, in which case `name` is just a file name. */
  readonly isStray: boolean;
}

/** A decision under this key applies to one hand-in only, not to later files or pastes with the same name. */
export const handInKey = (entry: GradeEntry): string =>
  `${inEnglish(() => locationWords(entry))} (${entry.fingerprint || entry.by})`;

const givenName = ({ owner, by }: GradeEntry): string => owner?.name || by || owner?.email || '';

/** A decision under this key also applies to the sender's later hand-ins. */
function senderKey(entry: GradeEntry, account = accountOf(entry.owner)): string {
  const name = givenName(entry);
  return name === '' ? inEnglish(() => locationWords(entry)) : `${nameKey(name)} ${account}`;
}

export class Attribution {
  /** The key of the decision that `of` applied to each entry. */
  readonly decidedBy = new Map<GradeEntry, string>();
  readonly #roster: Roster;
  readonly #decisions: Decisions;
  readonly #claimed = new Map<GradeEntry, string | null>();
  /** The accounts, or hand-ins without an account, that appear to belong to the same student. */
  readonly #rivals = new Map<string, Set<string>>();
  readonly #sentBy = new Map<string, number>();

  constructor(entries: readonly GradeEntry[], roster: Roster, decisions: Decisions) {
    this.#roster = roster;
    this.#decisions = decisions;
    for (const entry of entries) {
      const sender = senderKey(entry);
      // Prefer the email address, because a form's ID may be just a response number.
      const source =
        entry.owner?.email.toLowerCase() || accountOf(entry.owner) || entry.fingerprint;
      this.#claimed.set(entry, roster.whose(entry));
      this.#sentBy.set(sender, (this.#sentBy.get(sender) ?? 0) + 1);
      if (source !== '') this.#rivalsOf(entry).add(source);
    }
  }

  /** The name of the student's row, or what the teacher has to decide. */
  of(entry: GradeEntry): string | UnknownSender {
    const claimed = this.#claimed.get(entry) ?? null;
    const student =
      this.#follow(entry, handInKey(entry)) ?? (this.#isContested(entry) ? null : claimed);
    if (student !== null) return student;
    const { names } = this.#roster;
    const name = givenName(entry) || entry.owner?.id || nameOfLocation(entry);
    const fitting = names.fitting(name);
    const isShared = claimed !== null || fitting.length > 1;
    const sender = senderKey(entry);
    const hasAccount = accountOf(entry.owner) !== '';
    if (isShared) {
      const key = hasAccount ? sender : handInKey(entry);
      return (
        this.#follow(entry, key) ?? {
          key,
          name,
          suggestion: null,
          namesakes: fitting,
          isStray: false,
        }
      );
    }
    // Earlier releases stored decisions without the sender's email address.
    const decided =
      this.#follow(entry, sender) ?? this.#follow(entry, senderKey(entry, entry.owner?.id));
    if (decided !== null) return decided;
    const key = hasAccount || this.#sentBy.get(sender) === 1 ? sender : handInKey(entry);
    const suggestion = names.suggest(name) ?? only(names.closest(entry.by));
    const isStray = entry.problem !== null && givenName(entry) === '' && !hasAccount;
    return { key, name, suggestion, namesakes: [], isStray };
  }

  /** Whether the hand-in was attributed by its name alone. */
  restsOnName(entry: GradeEntry): boolean {
    return accountOf(entry.owner) === '' && this.decidedBy.get(entry) !== handInKey(entry);
  }

  #follow(entry: GradeEntry, key: string): string | null {
    const student = this.#roster.named(this.#decisions.get(key) ?? '');
    if (student !== null) this.decidedBy.set(entry, key);
    return student;
  }

  /**
   * Two accounts with the same name may be two people, one of whom is not on the roster. Likewise, one of two hand-ins
   * signed `Li Wei` may be from their classmate Wei Li.
   */
  #isContested(entry: GradeEntry): boolean {
    const { owner } = entry;
    if (this.#rivalsOf(entry).size < 2) return false;
    return owner !== null && accountOf(owner) !== ''
      ? this.#roster.withAccount(owner) === null
      : this.#roster.names.find(givenName(entry)).length > 1;
  }

  /** A student has a different account for each kind of source, so only accounts of the same kind can conflict. */
  #rivalsOf(entry: GradeEntry): Set<string> {
    const kind = accountOf(entry.owner) === '' ? 'name' : entry.owner?.saidBy;
    const key = `${kind} ${this.#claimed.get(entry)}`;
    const rivals = this.#rivals.get(key) ?? new Set<string>();
    this.#rivals.set(key, rivals);
    return rivals;
  }
}
