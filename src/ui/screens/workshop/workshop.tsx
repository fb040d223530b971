// Presents a workshop plan or a class review. This frame stays mounted while slides and lessons change inside it, so the
// presentation's keys, buttons and spotlight keep working between slides.

import { useEffect, useLayoutEffect, useMemo, type ReactNode } from 'react';
import { must } from '../../../base/assert.ts';
import { asWork } from '../../../browser/protocol/pending-work.ts';
import type { Assignment } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { meetingNamed, PLAN_IDS, type Meeting } from '../../../lessons/plans.ts';
import { assignmentOf, scheduleOf } from '../../../lessons/schedule.ts';
import { refuseAddress } from '../../actions/cluster-screen.ts';
import { playScene } from '../../actions/lesson/scene-player.ts';
import { hasThread } from '../../actions/lesson/scene-threads.ts';
import { showSlide } from '../../actions/lesson/presentation-slides.ts';
import { stopPresenting } from '../../actions/lesson/presentation.ts';
import { KeepsPicture, LastPicture } from '../../components/last-picture.tsx';
import { Loading } from '../../components/loading.tsx';
import { isCurrent, useNavigation } from '../../navigation/navigate.ts';
import type { RouteTo } from '../../navigation/route.ts';
import { useUpdates } from '../../platform/updates.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { reportFailure, useViewer } from '../../state/selection/viewer-store.ts';
import { carriedAssignment, useAssignments } from '../gradebook/assignments-store.ts';
import { PresentationControls } from '../present/presentation-controls.tsx';
import { usePreparedSlides } from '../review/prepared-slides.ts';
import { useReviewSlides } from '../review/use-review-slides.ts';
import { listenForHandIns } from './dropped-hand-ins.ts';
import { Outline, SlideProgress } from './outline.tsx';
import { SlideView } from './slide-view.tsx';
import { indexOfSlide, slidesOf, slidesOfReview, type Slide } from './slides.ts';
import { saveTalkPlace } from './talk-place.ts';
import { isLoading, turnSlide } from './turn-slide.ts';

interface Props {
  readonly route: RouteTo<'slides'>;
  /** The page's usual screen, which draws the open lesson or says why it failed. */
  readonly lesson: ReactNode;
  /** The Help dialog for non-lesson slides. The `lesson` screen has its own. */
  readonly help: ReactNode;
}

export function Workshop(props: Props): ReactNode {
  const { assignment: id, onlyReview } = props.route;
  const meeting = meetingNamed(id);
  const stored = useAssignments(({ all }) => all.find((each) => each.id === id));
  const assignment = useMemo(() => {
    // Prefer the assignment in the class file to the one stored in this browser, because it is what the students have.
    const embedded = carriedAssignment();
    const inFile = embedded?.ok && embedded.assignment.id === id ? embedded.assignment : undefined;
    const preferred = onlyReview ? (stored ?? inFile) : (inFile ?? stored);
    return preferred ?? (meeting && assignmentOf(meeting));
  }, [id, onlyReview, stored, meeting]);
  const isKnown = assignment !== undefined && (onlyReview === true || meeting !== undefined);
  useEffect(() => {
    if (isKnown) return;
    const reason = onlyReview
      ? t('This browser does not have that assignment. Open its file in the Gradebook first.')
      : t('There is no such plan. Use one of: {plans}.', { plans: PLAN_IDS });
    refuseAddress(t('this address'), reason);
    stopPresenting();
  }, [isKnown, onlyReview]);
  if (!isKnown) return null;
  return <Slides {...props} assignment={assignment} meeting={onlyReview ? undefined : meeting} />;
}

interface SlidesProps extends Props {
  readonly assignment: Assignment;
  /** The workshop session to present, or undefined to present only the class review. */
  readonly meeting: Meeting | undefined;
}

function Slides({ route, lesson, help, assignment, meeting }: SlidesProps): ReactNode {
  const reviews = useReviewSlides(assignment);
  const schedule = useMemo(() => meeting && scheduleOf(meeting, assignment), [meeting, assignment]);
  const slides = schedule ? slidesOf(schedule, reviews) : slidesOfReview(reviews);
  const slide = must(slides[indexOfSlide(slides, route.slide)], 'a slide');
  useSlideEntry(route, slide);
  const isMidway = slide !== slides[0] && slide !== slides.at(-1);
  useEffect(() => {
    if (meeting !== undefined) saveTalkPlace(route, isMidway);
  }, [meeting, route, isMidway]);
  usePreparedSlides(reviews, route.present && slide.kind === 'review' ? slide.review : undefined);
  // Review slides handle drops themselves.
  const takesDrops = route.present === true && slide.kind !== 'review';
  useEffect(
    () => (takesDrops ? listenForHandIns(assignment) : undefined),
    [takesDrops, assignment],
  );
  const hasLoaded = !useScene(isLoading);
  const hasFailed = useViewer(({ failure }) => failure !== null);
  const isStalled = useUpdates((updates) => updates.isStalled);
  if (route.present !== true)
    return (
      <>
        <Outline slides={slides} slide={slide} assignment={assignment} isReview={!meeting} />
        {help}
      </>
    );
  const isLesson = slide.kind === 'lesson';
  const isWaiting = isLesson && !hasLoaded && !hasFailed && !isStalled;
  // Consecutive replays share their component, which keeps the picture of one until the next is ready.
  const isReplay = slide.kind === 'review' && slide.review.kind === 'replay';
  const view = (
    <main className="workshop-slide">
      <Loading key={isReplay ? 'replay' : slide.id} shows={slide.id}>
        <SlideView slide={slide} assignment={assignment} />
      </Loading>
    </main>
  );
  return (
    <div className="workshop" data-slide={slide.id} data-kind={slide.kind}>
      <KeepsPicture awaited={isWaiting ? slide.id : null}>
        {isWaiting ? <LastPicture>{view}</LastPicture> : isLesson ? lesson : view}
      </KeepsPicture>
      {(isWaiting || !isLesson) && help}
      <footer>
        {meeting && <SlideProgress slides={slides} slide={slide} />}
        <PresentationControls turn={(direction) => turnSlide(slides, direction)} />
      </footer>
    </div>
  );
}

/** Starts the slide's lesson, and corrects the URL if it names a slide that does not exist. */
function useSlideEntry(route: RouteTo<'slides'>, slide: Slide): void {
  const visit = useNavigation((navigation) => navigation.visit);
  const scene = slide.kind === 'lesson' ? slide.scene : null;
  // Redirect an unknown slide id, unless it is a review slide, which may come back once the submissions are regraded.
  const isUnknownSlide = (route.slide ?? slide.id) !== slide.id && slide.kind !== 'review';
  useLayoutEffect(() => {
    if (!isCurrent(visit)) return;
    if (isUnknownSlide) showSlide(slide.id);
    else if (scene !== null && !hasThread(visit))
      asWork('route', playScene(scene, route.place ?? {})).catch(reportFailure);
  }, [visit, isUnknownSlide, slide.id, scene, route.place]);
}
