// Defines and describes the issues that the gradebook flags for a teacher, such as copied or unreadable work.

import { paragraph, t } from '../language/translate.ts';
import { listed } from '../projections/state/format.ts';
import type { Task } from './assignment.ts';
import { DOUBT_WORDS, noteWords, type Shorten } from './diagnosis-words.ts';
import type { Diagnosis, GradeDoubt, OtherSeed, SubmissionProblem } from './diagnosis.ts';
import { locationWords, type Location } from './files/location.ts';
import { taskTitle } from './custom-rule.ts';

interface StudentNote {
  readonly student: string;
}

interface TasksNote extends StudentNote {
  readonly tasks: readonly Task[];
}

interface OtherSeedNote extends TasksNote {
  readonly kind: 'other-seed';
  readonly run: OtherSeed;
  /** The number of rules that the hand-in contains besides the run. */
  readonly rules: number;
  readonly hasAnswers: boolean;
  /** Whether those rules and answers are identical to what the run's real author submitted. */
  readonly isIdentical: boolean;
}

interface DoubtNote extends TasksNote {
  /** `maybe-changed` means that puzzle work without a fingerprint has a half that fails. */
  readonly kind: GradeDoubt | 'maybe-changed';
}

export type ReviewNote =
  | OtherSeedNote
  | (TasksNote & { readonly kind: 'edited' })
  | DoubtNote
  | (TasksNote & { readonly kind: 'unreadable-part'; readonly diagnosis: Diagnosis })
  | (StudentNote & { readonly kind: 'copied'; readonly author: string; readonly signature: string })
  | (StudentNote & { readonly kind: 'mailed'; readonly author: string })
  | (StudentNote & {
      readonly kind: 'problem' | 'misdirected';
      readonly problem: SubmissionProblem;
    })
  | (StudentNote & { readonly kind: 'other-name'; readonly signature: string })
  | (StudentNote & { readonly kind: 'unknown'; readonly isShared: boolean })
  /** A file that contains no work and has no identifiable sender. */
  | { readonly kind: 'stray'; readonly location: Location; readonly problem: SubmissionProblem }
  /** The teacher has yet to assign `count` submissions that may be this student's. `locations` lists the first few. */
  | { readonly kind: 'waiting'; readonly locations: readonly Location[]; readonly count: number }
  /** Different submissions were grouped by name alone, so they could be from different students. */
  | (StudentNote & { readonly kind: 'several' })
  /** The student submitted work for several revisions of the assignment. Only the first entry in `scores` counts. */
  | (StudentNote & {
      readonly kind: 'revisions';
      readonly scores: readonly { readonly revision: number; readonly score: number }[];
    })
  /** A roster row that looks like a summary, such as `Total`, was left out. */
  | { readonly kind: 'summary'; readonly name: string }
  /** `count` students submitted an identical run. `names` lists the first few. */
  | {
      readonly kind: 'same-run';
      readonly names: readonly string[];
      readonly count: number;
      readonly task: Task;
    }
  /** An extra file that contains no work, such as a screenshot, was sent along with a submission. */
  | { readonly kind: 'aside'; readonly location: Location; readonly problem: SubmissionProblem }
  | { readonly kind: 'forwarded'; readonly location: Location; readonly sender: string };

/** The categories of review items, in the order in which the gradebook lists them. */
export const REVIEW_ORDER = [
  'same-run',
  'copied',
  'edited',
  'doubtful',
  'misdirected',
  'unreadable',
  'other-name',
  'several',
  'unknown',
  'summary',
] as const;
export type ReviewKind = (typeof REVIEW_ORDER)[number];

/** The review category for each kind of note, or null if a note in the student's row is enough. */
export const REVIEW_KINDS: Readonly<Record<ReviewNote['kind'], ReviewKind | null>> = {
  'same-run': 'same-run',
  copied: 'copied',
  mailed: 'copied',
  'other-seed': 'copied',
  edited: 'edited',
  'task-changed': 'doubtful',
  'unfair-seed': 'doubtful',
  'maybe-changed': 'doubtful',
  misdirected: 'misdirected',
  problem: 'unreadable',
  'unreadable-part': 'unreadable',
  'other-name': 'other-name',
  unknown: 'unknown',
  stray: 'unknown',
  waiting: null,
  several: 'several',
  revisions: 'several',
  summary: 'summary',
  aside: null,
  forwarded: null,
};

const NAMED_MAX = 3;

/** Abbreviates a list, as in `Ann, Bo, Cy and 4 more`. `count` is the length of the full list. */
export const shortList = (
  names: readonly string[],
  count = names.length,
  most = NAMED_MAX,
): string =>
  listed(
    count > most + 1
      ? [...names.slice(0, most), t('{count, number} more', { count: count - most })]
      : names,
  );

const PROBLEM_TITLES: Readonly<Record<SubmissionProblem['kind'], (student: string) => string>> = {
  cut: (student) => t('{student}’s link is cut off', { student }),
  damaged: (student) => t('{student}’s hand-in is damaged', { student }),
  picture: (student) => t('{student} sent a picture', { student }),
  nothing: (student) => t('{student} sent no link', { student }),
  assignment: (student) => t('{student} sent the assignment itself', { student }),
  'other-assignment': (student) => t('{student} handed in something else', { student }),
  'other-revision': (student) => t('{student} worked on another revision', { student }),
  'other-challenge': (student) => t('{student} handed in something else', { student }),
};

/** Returns a heading without a period and the text below it. Notes that need no review have no heading. */
export function reviewWords(
  note: ReviewNote,
  short: Shorten,
): { readonly title: string; readonly text: string } {
  const student = 'student' in note ? short(note.student) : '';
  switch (note.kind) {
    case 'same-run':
      return {
        title: t('{students} have the same run', {
          students: shortList(note.names.map(short), note.count),
        }),
        text: t('Same actions at the same instants in “{task}”. Loom can’t tell who made it.', {
          task: taskTitle(note.task),
        }),
      };
    case 'copied':
      return {
        title: t('{student} handed in {author}’s work', { student, author: short(note.author) }),
        text: noteWords(note),
      };
    case 'mailed': {
      const author = short(note.author);
      return {
        title: t('{student} mailed {author}’s work', { student, author }),
        text: t('It is in the row of {author}.', { author }),
      };
    }
    case 'other-seed':
      return {
        title: otherSeedTitle(student, note.run, short),
        text: paragraph([inTasks(note), lostRuns(note), otherWorkWords(note, short)]),
      };
    case 'edited':
      return {
        title: t('{student}’s run was edited', { student }),
        text: paragraph([inTasks(note), lostRuns(note)]),
      };
    case 'task-changed':
    case 'unfair-seed':
    case 'maybe-changed':
      return doubtNoteWords(note, student);
    case 'unreadable-part':
      return {
        title: t('Part of {student}’s hand-in cannot be read', { student }),
        text: paragraph([inTasks(note), noteWords(note.diagnosis)]),
      };
    case 'problem':
    case 'misdirected':
      return { title: PROBLEM_TITLES[note.problem.kind](student), text: noteWords(note.problem) };
    case 'other-name':
      return {
        title: t('{student} signed as “{signature}”', { student, signature: note.signature }),
        text: t('It counts. The seeds follow from that name, so check that it is theirs.'),
      };
    case 'unknown':
      return {
        title: note.isShared
          ? t('Which “{name}” is this?', { name: note.student })
          : t('Who is “{name}”?', { name: note.student }),
        text: t('Pick the student below the table.'),
      };
    case 'stray':
      return {
        title: t('{file} cannot be graded', { file: locationWords(note.location) }),
        text: noteWords(note.problem),
      };
    case 'waiting':
      return {
        title: '',
        text: t(
          '{count, plural, one {A hand-in that may be this student’s is} other {Hand-ins that may be this student’s are}} waiting for a decision: {files}.',
          { count: note.count, files: shortList(note.locations.map(locationWords), note.count) },
        ),
      };
    case 'several':
      return {
        title: t('Is “{name}” one student?', { name: note.student }),
        text: t(
          'Different hand-ins have this name, and the best work counts. If they are from two people, add a roster that lists both.',
        ),
      };
    case 'revisions':
      return {
        title: t('{student} worked on more than one revision', { student }),
        text: t('The scores are {scores}. The best one counts.', {
          scores: listed(
            note.scores.map(({ score, revision }) =>
              t('{score}% in revision {revision}', { score, revision }),
            ),
          ),
        }),
      };
    case 'summary':
      return {
        title: t('Is “{name}” a student?', { name: note.name }),
        text: t(
          'This row of the roster looks like a total, so Loom left it out. Remove it, or add the student’s email address.',
        ),
      };
    case 'aside': {
      const file = locationWords(note.location);
      return { title: '', text: t('{file}: {reason}', { file, reason: noteWords(note.problem) }) };
    }
    case 'forwarded': {
      const file = locationWords(note.location);
      return { title: '', text: t('{file} was sent by {sender}.', { file, sender: note.sender }) };
    }
  }
}

function doubtNoteWords(note: DoubtNote, student: string): ReturnType<typeof reviewWords> {
  if (note.kind === 'maybe-changed') {
    const advice = t(
      'Loom saves only answers that work, but this one does not. If you have changed the puzzle, grade it with the version that the student got.',
    );
    return {
      title: t('{student} may have worked on another version of a puzzle', { student }),
      text: paragraph([inTasks(note), advice]),
    };
  }
  const title =
    note.kind === 'task-changed'
      ? t('{student} worked on another version of a task', { student })
      : t('{student}’s seed may have made a challenge unsolvable', { student });
  return { title, text: paragraph([inTasks(note), DOUBT_WORDS[note.kind]()]) };
}

/** Formats the note for the student's row. */
export function rowNoteWords(note: ReviewNote, short: Shorten): string {
  if (note.kind === 'unknown')
    return note.isShared ? t('Several students have this name.') : t('Not on the roster.');
  const { title, text } = reviewWords(note, short);
  if (note.kind === 'several' || note.kind === 'summary') return paragraph([title, text]);
  return REVIEW_KINDS[note.kind] === null ? text : t('{title}. {text}', { title, text });
}

const inTasks = ({ tasks }: TasksNote): string =>
  t('In {tasks}.', {
    tasks: shortList(tasks.map((task) => t('“{title}”', { title: taskTitle(task) }))),
  });

const lostRuns = ({ tasks }: TasksNote): string =>
  t('{count, plural, one {That run does not count.} other {Those runs do not count.}}', {
    count: tasks.length,
  });

function otherSeedTitle(student: string, { isOutside, author }: OtherSeed, short: Shorten): string {
  if (isOutside) return t('{student}’s run was made outside the assignment', { student });
  return author === null
    ? t('{student}’s run was made under another name', { student })
    : t('{student}’s run was made under {author}’s name', { student, author: short(author) });
}

/** Explains what happens to the rules and answers that accompany a rejected run. */
function otherWorkWords(note: OtherSeedNote, short: Shorten): string | null {
  const { rules, hasAnswers, isIdentical, run } = note;
  if (rules === 0 && !hasAnswers) return null;
  const counts = hasAnswers
    ? t(
        '{rules, plural, =0 {The answers} one {The rule and answers} other {The rules and answers}} still count, because Loom cannot tell whose they are.',
        { rules },
      )
    : t(
        '{rules, plural, one {The rule still counts, because Loom cannot tell whose it is.} other {The rules still count, because Loom cannot tell whose they are.}}',
        { rules },
      );
  if (!isIdentical || run.author === null) return counts;
  const author = short(run.author);
  return paragraph([
    counts,
    rules === 1 && !hasAnswers
      ? t('It is identical to {author}’s.', { author })
      : t('They are identical to {author}’s.', { author }),
  ]);
}
