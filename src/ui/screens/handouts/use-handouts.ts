// Builds handouts by running lessons in a worker, because a lesson's names and numbers are known only after it runs.

import { useEffect } from 'react';
import { create } from 'zustand';
import { buildHandouts } from '../../../browser/page/replays.ts';
import type { Handout } from '../../../scenes/handout.ts';
import type { Read } from '../../../lab/recording/recording-format.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';

export type HandoutResult = Read<{ readonly handout: Handout }>;

/** The handouts by lesson id, added as each lesson finishes. */
const useResults = create<Readonly<Record<string, HandoutResult>>>()(() => ({}));

export function useHandouts(scenes: readonly Scene[]): Readonly<Record<string, HandoutResult>> {
  useEffect(() => {
    const stop = new AbortController();
    const missing = scenes.filter(({ id }) => useResults.getState()[id] === undefined);
    const onResult = ({ id }: Scene, result: HandoutResult) =>
      useResults.setState({ [id]: result });
    if (missing.length > 0)
      buildHandouts(missing, { onReady: onResult, signal: stop.signal }).catch(reportFailure);
    return () => {
      stop.abort();
      // Clear the cache, because a custom lesson may change before the next use.
      useResults.setState({}, true);
    };
  }, [scenes]);
  return useResults();
}
