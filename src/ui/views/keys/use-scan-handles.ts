// Connects the key map's iterator to the Seek and Next handles of a lesson step, so that the step's commands can run the
// same scan in the cluster.

import { useMemo } from 'react';
import { bytesOf } from '../../../base/bytes.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { figureHandlesOf } from '../figures/use-figure.ts';
import type { Cursor } from './map-model.ts';

/** Returns null unless the step has a Seek handle. Without a Next handle, the scan reads one key. */
export function useScanHandles(): [Cursor, (to: Cursor) => void] | null {
  const state = useScene();
  return useMemo(() => {
    const handles = figureHandlesOf(state);
    const seek = handles.find(({ place }) => place === 'seek');
    const next = handles.find(({ place }) => place === 'next');
    if (seek === undefined) return null;
    const move = ({ key, count }: Cursor): void => {
      const sought = seek.values.find((value) => bytesOf(String(value)) === key);
      if (sought === undefined) return;
      // Set the count first, or a scan would run from the new key with the old count.
      if (next?.values.includes(count) && count !== next.value) next.move(count);
      if (sought !== seek.value) seek.move(sought);
    };
    const key = bytesOf(String(seek.value ?? ''));
    return [{ space: 'raw', key, count: Number(next?.value ?? 1) }, move];
  }, [state]);
}
