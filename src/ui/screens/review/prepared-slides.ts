// Computes what the review slides show: a replay's film (its frames), and a fix for a puzzle that nobody solved. Each is
// started while an earlier slide is on screen.

import { useEffect } from 'react';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { aheadInThread } from '../../../browser/page/replays.ts';
import { asWork } from '../../../browser/protocol/pending-work.ts';
import type { Film } from '../../../grading/review-film.ts';
import type { ReviewedRun, StudentRun } from '../../../grading/review-runs.ts';
import { checkPuzzle } from '../../../puzzles/judge-puzzle.ts';
import type { Puzzle, PuzzleFix } from '../../../puzzles/puzzle.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { preparedRuns, type Prepared } from '../../state/view/prepared-runs.ts';
import { useBusy } from '../gradebook/gradebook-store.ts';
import type { ReviewSlide } from './use-review-slides.ts';

interface FilmRequest {
  readonly scene: Scene;
  readonly run: StudentRun | null;
}

export const replayedScene = ({ run, task }: ReviewedRun): Scene => run?.scene ?? task.scene;

const filmRequestOf = (replay: ReviewedRun): FilmRequest => ({
  scene: replayedScene(replay),
  run: replay.run,
});

const films = preparedRuns(({ scene, run }: FilmRequest, ahead) =>
  aheadInThread((call) => call.filmOf(scene, run), ahead),
);

const fixes = preparedRuns(async (puzzle: Puzzle, { signal }) => {
  const search = checkPuzzle(puzzle, { threads: experimentThreads(), signal });
  return (await asWork('schedule', search)).fix;
});

/** The result is null if the run cannot be shown (see `filmOf`). */
export const useFilm = (replay: ReviewedRun): Prepared<Film | null> =>
  films.usePrepared(filmRequestOf(replay));

export const useSearchedFix = (puzzle: Puzzle): Prepared<PuzzleFix | null> =>
  fixes.usePrepared(puzzle);

const filmFor = (slide: ReviewSlide | undefined): FilmRequest | null =>
  slide?.kind === 'replay' ? filmRequestOf(slide.replay) : null;

const puzzleFor = (slide: ReviewSlide | undefined): Puzzle | null =>
  slide?.kind === 'puzzle' && slide.tally.fixes.length === 0 ? slide.tally.task.puzzle : null;

/** Two are prepared, so that a presenter can skip one slide without waiting. */
const AHEAD = 2;

/** Prepares the slide on screen and those after it. `shown` is undefined outside the review. */
export function usePreparedSlides(
  slides: readonly ReviewSlide[],
  shown: ReviewSlide | undefined,
): void {
  // While submissions are being graded, the later slides keep changing and the cores are in use.
  const isBusy = useBusy();
  useEffect(() => {
    const later = shown === undefined || isBusy ? [] : slides.slice(slides.indexOf(shown) + 1);
    films.prepare(filmFor(shown), later.flatMap((each) => filmFor(each) ?? []).slice(0, AHEAD));
    fixes.prepare(puzzleFor(shown), later.flatMap((each) => puzzleFor(each) ?? []).slice(0, AHEAD));
  }, [slides, shown, isBusy]);
  useEffect(() => () => [films, fixes].forEach(({ prepare }) => prepare(null)), []);
}
