// Renders any workshop slide. Presentation mode draws lessons, so a lesson slide shows only its title while it loads.

import type { ReactNode } from 'react';
import { assignmentTitle, type Assignment } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { minutesOfTasks } from '../../../lessons/schedule.ts';
import { ReviewSlideView } from '../review/review-slide-view.tsx';
import { CountdownView } from './countdown-view.tsx';
import { SlideFrame, Statement } from '../present/slide-frame.tsx';
import { IntroSlide, PrimerSlide } from './intro-slides.tsx';
import { slideName, type Slide } from './slides.ts';
import { SummarySlide } from './summary-slide.tsx';
import { TaskSlide } from './task-slide.tsx';
import { WelcomeSlide } from './welcome-slide.tsx';

interface Props {
  readonly slide: Slide;
  readonly assignment: Assignment;
}

export function SlideView({ slide, assignment }: Props): ReactNode {
  const countdown = (minutes: number): ReactNode => (
    <CountdownView plan={assignment.id} slide={slide.id} minutes={minutes} />
  );
  switch (slide.kind) {
    case 'welcome':
      return <WelcomeSlide assignment={assignment} />;
    case 'intro':
      return <IntroSlide title={slideName(slide)} />;
    case 'primer':
      return <PrimerSlide title={slideName(slide)} />;
    case 'summary':
      return <SummarySlide schedule={slide.schedule} />;
    case 'lesson':
      return <SlideFrame title={slideName(slide)} />;
    case 'practice':
      return <TaskSlide slide={slide}>{countdown(minutesOfTasks(slide.slot))}</TaskSlide>;
    case 'homework':
      return <TaskSlide slide={slide} />;
    case 'discussion':
      return (
        <SlideFrame title={t('What do you think?')}>
          <Statement>{slide.question()}</Statement>
        </SlideFrame>
      );
    case 'break':
      return <SlideFrame title={slideName(slide)}>{countdown(slide.minutes)}</SlideFrame>;
    case 'review':
      return <ReviewSlideView slide={slide.review} assignment={assignment} />;
    case 'end':
      return (
        <SlideFrame title={assignmentTitle(assignment)}>
          <Statement>{t('That’s all. Thank you!')}</Statement>
          <p className="slide-note">{t('This is the last slide. Esc ends the talk.')}</p>
        </SlideFrame>
      );
  }
}
