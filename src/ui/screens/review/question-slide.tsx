// The two review slides for a question that the class missed: their answers, then the right one and its explanation.

import type { ReactNode } from 'react';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { questionWords, type ReviewedQuestion } from '../../../grading/review-questions.ts';
import { t } from '../../../language/translate.ts';
import { AnswerChart } from '../gradebook/answer-chart.tsx';
import { FittedText, ShrinkToFit, SlideFrame, Statement } from '../present/slide-frame.tsx';

interface Props {
  readonly question: ReviewedQuestion;
  readonly isRevealed: boolean;
}

export function QuestionSlide({ question, isRevealed }: Props): ReactNode {
  const { context, text, lines, explanation, principle } = questionWords(question);
  const shown = lines.map((line) => ({ ...line, isRight: isRevealed && line.isRight }));
  const isExplained = isRevealed && explanation !== null;
  // The number of misses would give away the right answer, so only the second slide shows it.
  const title = isRevealed
    ? t('{missed} of {people, plural, one {# person} other {# people}} missed this', {
        missed: question.missed,
        people: question.answers.length,
      })
    : t('Which answer is right?');
  return (
    <SlideFrame title={title}>
      <div className="slide-split review-question">
        <FittedText>
          <h2>{taskTitle(question.task)}</h2>
          <p>{isExplained ? explanation : context}</p>
          {isRevealed && principle !== null && <p className="review-point">{principle}</p>}
        </FittedText>
        <ShrinkToFit>
          <AnswerChart question={text} lines={shown} />
        </ShrinkToFit>
      </div>
    </SlideFrame>
  );
}

export const AllRightSlide = (): ReactNode => (
  <SlideFrame title={t('Nobody missed a question')}>
    <Statement>{t('Which answer were you least sure about, and why?')}</Statement>
  </SlideFrame>
);
