// Shows one student's answers to a lesson's questions next to the correct answers.

import type { AnswerKey } from '../../../grading/lesson-revision.ts';
import type { WordedQuestion } from '../../../grading/work-grader.ts';
import type { LessonWork } from '../../../grading/work.ts';
import { t } from '../../../language/translate.ts';

interface Props {
  readonly answers: LessonWork['answers'];
  /** The questions in the current version of the lesson. */
  readonly questions: readonly WordedQuestion[];
  /** The answer key that was used for grading, if the lesson's questions have changed since. */
  readonly earlier: AnswerKey | null;
}

/** Adds question text to an old answer key, which stores only ids, by looking it up in the current lesson. */
const withQuestionText = (key: AnswerKey, questions: readonly WordedQuestion[]): WordedQuestion[] =>
  key.map(
    ({ id, right }) =>
      questions.find((question) => question.id === id) ?? {
        id,
        text: t('A question that the lesson no longer asks ({id})', { id }),
        options: [],
        right,
      },
  );

function answerWords({ options, right }: WordedQuestion, given: string | null | undefined): string {
  const textOf = (id: string): string => options.find((each) => each.id === id)?.text ?? id;
  const noAnswer = given === null ? t('Show me the answer') : t('No answer');
  const answer = typeof given === 'string' ? textOf(given) : noAnswer;
  return given === right
    ? t('{answer} · Right', { answer })
    : t('{answer} · The right answer: {right}', { answer, right: textOf(right ?? '') });
}

export function LessonAnswers({ answers, questions, earlier }: Props) {
  return (
    <>
      {(earlier === null ? questions : withQuestionText(earlier, questions)).map((question) => (
        <p key={question.id}>
          <strong>{question.text}</strong>
          <br />
          {answerWords(question, answers[question.id])}
        </p>
      ))}
      {earlier !== null && (
        <p className="desk-note">
          {t('These answers are graded by the questions that the lesson had when they were given.')}
        </p>
      )}
      <p className="desk-note">{t('Answers are self-reported.')}</p>
    </>
  );
}
