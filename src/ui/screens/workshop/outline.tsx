// Shows a presentation's position in its workshop plan: as a small indicator on each slide, and as a full outline page
// after Esc. The projector may still be on, so that page has no answers, names or scores.

import { useLayoutEffect, type ReactNode } from 'react';
import { assignmentTitle, type Assignment } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { linkTo, toTeachers } from '../../actions/lesson/exit-links.ts';
import { showSlide } from '../../actions/lesson/presentation-slides.ts';
import { startPresenting, resumeWithF5 } from '../../actions/lesson/presentation.ts';
import { Button } from '../../components/button.tsx';
import { offersTeaching } from '../../navigation/page-meta.ts';
import { teachersPageName } from '../../navigation/page-names.ts';
import { SplitPage } from '../bars/split-page.tsx';
import { LearnBar } from '../bars/learn-bar.tsx';
import { indexOfSlide, outlineOf, slideName, type Slide } from './slides.ts';
import { tasksHeading } from './task-slide.tsx';

interface Props {
  readonly slides: readonly Slide[];
  readonly slide: Slide;
}

export function SlideProgress({ slides, slide }: Props): ReactNode {
  const outline = outlineOf(slides);
  const index = indexOfSlide(outline, slide.id);
  return (
    <div className="workshop-place">
      <div aria-hidden="true">
        {outline.map(({ id }, i) => (
          <span key={id} data-reached={i <= index || undefined} />
        ))}
      </div>
      <p aria-live="polite">
        {index + 1}/{outline.length} · {slideName(slide)}
      </p>
    </div>
  );
}

interface OutlineProps extends Props {
  readonly assignment: Assignment;
  readonly isReview: boolean;
}

export function Outline({ slides, slide, assignment, isReview }: OutlineProps): ReactNode {
  useLayoutEffect(resumeWithF5, []);
  const outline = outlineOf(slides);
  const current = outline[indexOfSlide(outline, slide.id)];
  const toGradebook = linkTo(teachersPageName('gradebook'), {
    screen: 'teachers',
    page: 'gradebook',
  });
  const back = isReview ? toGradebook : offersTeaching() ? toTeachers() : null;
  const presentFrom = (chosen: Slide): void => {
    if (chosen !== current) showSlide(chosen.id);
    startPresenting();
  };
  return (
    <SplitPage
      bar={<LearnBar back={back} title={t('Talk')} />}
      label={t('Talk')}
      words={
        <>
          <h1 className="workshop-name">{assignmentTitle(assignment)}</h1>
          <p className="desk-note">{t('Current slide: {slide}', { slide: slideName(slide) })}</p>
          <div>
            <Button look="primary" icon="stage" aria-keyshortcuts="F5" onClick={startPresenting}>
              {t('Resume the talk')}
            </Button>
          </div>
          <p className="desk-note">
            {t('F5 also resumes the talk. To continue elsewhere, choose a slide.')}
          </p>
        </>
      }
    >
      <div className="desk-sheet">
        <ol className="workshop-outline">
          {outline.map((each, i) => (
            <li key={each.id}>
              <button
                type="button"
                aria-current={each === current}
                onClick={() => presentFrom(each)}
              >
                <span>{i + 1}</span> <b>{slideName(each)}</b>{' '}
                <span>
                  {each.kind === 'discussion' && each.question()}
                  {'block' in each && tasksHeading(each)}
                </span>
              </button>
            </li>
          ))}
        </ol>
      </div>
    </SplitPage>
  );
}
