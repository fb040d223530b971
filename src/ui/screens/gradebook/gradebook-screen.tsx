// The gradebook screen, which shows each student's progress and what needs the teacher's attention. Without an
// assignment, it lists attempts at individual challenges.

import { useLayoutEffect, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { capital, counted, listed } from '../../../projections/state/format.ts';
import { assignmentTitle, fileNameOf } from '../../../grading/assignment.ts';
import { isStrayFile } from '../../../grading/attribution.ts';
import { reviewWords, shortList } from '../../../grading/review-notes.ts';
import { noteWords } from '../../../grading/diagnosis-words.ts';
import { gradeStatusOf } from '../../../grading/diagnosis.ts';
import { locationWords } from '../../../grading/files/location.ts';
import {
  solvedIn,
  type Gradebook as Book,
  type ReviewItem,
  type GradeRow,
} from '../../../grading/gradebook.ts';
import { listSpreadsheet } from '../../../grading/hand-in-list.ts';
import { rosterSeparator } from '../../../grading/roster.ts';
import { gradebookCsv, handInCount, handInsIn, withoutHandIn } from '../../../grading/tables.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/fields.tsx';
import { sentence } from '../../components/sentence.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { showNotice } from '../../platform/notices.ts';
import { useCustomScenes } from '../../state/library/custom-scenes.ts';
import { download } from '../../actions/report-and-save.ts';
import { presentReview } from '../../actions/lesson/presentation-slides.ts';
import { SplitPage, TeachBar } from '../bars/split-page.tsx';
import { GradebookDialog } from './gradebook-dialogs.tsx';
import {
  adoptEmbeddedAssignment,
  singleChallenges,
  useBusy,
  useEntries,
  useGradebook,
} from './gradebook-store.ts';
import { decide } from './stored-class.ts';
import { HandInList } from './hand-in-table.tsx';
import { CheckProgress, Inbox } from './inbox.tsx';
import { Legend, MarksTable } from './marks-table.tsx';
import { canReplay, replayCell, showDialog } from './open-cell.ts';
import { useBook, useRoster } from './use-book.ts';
import { SINGLE, WhatToGrade } from './what-to-grade.tsx';
import { GuessedNames } from './roster-form.tsx';

export function Gradebook({ wantsSingle = false }: { wantsSingle?: boolean }) {
  const chosen = useGradebook((state) => (wantsSingle ? null : state.assignment));
  const ownScenes = useCustomScenes(({ scenes }) => scenes);
  const assignment = chosen ?? singleChallenges(ownScenes);
  const isBusy = useBusy();
  const entries = useEntries(assignment);
  const { phone } = useScreenKind();
  useLayoutEffect(adoptEmbeddedAssignment, []);
  const people = useRoster();
  const book = useBook(assignment, chosen && people);
  return (
    <SplitPage
      bar={<TeachBar page="gradebook" />}
      label={t('What needs a look')}
      words={
        <>
          <WhatToGrade chosen={chosen?.id ?? SINGLE} entries={entries} />
          {chosen !== null && (
            <AssignmentSummary book={book} students={people.length > 0 ? book.rows.length : 0} />
          )}
          {chosen === null && !isBusy && <ChallengesSummary book={book} />}
          {isBusy && <h1 className="lesson-head">{t('Loom is checking the hand-ins.')}</h1>}
          {isBusy && <CheckProgress />}
          <Inbox />
        </>
      }
    >
      {chosen === null ? (
        <HandInList book={book} />
      ) : (
        <section className="desk-sheet book" aria-label={t('Students by tasks')}>
          {!isBusy && <Legend book={book} />}
          <MarksTable book={book} phone={phone} />
          <UnmatchedList book={book} />
        </section>
      )}
      <GradebookDialog book={book} />
    </SplitPage>
  );
}

function ChallengesSummary({ book }: { book: Book }) {
  const hasAssignment = useGradebook(({ assignment }) => assignment !== null);
  // A file that cannot be read and names no student, such as a table in an unknown encoding, is nobody's run.
  const count = book.outcomes.filter(({ entry }) => !isStrayFile(entry)).length;
  const solved = book.outcomes.filter(
    ({ diagnosis }) => gradeStatusOf(diagnosis) === 'solved',
  ).length;
  const save = () => download(listSpreadsheet(book), 'hand-ins.csv', 'text/csv');
  return (
    <>
      <h1 className="lesson-head" aria-live="polite">
        {count === 0
          ? t('Add the hand-ins.')
          : t('{solved} of {count, plural, one {# run} other {# runs}} solved', { solved, count })}
      </h1>
      {!hasAssignment && (
        <p className="lesson-say">
          {t(
            'Single challenges need no assignment. For homework, add the assignment’s file, together with any files that it names.',
          )}
        </p>
      )}
      {book.outcomes.length > 0 && (
        <BigButton isPrimary icon="download" onClick={save}>
          {t('Save as a table (CSV)')}
        </BigButton>
      )}
      <p className="desk-note">{t('Nothing leaves this browser.')}</p>
    </>
  );
}

function AssignmentSummary({ book, students }: { book: Book; students: number }) {
  const isBusy = useBusy();
  const hasRoster = useGradebook(({ roster }) => roster !== null);
  const count = handInCount(book);
  const title = assignmentTitle(book.assignment);
  return (
    <>
      <p className="desk-over">
        {students === 0
          ? t('No roster')
          : t('Roster: {count, plural, one {# student} other {# students}}', { count: students })}
        <Button
          look="link"
          aria-label={t('Change the roster')}
          onClick={() => showDialog({ kind: 'roster' })}
        >
          {t('Change')}
        </Button>
      </p>
      <GuessedNames />
      {!isBusy && count > 0 && <CheckResults book={book} count={count} />}
      {!isBusy && count === 0 && (
        <>
          <h1 className="lesson-head">
            {hasRoster ? t('Add the hand-ins.') : t('Who is in your class?')}
          </h1>
          <p className="lesson-say">
            {hasRoster
              ? t('Loom checks them against “{title}”', { title })
              : t('With a roster, Loom also shows who is missing from “{title}”', { title })}
            <br />
            {t('Nothing leaves this browser.')}
          </p>
          {!hasRoster && (
            <BigButton isPrimary onClick={() => showDialog({ kind: 'roster' })}>
              {t('Add the roster')}
            </BigButton>
          )}
          <ReviewButton book={book} />
        </>
      )}
    </>
  );
}

const ReviewButton = ({ book }: { book: Book }): ReactNode => (
  <BigButton icon="stage" onClick={() => presentReview(book.assignment.id)}>
    {t('Present the review')}
  </BigButton>
);

/** The number of items shown before “Show all”. More would push the buttons below the list out of view. */
const VISIBLE_ITEMS_MAX = 4;

function CheckResults({ book, count }: { book: Book; count: number }) {
  const [showsAll, setShowsAll] = useState(false);
  const { reviewItems, short } = book;
  const missing = withoutHandIn(book);
  const same = reviewItems.find(({ kind }) => kind === 'same-run');
  const [sameCell] = same?.cells ?? [];
  return (
    <>
      <h1 className="lesson-head">
        {reviewItems.length === 0
          ? t('Everything is checked.')
          : t('{number} {count, plural, one {thing needs} other {things need}} a look.', {
              number: capital(counted(reviewItems.length)),
              count: reviewItems.length,
            })}
      </h1>
      <p className="lesson-say" role="status">
        {t('Loom checked {count, plural, one {# hand-in} other {# hand-ins}}.', { count })}
        <br />
        {missing.length > 0 &&
          t('{names} {count, plural, one {hasn’t} other {haven’t}} handed in anything.', {
            names: shortList(missing.map(short)),
            count: missing.length,
          })}
      </p>
      {reviewItems.length > 0 && (
        <ol className="looks">
          {reviewItems.slice(0, showsAll ? undefined : VISIBLE_ITEMS_MAX).map((look) => (
            <li key={look.number}>
              <button type="button" onClick={() => openReviewItem(look)}>
                <i className="look-number">{look.number}</i>
                <span>
                  <strong>{reviewWords(look.concern, short).title}</strong>{' '}
                  {reviewWords(look.concern, short).text}
                </span>
              </button>
            </li>
          ))}
        </ol>
      )}
      {!showsAll && reviewItems.length > VISIBLE_ITEMS_MAX && (
        <Button look="link" onClick={() => setShowsAll(true)}>
          {t('Show all {count}', { count: reviewItems.length })}
        </Button>
      )}
      {same !== undefined && sameCell !== undefined && canReplay(sameCell) && (
        <BigButton isPrimary icon="play" onClick={() => replayCell(sameCell)}>
          {same.rows.length === 2
            ? t('Open {names}’s run', { names: listed(same.rows.map(({ name }) => short(name))) })
            : t('Open their run')}
        </BigButton>
      )}
      <BigButton isPrimary={!same} icon="download" onClick={() => saveTable(book)}>
        {t('Save as a table (CSV)')}
      </BigButton>
      <BigButton icon="download" onClick={() => showDialog({ kind: 'platform' })}>
        {t('Save for my platform')}
      </BigButton>
      <ReviewButton book={book} />
      <p className="desk-note">{t('After a reload, add the hand-ins again.')}</p>
    </>
  );
}

function saveTable(book: Book): void {
  const count = handInsIn(book.waiting);
  if (count > 0)
    showNotice({
      tone: 'replication',
      text: t(
        '{count, plural, one {# hand-in still counts for nobody. Pick its student} other {# hand-ins still count for nobody. Pick their students}} below the table, and save again.',
        { count },
      ),
    });
  const { roster, layout } = useGradebook.getState();
  const separator = rosterSeparator(roster ?? '', layout);
  download(gradebookCsv(book, separator), `${fileNameOf(book.assignment)}.csv`, 'text/csv');
}

function openReviewItem({ kind, number, rows: [row], cells: [cell] }: ReviewItem): void {
  if (kind === 'unknown')
    // Untranslated: This is a selector.
    document.querySelector<HTMLElement>(`#look-${number} :is(button, select)`)?.focus();
  else if (kind === 'summary') showDialog({ kind: 'roster' });
  else if (row !== undefined)
    showDialog(kind === 'same-run' && cell ? { kind: 'cell', row, cell } : { kind: 'row', row });
}

/** The maximum number of unmatched submissions to list, because each one renders a dropdown of the whole class. */
const UNMATCHED_MAX = 20;

function UnmatchedList({ book }: { book: Book }) {
  const unmatched = book.reviewItems.filter(({ kind }) => kind === 'unknown');
  if (unmatched.length === 0) return null;
  const hidden = unmatched.length - UNMATCHED_MAX;
  return (
    <ul className="waiting" aria-label={t('Not on the roster')}>
      {unmatched
        .slice(0, UNMATCHED_MAX)
        .map(
          ({ number, rows: [row] }) =>
            row && <UnmatchedItem key={row.unknown?.key} book={book} row={row} number={number} />,
        )}
      {hidden > 0 && <li>{t('{count} more appear as you settle these.', { count: hidden })}</li>}
    </ul>
  );
}

function unmatchedReason({ name, unknown }: GradeRow, files: string): ReactNode {
  if (unknown?.isStray === true)
    return t('{text}.', { text: t('{file} cannot be graded', { file: files }) });
  return unknown?.namesakes.length === 0
    ? sentence('“{name}” is not on the roster.', { name: <bdi>{name}</bdi> })
    : sentence('“{name}” is the name of several students.', { name: <bdi>{name}</bdi> });
}

/** The maximum number of buttons for students who share a name. The rest can be picked from the dropdown. */
const BUTTONS_MAX = 3;

function UnmatchedItem({ book, row, number }: { book: Book; row: GradeRow; number: number }) {
  const { key = '', suggestion = null, namesakes = [], isStray = false } = row.unknown ?? {};
  const files = shortList(row.entries.map(locationWords));
  const likely = suggestion === null ? namesakes.slice(0, BUTTONS_MAX) : [suggestion];
  const problem = row.entries.find((entry) => entry.problem !== null)?.problem;
  const assign = (student: string) => {
    decide(key, book.roster.handleOf(student));
    const label = book.roster.labelOf(student);
    showNotice({
      text: isStray
        ? t('You gave “{name}” to {student}.', { name: files, student: label })
        : t('“{name}” is now {student}.', { name: row.name, student: label }),
      buttons: [{ label: t('Undo'), run: () => decide(key, null) }],
    });
  };
  return (
    <li id={`look-${number}`}>
      <i className="look-number">{number}</i>
      <p>
        <strong>{unmatchedReason(row, files)}</strong>{' '}
        {problem
          ? noteWords(problem)
          : t('This student solved {solved} of {count, plural, one {# task} other {# tasks}}.', {
              solved: solvedIn(row),
              count: row.cells.length,
            })}{' '}
        {!isStray && t('It came from {files}.', { files })}
      </p>
      {likely.map((student) => (
        <Button key={student} onClick={() => assign(student)}>
          {t('This is {student}', { student: book.roster.labelOf(student) })}
        </Button>
      ))}
      <Select
        options={[
          ['', likely.length === 0 ? t('Pick the student') : t('Someone else')],
          ...book.rows.map(({ name }) => [name, book.roster.labelOf(name)] as const),
        ]}
        aria-label={
          isStray ? t('Who sent {file}?', { file: files }) : t('Who is {name}?', { name: row.name })
        }
        value=""
        onChange={assign}
      />
      <Button look="plain" onClick={() => showDialog({ kind: 'row', row })}>
        {t('Open')}
      </Button>
    </li>
  );
}
