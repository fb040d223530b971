// The gradebook screen, which shows each student's progress and what needs the teacher's attention. Without an
// assignment, it lists runs of single challenges.

import { useLayoutEffect, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { capital, counted, listed } from '../../../projections/state/format.ts';
import { assignmentTitle, fileNameOf } from '../../../grading/assignment.ts';
import { concernWords, someOf } from '../../../grading/concern.ts';
import { noteWords } from '../../../grading/diagnosis-words.ts';
import { stateOf } from '../../../grading/diagnosis.ts';
import { locationWords } from '../../../grading/files/place.ts';
import {
  solvedIn,
  type Gradebook as Book,
  type Look,
  type Row,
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
import { useOwnScenes } from '../../state/library/own-scenes.ts';
import { offerFile } from '../../actions/say-done.ts';
import { presentReview } from '../../actions/lesson/talk-slides.ts';
import { DeskPage, TeachBar } from '../bars/desk-page.tsx';
import { GradebookDialog } from './gradebook-dialogs.tsx';
import {
  adoptCarried,
  decide,
  singleChallenges,
  useBusy,
  useEntries,
  useGradebook,
} from './gradebook-store.ts';
import { HandInList } from './hand-in-list.tsx';
import { CheckProgress, Inbox } from './inbox.tsx';
import { Legend, MarksTable } from './marks-table.tsx';
import { canReplay, replay, show } from './open-cell.ts';
import { useBook, useRoster } from './use-book.ts';
import { SINGLE, WhatToGrade } from './what-to-grade.tsx';
import { PlatformButton } from './platform-table.tsx';
import { GuessedNames } from './roster-form.tsx';

export function Gradebook({ wantsSingle = false }: { wantsSingle?: boolean }) {
  const chosen = useGradebook((state) => (wantsSingle ? null : state.assignment));
  const ownScenes = useOwnScenes(({ scenes }) => scenes);
  const assignment = chosen ?? singleChallenges(ownScenes);
  const isBusy = useBusy();
  const entries = useEntries(assignment);
  const { phone } = useScreenKind();
  useLayoutEffect(adoptCarried, []);
  const people = useRoster();
  const book = useBook(assignment, chosen && people);
  return (
    <DeskPage
      bar={<TeachBar page="gradebook" />}
      label={t('What needs a look')}
      words={
        <>
          <WhatToGrade chosen={chosen?.id ?? SINGLE} entries={entries} />
          {chosen !== null && (
            <Words
              book={book}
              students={people.length > 0 ? book.rows.length : 0}
              isBusy={isBusy}
            />
          )}
          {chosen === null && !isBusy && <SingleWords book={book} />}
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
          <Waiting book={book} />
        </section>
      )}
      <GradebookDialog book={book} />
    </DeskPage>
  );
}

function SingleWords({ book }: { book: Book }) {
  const hasAssignment = useGradebook(({ assignment }) => assignment !== null);
  const count = book.outcomes.length;
  const solved = book.outcomes.filter(({ diagnosis }) => stateOf(diagnosis) === 'solved').length;
  const save = () => offerFile(listSpreadsheet(book), 'hand-ins.csv', 'text/csv');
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
      {count > 0 && (
        <BigButton isPrimary icon="download" onClick={save}>
          {t('Save as a table (CSV)')}
        </BigButton>
      )}
      <p className="desk-note">{t('Nothing leaves this browser.')}</p>
    </>
  );
}

function Words({ book, students, isBusy }: { book: Book; students: number; isBusy: boolean }) {
  const isAsked = useGradebook(({ roster }) => roster !== null);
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
          onClick={() => show({ kind: 'roster' })}
        >
          {t('Change')}
        </Button>
      </p>
      <GuessedNames />
      {!isBusy && count > 0 && <Checked book={book} count={count} />}
      {!isBusy && count === 0 && (
        <>
          <h1 className="lesson-head">
            {isAsked ? t('Add the hand-ins.') : t('Who is in your class?')}
          </h1>
          <p className="lesson-say">
            {isAsked
              ? t('Loom checks them against “{title}”', { title })
              : t('With a roster, Loom also shows who is missing from “{title}”', { title })}
            <br />
            {t('Nothing leaves this browser.')}
          </p>
          {!isAsked && (
            <BigButton isPrimary onClick={() => show({ kind: 'roster' })}>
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

/** The list scrolls with the column, so more items would push the buttons below it out of view. */
const LOOKS_AT_ONCE = 4;

function Checked({ book, count }: { book: Book; count: number }) {
  const [isWhole, setWhole] = useState(false);
  const { looks, short } = book;
  const missing = withoutHandIn(book);
  const same = looks.find(({ kind }) => kind === 'same-run');
  const [sameCell] = same?.cells ?? [];
  return (
    <>
      <h1 className="lesson-head">
        {looks.length === 0
          ? t('Everything is checked.')
          : t('{number} {count, plural, one {thing needs} other {things need}} a look.', {
              number: capital(counted(looks.length)),
              count: looks.length,
            })}
      </h1>
      <p className="lesson-say" role="status">
        {t('Loom checked {count, plural, one {# hand-in} other {# hand-ins}}.', { count })}
        <br />
        {missing.length > 0 &&
          t('{names} {count, plural, one {hasn’t} other {haven’t}} handed in anything.', {
            names: someOf(missing.map(short)),
            count: missing.length,
          })}
      </p>
      {looks.length > 0 && (
        <ol className="looks">
          {looks.slice(0, isWhole ? undefined : LOOKS_AT_ONCE).map((look) => (
            <li key={look.number}>
              <button type="button" onClick={() => openLook(look)}>
                <i className="look-number">{look.number}</i>
                <span>
                  <strong>{concernWords(look.concern, short).title}</strong>{' '}
                  {concernWords(look.concern, short).text}
                </span>
              </button>
            </li>
          ))}
        </ol>
      )}
      {!isWhole && looks.length > LOOKS_AT_ONCE && (
        <Button look="link" onClick={() => setWhole(true)}>
          {t('Show all {count}', { count: looks.length })}
        </Button>
      )}
      {same !== undefined && sameCell !== undefined && canReplay(sameCell) && (
        <BigButton isPrimary icon="play" onClick={() => replay(sameCell)}>
          {same.rows.length === 2
            ? t('Open {names}’s run', { names: listed(same.rows.map(({ name }) => short(name))) })
            : t('Open their run')}
        </BigButton>
      )}
      <BigButton isPrimary={!same} icon="download" onClick={() => saveTable(book)}>
        {t('Save as a table (CSV)')}
      </BigButton>
      <PlatformButton />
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
  offerFile(gradebookCsv(book, separator), `${fileNameOf(book.assignment)}.csv`, 'text/csv');
}

function openLook({ kind, number, rows: [row], cells: [cell] }: Look): void {
  if (kind === 'unknown')
    // Untranslated: This is a selector.
    document.querySelector<HTMLElement>(`#look-${number} :is(button, select)`)?.focus();
  else if (kind === 'summary') show({ kind: 'roster' });
  else if (row !== undefined)
    show(kind === 'same-run' && cell ? { kind: 'cell', row, cell } : { kind: 'row', row });
}

/** Limited because each entry has a dropdown of the whole class. */
const WAITING_AT_ONCE = 20;

function Waiting({ book }: { book: Book }) {
  const looks = book.looks.filter(({ kind }) => kind === 'unknown');
  if (looks.length === 0) return null;
  return (
    <ul className="waiting" aria-label={t('Not on the roster')}>
      {looks
        .slice(0, WAITING_AT_ONCE)
        .map(
          ({ number, rows: [row] }) =>
            row && <Unknown key={row.unknown?.key} book={book} row={row} number={number} />,
        )}
      {looks.length > WAITING_AT_ONCE && (
        <li>
          {t('{count} more appear as you settle these.', { count: looks.length - WAITING_AT_ONCE })}
        </li>
      )}
    </ul>
  );
}

function whyWaiting({ name, unknown }: Row, files: string): ReactNode {
  if (unknown?.isStray === true)
    return t('{text}.', { text: t('{file} cannot be graded', { file: files }) });
  return unknown?.namesakes.length === 0
    ? sentence('“{name}” is not on the roster.', { name: <bdi>{name}</bdi> })
    : sentence('“{name}” is the name of several students.', { name: <bdi>{name}</bdi> });
}

/** Any other students with the same name can be picked from the dropdown. */
const BUTTONS_MAX = 3;

function Unknown({ book, row, number }: { book: Book; row: Row; number: number }) {
  const { key = '', suggestion = null, namesakes = [], isStray = false } = row.unknown ?? {};
  const files = someOf(row.entries.map(locationWords));
  const likely = suggestion === null ? namesakes.slice(0, BUTTONS_MAX) : [suggestion];
  const problem = row.entries.find((entry) => entry.problem !== null)?.problem;
  const give = (student: string) => {
    decide(key, book.roster.handleOf(student));
    const actions = [{ label: t('Undo'), run: () => decide(key, null) }];
    showNotice({
      text: isStray
        ? t('You gave “{name}” to {student}.', {
            name: files,
            student: book.roster.labelOf(student),
          })
        : t('“{name}” is now {student}.', {
            name: row.name,
            student: book.roster.labelOf(student),
          }),
      buttons: actions,
    });
  };
  return (
    <li id={`look-${number}`}>
      <i className="look-number">{number}</i>
      <p>
        <strong>{whyWaiting(row, files)}</strong>{' '}
        {problem
          ? noteWords(problem)
          : t('This student solved {solved} of {count, plural, one {# task} other {# tasks}}.', {
              solved: solvedIn(row),
              count: row.cells.length,
            })}{' '}
        {!isStray && t('It came from {files}.', { files })}
      </p>
      {likely.map((student) => (
        <Button key={student} onClick={() => give(student)}>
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
        onChange={give}
      />
      <Button look="plain" onClick={() => show({ kind: 'row', row })}>
        {t('Open')}
      </Button>
    </li>
  );
}
