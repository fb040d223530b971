// The gradebook's dialogs: the roster, one student, one cell, and how the class answered a task.

import { useState } from 'react';
import { guessNote } from '../../../lab/files/decode.ts';
import { SCENE_BYTES_MAX, sizeProblem } from '../../../lab/recording/limits.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { keyOf, type LessonTask } from '../../../grading/assignment.ts';
import type { ExperimentTask } from '../../../grading/experiment-task.ts';
import { concernNote, concernWords } from '../../../grading/concern.ts';
import { noteWords } from '../../../grading/diagnosis-words.ts';
import { locationWords } from '../../../grading/files/place.ts';
import { scoreIn, type Cell, type Gradebook, type Row } from '../../../grading/gradebook.ts';
import { questionOf, wordedQuestions } from '../../../grading/marks.ts';
import { readRosterFile } from '../../../grading/roster-file.ts';
import { isSummary, readRoster } from '../../../grading/roster.ts';
import { cellWords, tallyOf } from '../../../grading/tables.ts';
import { taskTitle } from '../../../grading/own-rule.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Window } from '../../components/window.tsx';
import { ExperimentAnswer } from './experiment-answer.tsx';
import { FileButton } from './file-button.tsx';
import { decide, setRoster, useGradebook } from './gradebook-store.ts';
import { LessonAnswers } from './lesson-answers.tsx';
import { MarkButton, Share } from './marks-table.tsx';
import { canReplay, replay, show, useOpened, type Opened } from './open-cell.ts';

function titleOf(book: Gradebook, opened: Opened): string {
  if (opened.kind === 'roster') return t('Who is in your class?');
  if (opened.kind === 'class')
    return t('How the class answered “{task}”', { task: taskTitle(opened.task) });
  const { name, unknown } = opened.row;
  const student = unknown === null ? book.roster.labelOf(name) : name;
  return opened.kind === 'row' ? student : `${student} · ${taskTitle(opened.cell.task)}`;
}

export function GradebookDialog({ book }: { book: Gradebook }) {
  const { opened } = useOpened();
  return (
    <Window
      className="book-dialog"
      title={opened === null ? '' : titleOf(book, opened)}
      closes={t('Close')}
      open={opened !== null}
      onClose={() => show(null)}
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
  const rows = readRoster(text);
  const people = rows.filter((row) => !isSummary(row));
  const questions = rows
    .filter(isSummary)
    .map(({ name }) => concernNote({ kind: 'summary', name }, String));
  const read = async ([file]: File[]) => {
    const tooLarge = sizeProblem(file?.size ?? 0, 4 * SCENE_BYTES_MAX);
    if (file === undefined || tooLarge !== null) return setProblem(tooLarge);
    const decoded = readRosterFile(new Uint8Array(await file.arrayBuffer()));
    if (!decoded.ok) return setProblem(decoded.reason);
    setText(decoded.text);
    return setProblem(decoded.guess === null ? null : guessNote(decoded.guess));
  };
  const keep = () => {
    setRoster(text);
    show(null);
  };
  return (
    <>
      <label className="desk-field">
        {t('One name on each line, or a table with a column of names. It stays in this browser.')}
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
          ? t('Without a roster, the class is everybody who hands in.')
          : t('{count, plural, one {# student} other {# students}}, beginning with {name}.', {
              count: people.length,
              name: people[0]?.name ?? '',
            })}{' '}
        {paragraph(questions)}
      </p>
      {[...decisions].map(([key, student]) => (
        <p key={key} className="teach-line desk-note">
          {t('You gave “{name}” to {student}.', { name: key.trim(), student })}
          <Button look="small" onClick={() => decide(key, null)}>
            {t('Undo')}
          </Button>
        </p>
      ))}
      <div className="dialog-actions">
        <FileButton className="button" onFiles={(files) => void read(files)}>
          <Icon name="upload" />
          {t('Open a table')}
        </FileButton>
        <Button look="primary" onClick={keep}>
          {t('Keep the roster')}
        </Button>
      </div>
    </>
  );
}

function Student({ book, row }: { book: Gradebook; row: Row }) {
  return (
    <div className="marks-list">
      <p>{t('Score: {score}%', { score: scoreIn(row) })}</p>
      {row.cells.map((cell, i) => (
        <p key={i}>
          {taskTitle(cell.task)} <MarkButton book={book} row={row} cell={cell} />
        </p>
      ))}
      {row.concerns.map((concern, i) => (
        <p key={i} className="desk-note">
          {concernNote(concern, book.short)}
        </p>
      ))}
      {row.entries.map((entry, i) => (
        <p key={i} className="desk-note">
          {t('From {location}', { location: locationWords(entry) })}
          <TakeBack decision={book.decidedBy.get(entry)} />
        </p>
      ))}
    </div>
  );
}

function TakeBack({ decision }: { decision: string | undefined }) {
  if (decision === undefined) return null;
  const takeBack = () => {
    decide(decision, null);
    // The dialog holds the row as it was, and would hide the hand-in that waits again.
    show(null);
  };
  return (
    <Button look="small" onClick={takeBack}>
      {t('Undo my pick')}
    </Button>
  );
}

function OneCell({ book: { short }, cell }: { book: Gradebook; cell: Cell }) {
  const questions = useGradebook((state) => state.questions.get(cell.task.id));
  const { best, look } = cell;
  const work = best?.entry.work?.tasks[keyOf(cell.task)];
  return (
    <>
      <p>
        <strong>{t('{text}.', { text: cellWords(cell, short) })}</strong>{' '}
        {look?.kind === 'same-run' && concernWords(look.concern, short).text}{' '}
        {best && best.diagnosis.kind !== 'experiment' && noteWords(best.diagnosis)}
      </p>
      {cell.task.kind === 'experiment' && work?.kind === 'experiment' && (
        <ExperimentAnswer task={cell.task} work={work} />
      )}
      {work?.kind === 'rule' && (
        <>
          <pre>{work.text}</pre>
          <p className="desk-note">
            {t(
              'Loom judged this rule again. The student reports {tries, plural, one {# try} other {# tries}}.',
              { tries: work.tries },
            )}
          </p>
        </>
      )}
      {cell.task.kind === 'lesson' && work?.kind === 'lesson' && (
        <LessonAnswers
          answers={work.answers}
          questions={wordedQuestions(cell.task.scene, questions ?? [])}
          earlier={best?.diagnosis.kind === 'lesson' ? best.diagnosis.earlier : null}
        />
      )}
      {best !== null && (
        <p className="desk-note">{t('From {location}', { location: locationWords(best.entry) })}</p>
      )}
      {canReplay(cell) && (
        <div className="dialog-actions">
          <Button look="primary" icon="play" onClick={() => replay(cell)}>
            {t('Open the run')}
          </Button>
        </div>
      )}
    </>
  );
}

function ClassAnswers({ book, task }: { book: Gradebook; task: LessonTask | ExperimentTask }) {
  const played = useGradebook((state) => state.questions.get(task.id));
  const questions =
    task.kind === 'experiment' ? [questionOf(task)] : played && wordedQuestions(task.scene, played);
  if (questions === undefined) return <p>{t('The answers appear once hand-ins are checked.')}</p>;
  return questions.map((question) => (
    <table key={question.id} className="tally">
      <caption>{question.text}</caption>
      <tbody>
        {tallyOf(book, task, question).map(({ text, count, isRight }, i) => (
          <tr key={i} data-right={isRight || undefined}>
            <th scope="row">
              {text}
              {isRight && <strong> {t('(right)')}</strong>}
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
