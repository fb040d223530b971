// Gives each hand-in to a student, or leaves it for the teacher to decide. Equal names do not show that two hand-ins are
// one person's, so hand-ins wait together only if they come from one account.

import { inEnglish } from '../language/translate.ts';
import type { Entry } from './entry.ts';
import { locationWords } from './files/place.ts';
import { nameKey } from './names.ts';
import { accountOf, nameOfLocation, only, type Roster } from './roster.ts';

/** Each value is a student, as `Roster.named` takes one. The browser stores decisions, so their keys keep their form. */
export type Decisions = ReadonlyMap<string, string>;

/** Hand-ins that wait for one decision. */
export interface Unknown {
  readonly key: string;
  readonly name: string;
  readonly suggestion: string | null;
  /** These students could go by the name. It is empty unless several people do. */
  readonly namesakes: readonly string[];
  /** It has no work and names nobody, so `name` is only that of a file. */
  readonly isStray: boolean;
}

/** A decision under this key holds for one hand-in, and not for the next file or paste of the same name. */
export const handInKey = (entry: Entry): string =>
  `${inEnglish(() => locationWords(entry))} (${entry.fingerprint || entry.by})`;

const givenName = ({ owner, by }: Entry): string => owner?.name || by || owner?.email || '';

/** A decision under this key also holds for the sender's later hand-ins. */
function senderKey(entry: Entry, account = accountOf(entry.owner)): string {
  const name = givenName(entry);
  return name === '' ? inEnglish(() => locationWords(entry)) : `${nameKey(name)} ${account}`;
}

export class Attribution {
  /** `of` notes here the key of each decision that it follows. */
  readonly decidedBy = new Map<Entry, string>();
  readonly #roster: Roster;
  readonly #decisions: Decisions;
  readonly #claimed = new Map<Entry, string | null>();
  /** These accounts, or hand-ins without one, seem to be from the same student. */
  readonly #rivals = new Map<string, Set<string>>();
  readonly #sentBy = new Map<string, number>();

  constructor(entries: readonly Entry[], roster: Roster, decisions: Decisions) {
    this.#roster = roster;
    this.#decisions = decisions;
    for (const entry of entries) {
      const sender = senderKey(entry);
      // The address comes first, because a form's ID may only number its responses.
      const source =
        entry.owner?.email.toLowerCase() || accountOf(entry.owner) || entry.fingerprint;
      this.#claimed.set(entry, roster.whose(entry));
      this.#sentBy.set(sender, (this.#sentBy.get(sender) ?? 0) + 1);
      if (source !== '') this.#rivalsOf(entry).add(source);
    }
  }

  /** The name of the student's row, or what the teacher has to decide. */
  of(entry: Entry): string | Unknown {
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
    // Earlier releases stored their decisions without a sender's mail address.
    const decided =
      this.#follow(entry, sender) ?? this.#follow(entry, senderKey(entry, entry.owner?.id));
    if (decided !== null) return decided;
    const key = hasAccount || this.#sentBy.get(sender) === 1 ? sender : handInKey(entry);
    const suggestion = names.suggest(name) ?? only(names.closest(entry.by));
    const isStray = entry.problem !== null && givenName(entry) === '' && !hasAccount;
    return { key, name, suggestion, namesakes: [], isStray };
  }

  /** Whether nothing but its name says whose it is. */
  restsOnName(entry: Entry): boolean {
    return accountOf(entry.owner) === '' && this.decidedBy.get(entry) !== handInKey(entry);
  }

  #follow(entry: Entry, key: string): string | null {
    const student = this.#roster.named(this.#decisions.get(key) ?? '');
    if (student !== null) this.decidedBy.set(entry, key);
    return student;
  }

  /**
   * Two accounts with one student's name may be two people, of whom the roster lacks one. And of two hand-ins that are
   * signed `Li Wei`, one may be from the classmate Wei Li.
   */
  #isContested(entry: Entry): boolean {
    const { owner } = entry;
    if (this.#rivalsOf(entry).size < 2) return false;
    return owner !== null && accountOf(owner) !== ''
      ? this.#roster.withAccount(owner) === null
      : this.#roster.names.find(givenName(entry)).length > 1;
  }

  /** A student has another account on each kind of source, so only those of one kind are rivals. */
  #rivalsOf(entry: Entry): Set<string> {
    const kind = accountOf(entry.owner) === '' ? 'name' : entry.owner?.saidBy;
    const key = `${kind} ${this.#claimed.get(entry)}`;
    const rivals = this.#rivals.get(key) ?? new Set<string>();
    this.#rivals.set(key, rivals);
    return rivals;
  }
}
