// Replays a review slide's run in a worker to produce its film (the replay's frames). Leaving the slide stops the worker.

import { useEffect, useState } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { startReplays } from '../../../browser/page/replays.ts';
import type { Film } from '../../../grading/review-film.ts';
import type { StudentRun } from '../../../grading/review-runs.ts';
import type { Scene } from '../../../scenes/scene-format.ts';

/** `unavailable` means that `filmOf` refused the run, and `failed` that the worker failed. */
export type Filming = Film | 'loading' | 'unavailable' | 'failed';

export function useFilm(scene: Scene, run: StudentRun | null): Filming {
  const [wanted, setWanted] = useState({ scene, run });
  const [film, setFilm] = useState<Filming>('loading');
  // A late hand-in rebuilds the review, which must not restart a replay of the same run.
  if (!equalPlain(wanted, { scene, run })) {
    setWanted({ scene, run });
    setFilm('loading');
  }
  useEffect(() => {
    let isWanted = true;
    const thread = startReplays();
    thread
      .then(({ call }) => call.filmOf(wanted.scene, wanted.run))
      .then(
        (made) => isWanted && setFilm(made ?? 'unavailable'),
        () => isWanted && setFilm('failed'),
      );
    return () => {
      isWanted = false;
      thread.then(({ end }) => end()).catch(() => undefined);
    };
  }, [wanted]);
  return film;
}
