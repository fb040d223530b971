// The gradebook's dialogs: the roster, one student, one cell, and how the class answered a lesson.

import { useState } from 'react';
import { decodeText, guessNote } from '../../../lab/files/decode.ts';
import { SCENE_BYTES_MAX, sizeProblem } from '../../../lab/recording/limits.ts';
import { plural } from '../../../projections/state/format.ts';
import { keyOf, type LessonTask } from '../../../grading/assignment.ts';
import { concernNote, concernWords } from '../../../grading/concern.ts';
import { noteWords } from '../../../grading/diagnosis-words.ts';
import { locationWords } from '../../../grading/files/place.ts';
import { scoreIn, type Cell, type Gradebook, type Row } from '../../../grading/gradebook.ts';
import { readRoster } from '../../../grading/roster.ts';
import { cellWords, tallyOf } from '../../../grading/tables.ts';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { Window } from '../../kit/window.tsx';
import { FileButton } from './file-button.tsx';
import { decide, setRoster, useGradebook } from './gradebook-store.ts';
import { LessonAnswers } from './lesson-answers.tsx';
import { MarkButton, Share } from './marks-table.tsx';
import { canReplay, replay, show, useOpened, type Opened } from './open-cell.ts';

function titleOf(opened: Opened): string {
  if (opened.kind === 'roster') return 'Who is in your class?';
  if (opened.kind === 'class') return `How the class answered “${opened.task.title}”`;
  return opened.kind === 'row' ? opened.row.name : `${opened.row.name} · ${opened.cell.task.title}`;
}

/** The element that had the focus gets it back, since no dialog here has a trigger of its own. */
let opener: Element | null = null;

export function GradebookDialog({ book }: { book: Gradebook }) {
  const { opened } = useOpened();
  return (
    <Window
      className="book-dialog"
      title={opened === null ? '' : titleOf(opened)}
      closes="Close"
      open={opened !== null}
      onClose={() => show(null)}
      onOpenAutoFocus={() => void (opener = document.activeElement)}
      onCloseAutoFocus={() => opener instanceof HTMLElement && opener.focus()}
    >
      {opened?.kind === 'roster' && <RosterForm />}
      {opened?.kind === 'class' && <ClassAnswers book={book} task={opened.task} />}
      {opened?.kind === 'row' && <Student book={book} row={opened.row} />}
      {opened?.kind === 'cell' && <OneCell book={book} cell={opened.cell} />}
    </Window>
  );
}

function RosterForm() {
  const { roster, decisions } = useGradebook();
  const [text, setText] = useState(roster ?? '');
  const [problem, setProblem] = useState<string | null>(null);
  const people = readRoster(text);
  const read = async ([file]: File[]) => {
    const tooLarge = sizeProblem(file?.size ?? 0, 4 * SCENE_BYTES_MAX);
    if (file === undefined || tooLarge !== null) return setProblem(tooLarge);
    const { text: decoded, guess } = decodeText(new Uint8Array(await file.arrayBuffer()));
    if (decoded.includes('\0')) return setProblem('This is not text. Save the table as CSV.');
    setText(decoded);
    return setProblem(guess === null ? null : guessNote(guess));
  };
  const keep = () => {
    setRoster(text);
    show(null);
  };
  return (
    <>
      <label className="desk-field">
        One name on each line, or a table with a column of names. It stays in this browser.
        <textarea
          className="input"
          rows={10}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      <p className="desk-note" role="status">
        {problem}{' '}
        {people.length === 0
          ? 'Without a roster, the class is everybody who hands in.'
          : `${plural(people.length, 'student')}, beginning with ${people[0]?.name}.`}
      </p>
      {[...decisions].map(([key, student]) => (
        <p key={key} className="teach-line desk-note">
          You gave “{key.trim()}” to {student}.
          <Button look="small" onClick={() => decide(key, null)}>
            Undo
          </Button>
        </p>
      ))}
      <div className="dialog-actions">
        <FileButton className="button" onFiles={(files) => void read(files)}>
          <Icon name="upload" />
          Open a CSV file
        </FileButton>
        <Button look="primary" onClick={keep}>
          Keep the roster
        </Button>
      </div>
    </>
  );
}

function Student({ book, row }: { book: Gradebook; row: Row }) {
  const notes = [
    ...row.concerns.map((concern) => concernNote(concern, book.short)),
    ...row.entries.map((entry) => `From ${locationWords(entry)}`),
  ];
  return (
    <div className="marks-list">
      <p>Score: {scoreIn(row)}%</p>
      {row.cells.map((cell, i) => (
        <p key={i}>
          {cell.task.title} <MarkButton book={book} row={row} cell={cell} />
        </p>
      ))}
      {notes.map((note, i) => (
        <p key={i} className="desk-note">
          {note}
        </p>
      ))}
    </div>
  );
}

function OneCell({ book: { short }, cell }: { book: Gradebook; cell: Cell }) {
  const questions = useGradebook((state) => state.questions.get(cell.task.id));
  const { best, look } = cell;
  const work = best?.entry.work?.tasks[keyOf(cell.task)];
  return (
    <>
      <p>
        <strong>{cellWords(cell, short)}.</strong>{' '}
        {look?.kind === 'same-run' && concernWords(look.concern, short).text}{' '}
        {best && noteWords(best.diagnosis)}
      </p>
      {work?.kind === 'rule' && (
        <>
          <pre>{work.text}</pre>
          <p className="desk-note">
            Loom judged this rule again. The student reports {plural(work.tries, 'try', 'tries')}.
          </p>
        </>
      )}
      {work?.kind === 'lesson' && (
        <LessonAnswers
          answers={work.answers}
          questions={questions ?? []}
          earlier={best?.diagnosis.kind === 'lesson' ? best.diagnosis.earlier : null}
        />
      )}
      {best !== null && <p className="desk-note">From {locationWords(best.entry)}</p>}
      {canReplay(cell) && (
        <div className="dialog-actions">
          <Button look="primary" icon="play" onClick={() => replay(cell)}>
            Open the run
          </Button>
        </div>
      )}
    </>
  );
}

function ClassAnswers({ book, task }: { book: Gradebook; task: LessonTask }) {
  const questions = useGradebook((state) => state.questions.get(task.id));
  if (questions === undefined) return <p>The answers appear once hand-ins are checked.</p>;
  return questions.map((question) => (
    <table key={question.id} className="tally">
      <caption>{question.text}</caption>
      <tbody>
        {tallyOf(book, task, question).map(({ text, count, isRight }, i) => (
          <tr key={i} data-right={isRight || undefined}>
            <th scope="row">
              {text}
              {isRight && <strong> (right)</strong>}
            </th>
            <td>
              <Share part={count} of={book.rows.length} />
            </td>
            <td>{count}</td>
          </tr>
        ))}
      </tbody>
    </table>
  ));
}
