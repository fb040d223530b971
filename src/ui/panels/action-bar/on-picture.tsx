// Adds what every workbench view shares: its gestures, and the outline around an action's target.

import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { versionsOfKey } from '../../../projections/topics/transactions/key-home.ts';
import { clientToAsk } from '../../actions/key-requests.ts';
import { openForm } from '../../actions/touch.ts';
import { keyThing, thingOf } from '../../state/selection/things.ts';
import { select, useViewer, type Target } from '../../state/selection/viewer-store.ts';
import { useModel, useLive } from '../../state/cluster/live.ts';
import { AimMark } from './aim-mark.tsx';
import { usePictureGestures } from './use-picture-gestures.ts';

/** Positions are measured relative to this component's parent element. */
export function OnPicture(): ReactNode {
  const [frame, setFrame] = useState<Element | null>(null);
  const selection = useViewer((viewer) => viewer.selection);
  usePictureGestures();
  useDraftOpensForm();
  useSampleStaysSelected(useMemo(() => thingOf(selection), [selection]));
  return frame === null ? (
    <span hidden ref={(marker) => void (marker && setFrame(marker.parentElement))} />
  ) : (
    <AimMark frame={frame} />
  );
}

/** A sample key stays selected when it changes between raw and transactional, in either direction of time. */
function useSampleStaysSelected(thing: Target | null): void {
  const moved = useModel(
    (world) => {
      if (thing?.type !== 'key') return null;
      const { key, space } = thing;
      const { raw, converted } = world.samples;
      if (converted.includes(key)) return space === 'raw' ? keyThing(key) : null;
      const isOnlyRaw = raw.includes(key) && versionsOfKey(world, key) === null;
      return isOnlyRaw && space !== 'raw' ? keyThing(key, 'raw') : null;
    },
    [thing],
  );
  useEffect(() => {
    if (moved !== null && useViewer.getState().selection !== null) select(moved);
  }, [moved]);
}

/** Dragging one account onto another asks for the amount in a client's form. */
function useDraftOpensForm(): void {
  const { source } = useLive();
  useEffect(
    () =>
      useViewer.subscribe(({ draft }, before) => {
        const client =
          draft !== before.draft && draft?.asks ? clientToAsk(source.world) : undefined;
        if (client !== undefined) openForm(client);
      }),
    [source],
  );
}
