// Formats the summary that `loom grade` prints on standard error, in addition to its table.

import { revisionNumber } from '../grading/assignment.ts';
import { rowNoteWords, reviewWords, shortList } from '../grading/review-notes.ts';
import { gradeStatusOf, type GradeStatus } from '../grading/diagnosis.ts';
import { locationWords } from '../grading/files/location.ts';
import {
  hasWorkIn,
  isMixed,
  sectionsOf,
  type Gradebook,
  type ReviewItem,
  type GradeRow,
} from '../grading/gradebook.ts';
import { equalRuns } from '../grading/hand-in-list.ts';
import { handInCount, rowNote, studentWords, withoutHandIn } from '../grading/tables.ts';
import { listed, plural } from '../projections/state/format.ts';
import { GIVE_ADVICE } from './give-option.ts';

/** One line of counts, then every item that needs review. */
export function reviewSummary(book: Gradebook): string {
  const { rows, reviewItems, short } = book;
  const missing = withoutHandIn(book);
  const counts = `${plural(rows.length, 'student')}, ${plural(handInCount(book), 'hand-in')}`;
  // The CLI cannot ask the teacher to identify an unknown name, so it prints the row's notes instead.
  const wordsOf = ({ kind, concern, rows: [row] }: ReviewItem) => {
    if (kind !== 'unknown' || row === undefined) return rowNoteWords(concern, short);
    if (concern.kind === 'stray') return rowNote(row, short);
    return `${reviewWords(concern, short).title} ${rowNote(row, short)} ${choiceWords(book, row)}`;
  };
  return [
    `${counts}: ${plural(reviewItems.length, 'thing needs', 'things need')} a look.`,
    ...reviewItems.map((item) => `${item.number}. ${wordsOf(item)}`),
    ...(book.waiting.length === 0 ? [] : [GIVE_ADVICE]),
    ...(isMixed(book) ? sectionsOf(book).flatMap(revisionLine) : []),
    ...(missing.length === 0 ? [] : [`Nothing from ${listed(missing)}.`]),
  ].join('\n');
}

function revisionLine({ assignment, rows, waiting }: Gradebook): string[] {
  const names = [...rows, ...waiting].filter(hasWorkIn).map(({ name }) => name);
  return names.length === 0
    ? []
    : [`Graded by revision ${revisionNumber(assignment)}: ${shortList(names)}.`];
}

/** Lists the files and candidate students that the teacher can pass to `--give`. */
function choiceWords(book: Gradebook, { entries, unknown }: GradeRow): string {
  const files = `It came from ${listed(entries.map(locationWords))}.`;
  const students = unknown?.namesakes.map((student) => studentWords(book, student)) ?? [];
  return students.length === 0 ? files : `${files} The roster has ${shortList(students)}.`;
}

export function listSummary({ outcomes }: Gradebook): string {
  const count = (state: GradeStatus) =>
    outcomes.filter(({ diagnosis }) => gradeStatusOf(diagnosis) === state).length;
  const foreign = outcomes.filter(({ diagnosis }) => diagnosis.kind === 'other-version').length;
  const assigned = outcomes.filter(({ diagnosis }) => diagnosis.kind === 'other-assignment').length;
  const equal = equalRuns(outcomes).filter((names) => names !== '').length;
  const parts = [
    `${plural(outcomes.length, 'hand-in')}: ${count('solved')} solved`,
    `${count('attempted')} not solved`,
    ...(count('copied') === 0 ? [] : [`${count('copied')} copied`]),
    ...(count('doubtful') === 0 ? [] : [`${count('doubtful')} in doubt`]),
    ...(assigned === 0 ? [] : [`${assigned} for an assignment`]),
    `${count('edited')} edited`,
    `${foreign} made with another version of Loom`,
    `${count('unreadable') + count('misdirected') - foreign - assigned} not readable or of another challenge`,
    `${equal} equal to another learner’s`,
  ];
  return `${parts.join(', ')}.`;
}
