// Grading what learners hand in: each run is replayed from its first instant, and the referee judges it as it did on the
// learner's page. So a name may be changed, but not a result.

import { must } from '../base/assert.ts';
import { commas, listed } from '../projections/state/format.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import { rebase, type Fitted } from '../sim/rebase.ts';
import type { Recording } from '../sim/recording.ts';
import { FIRST_EDITION } from '../tikv/editions.ts';
import { revisionOf } from './challenge-revision.ts';
import { divergenceOf } from '../lab/recording/divergence.ts';
import type { HandIn, FoundHandIn, Origin } from './hand-in.ts';
import { writeSpreadsheet, writeTable } from './files/table.ts';
import { sourceWords } from './submission.ts';
import { Lab } from '../lab/lab.ts';
import { playScene } from '../scenes/play-scene.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import { attemptFailureWords, unmetOf, type Attempt } from '../scenes/attempt.ts';
import { refereeIn } from '../scenes/referee.ts';
import type { Challenge, Scene } from '../scenes/scene-format.ts';

export type Result =
  | 'solved'
  | 'not-solved'
  /** A build from before editions made it, and this one replays it differently. That is nobody's failure. */
  | 'other-version'
  /** The run does not lead to the result that it claims, although every release replays it the same way. */
  | 'edited'
  /** It does not begin as the challenge does. */
  | 'other-challenge'
  | 'unreadable';

export interface Grade {
  readonly by: string;
  /** The id of the challenge; null: nobody knows. */
  readonly challenge: string | null;
  readonly result: Result;
  /** Why it is not solved, in one sentence; null: it is. */
  readonly reason: string | null;
  /** For each goal whether it was met; empty: nothing was judged. */
  readonly goals: readonly boolean[];
  /** The rule that was switched off, in the challenge's words. */
  readonly rule: string | null;
  readonly actions: number;
  /** As the learner's page counted them; null: not said. */
  readonly hints: number | null;
  /** The same for runs with the same actions at the same instants; null: nothing was done. */
  readonly run: string | null;
  /** Whether it was judged by an earlier revision of its challenge. */
  readonly isOfRetired?: boolean;
  readonly origin?: Origin;
}

/** Virtual time that a run may go on after the challenge has begun. */
export const LONGEST = 1_800_000_000;

interface Replayed extends Fitted {
  readonly attempt: Attempt;
}

interface Start {
  readonly recording: Recording;
  readonly challenge: Challenge;
}

type Breathe = () => void | Promise<void>;

/** Grades runs of one challenge, one after the other. */
export class Grader {
  readonly id: string;
  readonly revision: string;
  readonly #scene: Scene;
  readonly #build: string;
  readonly #starts = new Map<number, Start>();
  readonly #known = new Map<string, Replayed>();

  constructor(scene: Scene, build: string) {
    this.id = scene.id;
    this.revision = revisionOf(scene);
    this.#scene = scene;
    this.#build = build;
  }

  /** `breathe` is called between stretches of a replay, and may give the thread away. */
  async grade(handIn: HandIn, breathe: Breathe = () => undefined): Promise<Grade> {
    const { recording } = handIn.moment;
    const start = await this.#begin(recording.edition);
    const blank = (result: Result, reason: string) => ({
      ...ungraded(handIn, result, reason),
      goals: start.challenge.goals.map(() => false),
    });
    if (handIn.challenge !== null && handIn.challenge !== this.#scene.id)
      return blank('other-challenge', `This is a run of the challenge ${handIn.challenge}.`);
    if (!beginsWith(recording, start.recording))
      return this.#isOther(handIn)
        ? blank('other-version', OTHER_VERSION)
        : blank('other-challenge', 'This run does not begin as the challenge does.');
    if ((recording.end?.at ?? 0) > (start.recording.end?.at ?? 0) + LONGEST)
      return blank('unreadable', 'This run takes longer than 30 minutes of virtual time.');
    try {
      return this.#judged(start, handIn, await this.#replayed(recording, breathe));
    } catch {
      return this.#isOther(handIn)
        ? blank('other-version', OTHER_VERSION)
        : blank('edited', EDITED);
    }
  }

  /** Whether it may be a run of this challenge, by what it says or by its seed. */
  mayBe({ challenge, moment }: HandIn): boolean {
    const { id, seed } = this.#scene;
    return challenge === null ? moment.recording.seed === seed : challenge === id;
  }

  /** Whether it may come from a build whose journals no edition promises to repeat. */
  #isOther({ moment: { recording, build } }: HandIn): boolean {
    return recording.edition === FIRST_EDITION && build !== FIRST_RELEASE && build !== this.#build;
  }

  /** The challenge's script, as the engine of this edition plays it. */
  async #begin(edition: number): Promise<Start> {
    const known = this.#starts.get(edition);
    if (known !== undefined) return known;
    const { lab } = await playScene(this.#scene, { edition });
    const challenge = must(this.#scene.challenge, 'a challenge');
    const start = { recording: lab.conductor.recording(), challenge };
    this.#starts.set(edition, start);
    return start;
  }

  /** A run that was copied is replayed once. */
  async #replayed(recording: Recording, breathe: Breathe): Promise<Replayed> {
    const key = canonicalJson(recording);
    const known = this.#known.get(key) ?? (await this.#replay(recording, breathe));
    this.#known.set(key, known);
    return known;
  }

  async #replay(recording: Recording, breathe: Breathe): Promise<Replayed> {
    const lab = new Lab({ loom: 'grade', build: this.#build });
    const referee = must(refereeIn(lab, this.#scene), 'a referee');
    const { hash, dropped, fits } = await rebase(recording, null, {
      onRecords: (records) => lab.take(records),
      onProgress: breathe,
    });
    return { attempt: referee.attempt, hash, dropped, fits };
  }

  #judged({ challenge, recording: start }: Start, handIn: HandIn, replayed: Replayed): Grade {
    const { attempt } = replayed;
    const { by, hints, moment } = handIn;
    const own = moment.recording.commands.slice(start.commands.length);
    const judged = {
      by,
      hints,
      actions: attempt.actions,
      challenge: this.#scene.id,
      goals: attempt.goals.map((at) => at !== null),
      rule: challenge.rules.find(({ rule }) => ruleIdOf(rule) === attempt.rule)?.text ?? null,
      run: own.length === 0 ? null : canonicalJson(own),
    };
    const verdict =
      attempt.solvedAt === null
        ? ({ result: 'not-solved', reason: whyNot(challenge, attempt) } as const)
        : ({ result: 'solved', reason: null } as const);
    if (divergenceOf(replayed, moment.hash === '' ? null : moment.hash) === null)
      return { ...judged, ...verdict };
    if (!this.#isOther(handIn)) return { ...judged, result: 'edited', reason: EDITED };
    const reason = `${OTHER_VERSION} ${verdict.reason ?? 'Given again at their times, its commands solve the challenge.'}`;
    return { ...judged, result: 'other-version', reason };
  }
}

/** The build of the first release with hand-ins. It is edition 1, although its files do not say so. */
const FIRST_RELEASE = '7ea694736c38cae6';

const OTHER_VERSION = 'This version replays it differently.';
const EDITED = 'It was edited: replayed, it does not lead where it says.';

function whyNot(challenge: Challenge, attempt: Attempt): string {
  if (attempt.failed !== null) return attemptFailureWords(challenge, attempt.failed);
  return `Not reached: ${unmetOf(challenge, attempt).join('; ')}.`;
}

/**
 * The revision that a hand-in names, if it is known. A run of the first edition that names none was made before hand-ins
 * did, so the oldest revision is tried first. For any other the newest is.
 */
function inOrderOfTrial(graders: readonly Grader[], handIn: HandIn): readonly Grader[] {
  const { revision = null, moment } = handIn;
  const named = graders.findLast((grader) => grader.revision === revision);
  if (named !== undefined) return [named];
  const isEarly = revision === null && moment.recording.edition === FIRST_EDITION;
  return isEarly ? graders : graders.toReversed();
}

/**
 * Grades a run by its challenge. A plain link does not name one, but begins as its challenge does. Of several graders with
 * one id, the last has the present revision.
 */
export async function gradeAny(
  found: FoundHandIn,
  graders: readonly Grader[],
  breathe?: Breathe,
): Promise<Grade> {
  if (!found.ok) return ungraded(found, 'unreadable', found.reason);
  const grade = await gradeByTrial(found.handIn, graders, breathe);
  return found.origin === undefined ? grade : { ...grade, origin: found.origin };
}

async function gradeByTrial(
  handIn: HandIn,
  graders: readonly Grader[],
  breathe?: Breathe,
): Promise<Grade> {
  const candidates = graders.filter((each) => each.mayBe(handIn));
  const isRetired = (grader: Grader) =>
    candidates.findLast(({ id }) => id === grader.id) !== grader;
  let first: Grade | null = null;
  for (const grader of inOrderOfTrial(candidates, handIn)) {
    const grade = await grader.grade(handIn, breathe);
    if (grade.result !== 'other-challenge') return { ...grade, isOfRetired: isRetired(grader) };
    first ??= grade;
  }
  if (first !== null && handIn.challenge !== null) return first;
  const reason =
    handIn.challenge === null
      ? 'This run does not begin as a challenge does.'
      : `This is a run of the challenge ${handIn.challenge}, which is not known here. Add the challenge’s file.`;
  return ungraded(handIn, 'other-challenge', reason);
}

/** Nothing was judged, and why. */
export function ungraded(
  of: Pick<Grade, 'by'> & Partial<Pick<Grade, 'challenge' | 'hints' | 'origin'>>,
  result: Result,
  reason: string,
): Grade {
  const { by, challenge = null, hints = null, origin } = of;
  const nothing = { goals: [], rule: null, actions: 0, run: null };
  return { by, challenge, result, reason, hints, ...nothing, ...(origin && { origin }) };
}

/** The same seed, the same cluster, the script's own commands, and nothing before its end. */
function beginsWith(run: Recording, start: Recording): boolean {
  const { length } = start.commands;
  const next = run.commands[length];
  return (
    run.seed === start.seed &&
    run.base === undefined &&
    canonicalJson(run.cluster) === canonicalJson(start.cluster) &&
    canonicalJson(run.commands.slice(0, length)) === canonicalJson(start.commands) &&
    (next === undefined || next.at >= (start.end?.at ?? 0))
  );
}

/** Naming everyone in every row would make the table grow with the square of the class. */
const EQUAL_NAMED = 50;

const whoOf = ({ by, origin }: Grade): string => origin?.who ?? by.toLowerCase();

/**
 * For each grade the others with the same run, by name, then how many more. A student who is known to have handed in
 * twice is not among them. Another with the same name is told apart by where the run came from.
 */
export function equalRuns(grades: readonly Grade[]): string[][] {
  const learners = new Map<string | null, Map<string, Grade>>();
  for (const grade of grades) {
    if (grade.run === null) continue;
    const same = learners.get(grade.run) ?? new Map<string, Grade>();
    if (!same.has(whoOf(grade))) learners.set(grade.run, same.set(whoOf(grade), grade));
  }
  return grades.map((grade) => {
    const same = learners.get(grade.run) ?? new Map<string, Grade>();
    const others: string[] = [];
    for (const [who, { by, origin }] of same) {
      if (who === whoOf(grade)) continue;
      if (others.length === EQUAL_NAMED)
        return [...others, `${commas(same.size - 1 - EQUAL_NAMED)} more`];
      others.push(by === grade.by && origin !== undefined ? `${by} (${sourceWords(origin)})` : by);
    }
    return others;
  });
}

const RESULT_WORDS: Readonly<Record<Result, string>> = {
  solved: 'Solved',
  'not-solved': 'Not solved',
  'other-version': 'Made with another version of Loom',
  edited: 'Edited',
  'other-challenge': 'Another challenge',
  unreadable: 'Cannot be read',
};

export const resultWords = ({ result }: Grade): string => RESULT_WORDS[result];

/** What a teacher should know about a grade; empty if there is nothing. */
export const noteWords = ({ reason, isOfRetired, origin }: Grade): string =>
  [
    reason,
    isOfRetired === true ? 'It was made with an earlier revision of the challenge.' : null,
    origin?.remarks ?? null,
  ]
    .filter((sentence) => sentence !== null && sentence !== '')
    .join(' ');

/** `2 of 3`, or empty if nothing was judged. */
export const goalWords = ({ goals }: Grade): string =>
  goals.length === 0 ? '' : `${goals.filter(Boolean).length} of ${goals.length}`;

const COLUMNS = ['name', 'result', 'goals', 'rule', 'actions', 'hints', 'same run as', 'note'];

function rowsOf(grades: readonly Grade[]): string[][] {
  const equal = equalRuns(grades);
  const rows = grades.map((grade, i) => [
    grade.by,
    resultWords(grade),
    goalWords(grade),
    grade.rule ?? '',
    `${grade.actions}`,
    grade.hints === null ? '' : `${grade.hints}`,
    listed(equal[i] ?? []),
    noteWords(grade),
    grade.origin?.path ?? '',
  ]);
  return [[...COLUMNS, 'file'], ...rows];
}

/** The table for programs, whose columns never change. */
export const gradesAsCsv = (grades: readonly Grade[]): string => writeTable(rowsOf(grades));

/** The table as a file for a spreadsheet: the same columns, then the place in the file and the challenge. */
export function gradesAsSpreadsheet(grades: readonly Grade[]): string {
  const more = [
    ['place', 'challenge'],
    ...grades.map(({ origin, challenge }) => [origin?.place ?? '', challenge ?? '']),
  ];
  return writeSpreadsheet(rowsOf(grades).map((row, i) => [...row, ...(more[i] ?? [])]));
}
