// What `loom grade` says on standard error, beside its table.

import { concernNote, concernWords } from '../grading/concern.ts';
import { stateOf, type State } from '../grading/diagnosis.ts';
import type { Gradebook, Look } from '../grading/gradebook.ts';
import { equalRuns } from '../grading/hand-in-list.ts';
import { handInCount, rowNote, withoutHandIn } from '../grading/tables.ts';
import { listed, plural } from '../projections/state/format.ts';

/** One line of counts, then everything that needs a look. */
export function looksSummary(book: Gradebook): string {
  const { rows, looks, short } = book;
  const missing = withoutHandIn(book);
  const counts = `${plural(rows.length, 'student')}, ${plural(handInCount(book), 'hand-in')}`;
  // The command line cannot ask who an unknown name is, so it prints the row's notes.
  const wordsOf = ({ concern, rows: [row] }: Look) =>
    concern.kind === 'unknown' && row !== undefined
      ? `${concernWords(concern, short).title} ${rowNote(row, short)}`
      : concernNote(concern, short);
  return [
    `${counts}: ${plural(looks.length, 'thing needs', 'things need')} a look.`,
    ...looks.map((look) => `${look.number}. ${wordsOf(look)}`),
    ...(missing.length === 0 ? [] : [`Nothing from ${listed(missing)}.`]),
  ].join('\n');
}

export function listSummary({ outcomes }: Gradebook): string {
  const count = (state: State) =>
    outcomes.filter(({ diagnosis }) => stateOf(diagnosis) === state).length;
  const early = outcomes.filter(({ diagnosis }) => diagnosis.kind === 'other-version').length;
  const equal = equalRuns(outcomes).filter((names) => names !== '').length;
  const parts = [
    `${plural(outcomes.length, 'run')}: ${count('solved')} solved`,
    `${count('attempted')} not solved`,
    ...(count('copied') === 0 ? [] : [`${count('copied')} copied`]),
    `${count('edited')} edited`,
    `${early} made with another version of Loom`,
    `${count('unreadable') - early} not readable or of another challenge`,
    `${equal} equal to another learner’s`,
  ];
  return `${parts.join(', ')}.`;
}
