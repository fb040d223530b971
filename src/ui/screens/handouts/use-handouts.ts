// Builds handouts by running lessons in a worker, because the names and numbers in a lesson's text are known only after
// it runs.

import { useEffect } from 'react';
import { create } from 'zustand';
import { handOut } from '../../../browser/page/replays.ts';
import type { Handout } from '../../../scenes/handout.ts';
import type { Read } from '../../../lab/recording/recording-format.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';

export type Made = Read<{ readonly handout: Handout }>;

/** The handouts by lesson id, added as each lesson finishes. */
const useMade = create<Readonly<Record<string, Made>>>()(() => ({}));

export function useHandouts(scenes: readonly Scene[]): Readonly<Record<string, Made>> {
  useEffect(() => {
    const stop = new AbortController();
    const missing = scenes.filter(({ id }) => useMade.getState()[id] === undefined);
    const told = ({ id }: Scene, made: Made) => useMade.setState({ [id]: made });
    if (missing.length > 0) handOut(missing, { told, signal: stop.signal }).catch(reportFailure);
    return () => {
      stop.abort();
      // Clear the cache, because a custom lesson may change before the next use.
      useMade.setState({}, true);
    };
  }, [scenes]);
  return useMade();
}
