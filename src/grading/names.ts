// Matches different spellings of a student's name, and derives a seed from the name. Existing hand-ins depend on
// `nameKey` and `seedFor`, so neither may ever change.

import { closestWord } from '../base/closest-word.ts';
import { digestOf } from '../base/hash.ts';
import type { Scene } from '../scenes/scene-format.ts';
import type { Assignment, ChallengeTask } from './assignment.ts';

/** Splits a name into lowercase words without accents or apostrophes. Combining marks in other scripts are preserved. */
const wordsOf = (name: string): string[] =>
  name
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[\u0300-\u036f'’‘`ʼ]/g, '')
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** Normalizes a name for comparison, so that `Zoë O’Brien` and `OBRIEN, Zoe` get the same key. */
export const nameKey = (name: string): string => wordsOf(name).toSorted().join(' ') || name.trim();

export const seedFor = (
  { id }: Pick<Assignment, 'id'>,
  task: ChallengeTask,
  name: string,
): number => Number.parseInt(digestOf([id, task.id, nameKey(name)]).slice(0, 8), 16);

/** Returns the challenge with this student's seed. */
export const seededScene = (
  assignment: Pick<Assignment, 'id'>,
  task: ChallengeTask,
  name: string,
  scene: Scene = task.scene,
): Scene => (task.seed === 'fixed' ? scene : { ...scene, seed: seedFor(assignment, task, name) });

/** Like `nameKey`, but distinguishes `Wei Li` from `Li Wei`, who may be two people. */
export const orderedKey = (name: string): string =>
  name.split(',').toReversed().flatMap(wordsOf).join(' ') || name.trim();

/**
 * Normalizes case and punctuation but keeps accents and word order, which can tell two people apart. Commas are kept too,
 * because they reverse the order.
 */
const spellingOf = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/['’‘`ʼ]/g, '')
    .match(/[\p{L}\p{M}\p{N}]+|,/gu)
    ?.join(' ') ?? name;

/**
 * Returns every rotation of a name's words, joined without spaces. Canvas writes Ann Lee as `leeann`, and there is no
 * telling which word is the family name.
 */
function squashed(name: string): string[] {
  const words = wordsOf(name);
  return words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(''));
}

function addToIndex(map: Map<string, Set<string>>, key: string, student: string): void {
  map.set(key, (map.get(key) ?? new Set<string>()).add(student));
}

/** Returns the student with the highest score, or null if there is a tie or no student. */
function soleHighest(scores: ReadonlyMap<string, number>): string | null {
  const [best, second] = [...scores].toSorted(([, a], [, b]) => b - a);
  return best === undefined || best[1] === second?.[1] ? null : best[0];
}

/** Finds students by any spelling of their names, in constant time. */
export class NameIndex {
  readonly #bySpelling = new Map<string, Set<string>>();
  readonly #byKey = new Map<string, Set<string>>();
  readonly #squashed = new Map<string, Set<string>>();
  readonly #byWord = new Map<string, Set<string>>();

  /** Indexes a name. `student` is the value that `find` will return for it. */
  add(name: string, student = name): void {
    addToIndex(this.#bySpelling, spellingOf(name), student);
    addToIndex(this.#byKey, nameKey(name), student);
    for (const form of squashed(name)) addToIndex(this.#squashed, form, student);
    for (const word of wordsOf(name)) addToIndex(this.#byWord, word, student);
  }

  /** Indexes the name joined to an ID or email address, which namesakes may add. Chinese uses no space between them. */
  addHandle(name: string, handle: string, student: string): void {
    const added = wordsOf(handle).join('');
    if (added === '') return;
    for (const form of squashed(name)) {
      addToIndex(this.#squashed, form + added, student);
      addToIndex(this.#squashed, added + form, student);
    }
  }

  /** Returns all students with this name, ignoring case, accents and word order. */
  find(name: string): string[] {
    return [
      ...(this.#byKey.get(nameKey(name)) ?? this.#squashed.get(wordsOf(name).join('')) ?? []),
    ];
  }

  /** Returns the students with exactly this spelling, or else falls back to `find`. */
  closest(name: string): string[] {
    return [...(this.#bySpelling.get(spellingOf(name)) ?? this.find(name))];
  }

  /**
   * Returns the students with this name or, if there are none, those whose names contain these words. For example, `Ann`
   * matches Ann Lee and Ann Wu.
   */
  fitting(name: string): string[] {
    const found = this.find(name);
    if (found.length > 0) return found;
    const [first = [], ...others] = wordsOf(name).map((word) => this.#byWord.get(word));
    return [...first].filter((student) => others.every((students) => students?.has(student)));
  }

  /**
   * Finds the student that a file is named after. The file name may be just part of their name (`dee2`) or contain all of
   * it (`Dee-Novak-week-2`). Returns null if there is no clear match, or if the file name also matches `signer`.
   */
  inFileName(stem: string, signer: string): string | null {
    const spelled = this.find(stem);
    if (spelled.length > 0) return spelled.length === 1 ? (spelled[0] ?? null) : null;
    // Avoid false matches: ignore single letters (`a.txt`) and short forms of the signer's name (`ben.txt` for Benjamin).
    const words = new Set(
      wordsOf(stem.replaceAll(/\d+/g, ' ')).filter((word) => !/^[a-z]$/.test(word)),
    );
    const signerWords = wordsOf(signer);
    const isShortened = [...words].every((word) =>
      signerWords.some((each) => each.startsWith(word)),
    );
    if (isShortened || signerWords.every((word) => words.has(word))) return null;
    const shared = new Map<string, number>();
    for (const word of words)
      for (const student of this.#byWord.get(word) ?? [])
        shared.set(student, (shared.get(student) ?? 0) + 1);
    const best = soleHighest(shared);
    if (best === null) return null;
    const count = shared.get(best);
    return count === words.size || count === wordsOf(best).length ? best : null;
  }

  /** Returns the most likely student for an unknown name, or null if there is no single best guess. */
  suggest(name: string): string | null {
    const points = new Map<string, number>();
    const award = (students: Iterable<string> | undefined, count: number) => {
      for (const student of students ?? []) points.set(student, (points.get(student) ?? 0) + count);
    };
    for (const word of wordsOf(name).filter(({ length }) => length > 1)) {
      award(this.#byWord.get(word), 3);
      if (this.#byWord.has(word) || word.length < 3) continue;
      for (const [known, students] of this.#byWord)
        if (known.length >= 3 && (word.startsWith(known) || known.startsWith(word)))
          award(students, 2);
      award(this.#byWord.get(closestWord(word, this.#byWord.keys()) ?? ''), 1);
    }
    return soleHighest(points);
  }
}

/** Whether two names may belong to one person: they share a word or a word prefix, or differ by a typo. */
export function resembles(one: string, other: string): boolean {
  const names = new NameIndex();
  names.add(one);
  return names.find(other).length > 0 || names.suggest(other) !== null;
}

/** Whether `longer` has every word of `name`, as after adding a surname or a student ID. */
export const includesName = (longer: string, name: string): boolean =>
  wordsOf(name).every((word) => wordsOf(longer).includes(word));

/** Checks for at least two words longer than one letter, which rules out nicknames, user names and initials. */
export const isFullName = (name: string): boolean =>
  name.includes(' ') && wordsOf(name).filter(({ length }) => length > 1).length > 1;
