// Replays a review slide's run in a worker to produce its film (the replay's frames). Leaving the slide stops the worker.

import { useEffect, useState } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { startReplays } from '../../../browser/page/replays.ts';
import type { Film } from '../../../grading/review-film.ts';
import type { StudentRun } from '../../../grading/review-runs.ts';
import type { Scene } from '../../../scenes/scene-format.ts';

/** `unavailable` means that `filmOf` rejected the run, and `failed` means that the worker failed. */
export type FilmState = Film | 'loading' | 'unavailable' | 'failed';

export function useFilm(scene: Scene, run: StudentRun | null): FilmState {
  const [request, setRequest] = useState({ scene, run });
  const [film, setFilm] = useState<FilmState>('loading');
  // Compare by value, so that the replay does not restart when a late submission rebuilds the review.
  if (!equalPlain(request, { scene, run })) {
    setRequest({ scene, run });
    setFilm('loading');
  }
  useEffect(() => {
    let isCurrent = true;
    const thread = startReplays();
    thread
      .then(({ call }) => call.filmOf(request.scene, request.run))
      .then(
        (result) => isCurrent && setFilm(result ?? 'unavailable'),
        () => isCurrent && setFilm('failed'),
      );
    return () => {
      isCurrent = false;
      thread.then(({ end }) => end()).catch(() => undefined);
    };
  }, [request]);
  return film;
}
