// The gradebook's dialogs: the roster, the grade export for a learning platform, a student's or a cell's details, and the
// class's answers to a task.

import { t } from '../../../language/translate.ts';
import { isOnlyPlayed, keyOf } from '../../../grading/assignment.ts';
import { rowNoteWords, reviewWords } from '../../../grading/review-notes.ts';
import { noteWords } from '../../../grading/diagnosis-words.ts';
import { locationWords } from '../../../grading/files/location.ts';
import {
  scoreIn,
  type GradeCell,
  type Gradebook,
  type GradeRow,
} from '../../../grading/gradebook.ts';
import { questionOf, wordedQuestions } from '../../../grading/work-grader.ts';
import { puzzleTally } from '../../../grading/puzzle-tally.ts';
import { cellWords } from '../../../grading/tables.ts';
import { tallyOf } from '../../../grading/tally.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import { AnswerChart } from './answer-chart.tsx';
import { ExperimentAnswer } from './experiment-answer.tsx';
import { useBusy, useGradebook } from './gradebook-store.ts';
import { decide } from './stored-class.ts';
import { LessonAnswers } from './lesson-answers.tsx';
import { CellList } from './marks-table.tsx';
import {
  canReplay,
  replayCell,
  showDialog,
  useGradeDialog,
  type GradeDialog,
  type TalliedTask,
} from './open-cell.ts';
import { PlatformForm } from './platform-table.tsx';
import { FixesChart, HalvesChart } from './puzzle-charts.tsx';
import { PuzzleHalves } from './puzzle-halves.tsx';
import { RosterForm } from './roster-form.tsx';

function titleOf(book: Gradebook, opened: GradeDialog): string {
  if (opened.kind === 'roster') return t('Who is in your class?');
  if (opened.kind === 'platform') return t('Save for my platform');
  if (opened.kind === 'class')
    return t('How the class answered “{task}”', { task: taskTitle(opened.task) });
  // `unknown` is set if the sender's name is not on the roster, or matches several students.
  const { name, unknown } = opened.row;
  const student = unknown === null ? book.roster.labelOf(name) : name;
  return opened.kind === 'row' ? student : `${student} · ${taskTitle(opened.cell.task)}`;
}

export function GradebookDialog({ book }: { book: Gradebook }) {
  const { opened } = useGradeDialog();
  return (
    <Modal
      className="book-dialog"
      title={opened === null ? '' : titleOf(book, opened)}
      open={opened !== null}
      onClose={() => showDialog(null)}
    >
      {opened !== null && <Content book={book} opened={opened} />}
    </Modal>
  );
}

function Content({ book, opened }: { book: Gradebook; opened: GradeDialog }) {
  const isBusy = useBusy();
  if (opened.kind === 'roster') return <RosterForm />;
  if (opened.kind === 'cell') return <CellDetails book={book} cell={opened.cell} />;
  if (isBusy) return <p>{t('Loom is checking the hand-ins.')}</p>;
  if (opened.kind === 'platform') return <PlatformForm book={book} />;
  if (opened.kind === 'class') return <ClassAnswers book={book} task={opened.task} />;
  // Look up the row again, because more of the student's work may have been graded since the dialog opened.
  const row = [...book.rows, ...book.waiting].find(
    ({ name, unknown }) => name === opened.row.name && unknown?.key === opened.row.unknown?.key,
  );
  return <StudentDetails book={book} row={row ?? opened.row} />;
}

function StudentDetails({ book, row }: { book: Gradebook; row: GradeRow }) {
  return (
    <div className="marks-list">
      <p>{t('Score: {score}%', { score: scoreIn(row) })}</p>
      <CellList book={book} row={row} cells={row.cells} />
      {row.concerns.map((concern, i) => (
        <p key={i} className="desk-note">
          {rowNoteWords(concern, book.short)}
        </p>
      ))}
      {row.entries.map((entry, i) => (
        <p key={i} className="desk-note">
          {t('From {location}', { location: locationWords(entry) })}
          <UndoPick decision={book.decidedBy.get(entry)} />
        </p>
      ))}
    </div>
  );
}

/** A button that undoes the teacher's manual match of a submission to this student. */
function UndoPick({ decision }: { decision: string | undefined }) {
  if (decision === undefined) return null;
  const undo = () => {
    decide(decision, null);
    // Close the dialog, so that the teacher can see the submission return to the unassigned list.
    showDialog(null);
  };
  return (
    <Button look="small" onClick={undo}>
      {t('Undo my pick')}
    </Button>
  );
}

function CellDetails({ book: { short }, cell }: { book: Gradebook; cell: GradeCell }) {
  const questions = useGradebook((state) => state.questions.get(cell.task.id));
  const { best, reviewItem } = cell;
  const work = best?.entry.work?.tasks[keyOf(cell.task)];
  // Experiments and puzzles show full details below, so they need no short note. Details would mislead if the task changed.
  const hasDetails =
    best?.diagnosis.doubt === undefined &&
    (best?.diagnosis.kind === 'experiment' || best?.diagnosis.kind === 'puzzle');
  return (
    <>
      <p>
        <strong>{t('{text}.', { text: cellWords(cell, short) })}</strong>{' '}
        {reviewItem?.kind === 'same-run' && reviewWords(reviewItem.concern, short).text}{' '}
        {best && !hasDetails && noteWords(best.diagnosis)}
      </p>
      {best?.diagnosis.doubt === undefined &&
        cell.task.kind === 'experiment' &&
        work?.kind === 'experiment' && <ExperimentAnswer task={cell.task} work={work} />}
      {hasDetails && best.diagnosis.kind === 'puzzle' && (
        <PuzzleHalves diagnosis={best.diagnosis} />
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
          <Button look="primary" icon="play" onClick={() => replayCell(cell)}>
            {t('Open the run')}
          </Button>
        </div>
      )}
    </>
  );
}

function ClassAnswers({ book, task }: { book: Gradebook; task: TalliedTask }) {
  const played = useGradebook((state) => state.questions.get(task.id));
  if (task.kind === 'puzzle') {
    const tally = puzzleTally(book.rows, task);
    return (
      <>
        <HalvesChart tally={tally} />
        <FixesChart tally={tally} />
      </>
    );
  }
  if (isOnlyPlayed(task)) return <p>{t('This lesson has no questions.')}</p>;
  const questions =
    task.kind === 'experiment' ? [questionOf(task)] : played && wordedQuestions(task.scene, played);
  if (questions === undefined) return <p>{t('The answers appear once hand-ins are checked.')}</p>;
  return questions.map((question) => (
    <AnswerChart key={question.id} question={question.text} lines={tallyOf(book, task, question)} />
  ));
}
