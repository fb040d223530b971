// Renders any workshop slide. Presentation mode draws lessons, so a lesson slide is only a title, shown while it loads
// if no slide came before.

import type { ReactNode } from 'react';
import { assignmentTitle, type Assignment } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { minutesOfTasks, type Slot } from '../../../lessons/schedule.ts';
import { ReviewSlideView } from '../review/review-slide-view.tsx';
import { CountdownView } from './countdown-view.tsx';
import { SlideFrame, Statement, ShrinkToFit } from '../present/slide-frame.tsx';
import { IntroSlide, PrimerSlide } from './intro-slides.tsx';
import { slideName, type Slide } from './slides.ts';
import { isBrief, summarizeMeeting } from '../../../lessons/plan-summary.ts';
import { Sketch } from '../course/sketches.tsx';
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

/** A workshop plan's last slide, which lists the chapters covered and what each one taught. */
function SummarySlide({ schedule }: { readonly schedule: readonly Slot[] }): ReactNode {
  const chapters = summarizeMeeting(schedule);
  return (
    <SlideFrame title={t('What we saw today')}>
      <ShrinkToFit>
        <div
          className="slide-summary"
          data-chapters={chapters.length}
          data-brief={isBrief(chapters.length) || undefined}
        >
          {chapters.map(({ chapter, points }) => (
            <section key={chapter.id}>
              <header>
                <Sketch chapter={chapter.id} />
                <h2>{chapter.title()}</h2>
              </header>
              <ul>
                {points.map((point) => (
                  <li key={point}>{point}</li>
                ))}
              </ul>
            </section>
          ))}
        </div>
      </ShrinkToFit>
    </SlideFrame>
  );
}
