// The gradebook: who has done what, and what needs the teacher.

import { useMemo, useState } from 'react';
import { capital, counted, listed, plural } from '../../../projections/state/format.ts';
import { fileNameOf } from '../../../grading/assignment.ts';
import { concernWords, someOf } from '../../../grading/concern.ts';
import { noteWords } from '../../../grading/diagnosis-words.ts';
import {
  gradebookOf,
  solvedIn,
  type Gradebook as Book,
  type Look,
  type Row,
} from '../../../grading/gradebook.ts';
import { readRoster } from '../../../grading/roster.ts';
import { gradebookCsv, handInCount, withoutHandIn } from '../../../grading/tables.ts';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { navigate } from '../../navigation/navigate.ts';
import { showNotice } from '../../platform/notices.ts';
import { offerFile } from '../../actions/say-done.ts';
import { TeachBar } from '../learn/teach-bar.tsx';
import { openAssignmentFiles, useAssignments } from './assignments-store.ts';
import { FileButton } from './file-button.tsx';
import { GradebookDialog } from './gradebook-dialogs.tsx';
import { chooseAssignment, decide, useEntries, useGradebook } from './gradebook-store.ts';
import { Inbox, useDrops } from './inbox.tsx';
import { Legend, MarksTable } from './marks-table.tsx';
import { canReplay, replay, show } from './open-cell.ts';

export function Gradebook() {
  const assignment = useGradebook((state) => state.assignment);
  const entries = useEntries(assignment);
  const roster = useGradebook((state) => state.roster);
  const decisions = useGradebook((state) => state.decisions);
  const { phone } = useScreenKind();
  const isOver = useDrops();
  const people = useMemo(() => readRoster(roster ?? ''), [roster]);
  const book = useMemo(
    () => assignment && gradebookOf(assignment, entries, people, decisions),
    [assignment, entries, people, decisions],
  );
  return (
    <div className="desk-page">
      <TeachBar page="gradebook" />
      <main className="desk-split">
        <section className="desk-words" aria-label="What needs a look">
          {book === null ? <NoAssignment /> : <Words book={book} students={people.length} />}
          {book !== null && <Inbox isOver={isOver} />}
        </section>
        {book !== null && (
          <section className="desk-sheet book" aria-label="Students by tasks">
            <Legend book={book} />
            <MarksTable book={book} phone={phone} />
            <Waiting book={book} />
          </section>
        )}
      </main>
      {book !== null && <GradebookDialog book={book} />}
    </div>
  );
}

function NoAssignment() {
  const [problem, setProblem] = useState('');
  const waiting = useGradebook(({ submissions }) => submissions.length);
  const open = async (files: File[]) => {
    const read = await openAssignmentFiles(files);
    if (!read.ok) setProblem(read.reason);
  };
  return (
    <>
      <h1 className="lesson-head">Which assignment is it?</h1>
      <p className="lesson-say">
        This browser knows none yet. Open your file, together with any lessons that it names.
        {waiting > 0 && ` Loom then checks ${plural(waiting, 'hand-in')}.`}
      </p>
      <FileButton className="big-button big-primary" onFiles={(files) => void open(files)}>
        <Icon name="upload" />
        <strong>Open the assignment’s file</strong>
      </FileButton>
      <button
        type="button"
        className="big-button"
        onClick={() => navigate({ screen: 'teachers', page: 'assignments' })}
      >
        <strong>Set an assignment</strong>
      </button>
      <p className="desk-note" role="status">
        {problem}
      </p>
    </>
  );
}

function Words({ book, students }: { book: Book; students: number }) {
  const { all } = useAssignments();
  const isAsked = useGradebook(({ roster }) => roster !== null);
  const checking = useGradebook((state) => state.progress);
  const isReading = useGradebook(({ reading }) => reading > 0);
  const progress = checking ?? (isReading ? { done: 0, of: 0 } : null);
  const count = handInCount(book);
  return (
    <>
      <p className="desk-over">
        {students === 0 ? 'No roster' : `Roster: ${plural(students, 'student')}`}
        <button
          type="button"
          className="lesson-link"
          aria-label="Change the roster"
          onClick={() => show({ kind: 'roster' })}
        >
          Change
        </button>
      </p>
      {all.length > 1 && (
        <select
          className="input"
          aria-label="Assignment"
          value={book.assignment.id}
          onChange={({ target }) => chooseAssignment(target.value)}
        >
          {all.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      )}
      {progress !== null && (
        <>
          <h1 className="lesson-head">Loom is checking the hand-ins.</h1>
          <p className="lesson-say">
            {progress.of === 0
              ? 'Reading the files.'
              : `${progress.done} of ${progress.of} are checked.`}
          </p>
          <progress aria-label="Checked" value={progress.done} max={progress.of || 1} />
        </>
      )}
      {progress === null && count > 0 && <Checked book={book} count={count} />}
      {progress === null && count === 0 && (
        <h1 className="lesson-head">{isAsked ? 'Add the hand-ins.' : 'Who is in your class?'}</h1>
      )}
      {progress === null && count === 0 && (
        <p className="lesson-say">
          {isAsked
            ? 'Loom checks them against'
            : 'With a roster, Loom also shows who is missing from'}{' '}
          “{book.assignment.title}”
          <br />
          Nothing leaves this browser.
        </p>
      )}
      {!isAsked && count === 0 && (
        <button
          type="button"
          className="big-button big-primary"
          onClick={() => show({ kind: 'roster' })}
        >
          <strong>Add the roster</strong>
        </button>
      )}
    </>
  );
}

/** The list scrolls with the column, so beyond these the buttons below it would be out of sight. */
const LOOKS_AT_ONCE = 4;

function Checked({ book, count }: { book: Book; count: number }) {
  const [isWhole, setWhole] = useState(false);
  const { looks, short } = book;
  const missing = withoutHandIn(book);
  const same = looks.find(({ kind }) => kind === 'same-run');
  const [sameCell] = same?.cells ?? [];
  const save = () =>
    offerFile(gradebookCsv(book), `${fileNameOf(book.assignment)}.csv`, 'text/csv');
  return (
    <>
      <h1 className="lesson-head">
        {looks.length === 0
          ? 'Everything is checked.'
          : `${capital(counted(looks.length))} ${looks.length === 1 ? 'thing needs' : 'things need'} a look.`}
      </h1>
      <p className="lesson-say" role="status">
        Loom checked {plural(count, 'hand-in')}.
        <br />
        {missing.length > 0 &&
          `${someOf(missing.map(short))} ${missing.length === 1 ? 'hasn’t' : 'haven’t'} handed in anything.`}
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
        <button type="button" className="lesson-link" onClick={() => setWhole(true)}>
          Show all {looks.length}
        </button>
      )}
      {same !== undefined && sameCell !== undefined && canReplay(sameCell) && (
        <button type="button" className="big-button big-primary" onClick={() => replay(sameCell)}>
          <Icon name="play" />
          <strong>
            {same.rows.length === 2
              ? `Open ${listed(same.rows.map(({ name }) => short(name)))}’s run`
              : 'Open their run'}
          </strong>
        </button>
      )}
      <button type="button" className={`big-button ${same ? '' : 'big-primary'}`} onClick={save}>
        <Icon name="download" />
        <strong>Save as a table (CSV)</strong>
      </button>
    </>
  );
}

function openLook({ kind, number, rows: [row], cells: [cell] }: Look): void {
  if (kind === 'unknown') document.querySelector<HTMLElement>(`#look-${number} button`)?.focus();
  else if (row !== undefined)
    show(kind === 'same-run' && cell ? { kind: 'cell', row, cell } : { kind: 'row', row });
}

/** Each has a list of the whole class. */
const WAITING_AT_ONCE = 20;

function Waiting({ book }: { book: Book }) {
  const looks = book.looks.filter(({ kind }) => kind === 'unknown');
  if (looks.length === 0) return null;
  return (
    <ul className="waiting" aria-label="Not on the roster">
      {looks
        .slice(0, WAITING_AT_ONCE)
        .map(
          ({ number, rows: [row] }) =>
            row && <Unknown key={row.unknown?.key} book={book} row={row} number={number} />,
        )}
      {looks.length > WAITING_AT_ONCE && (
        <li>{looks.length - WAITING_AT_ONCE} more appear as you settle these.</li>
      )}
    </ul>
  );
}

function Unknown({ book, row, number }: { book: Book; row: Row; number: number }) {
  const { key = '', suggestion = null, isShared = false } = row.unknown ?? {};
  const problem = row.entries.find((entry) => entry.problem !== null)?.problem;
  const give = (student: string) => {
    decide(key, student);
    const actions = [{ label: 'Undo', run: () => decide(key, null) }];
    showNotice({ text: `“${row.name}” is now ${student}.`, buttons: actions });
  };
  return (
    <li id={`look-${number}`}>
      <i className="look-number">{number}</i>
      <p>
        <strong>
          “<bdi>{row.name}</bdi>”{' '}
          {isShared ? 'is the name of several students.' : 'is not on the roster.'}
        </strong>{' '}
        {problem
          ? noteWords(problem)
          : `This student solved ${solvedIn(row)} of ${plural(row.cells.length, 'task')}.`}
      </p>
      {suggestion !== null && (
        <Button onClick={() => give(suggestion)}>This is {suggestion}</Button>
      )}
      <select
        className="input"
        aria-label={`Who is ${row.name}?`}
        value=""
        onChange={({ target }) => give(target.value)}
      >
        <option value="">{suggestion === null ? 'Pick the student' : 'Someone else'}</option>
        {book.rows.map(({ name }) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <Button look="plain" onClick={() => show({ kind: 'row', row })}>
        Open
      </Button>
    </li>
  );
}
