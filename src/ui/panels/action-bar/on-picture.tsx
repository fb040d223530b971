// Adds what every workbench view shares: its gestures, and the outline around an action's target.

import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { versionsOfKey } from '../../../projections/topics/transactions/key-lookup.ts';
import { clientToAsk } from '../../actions/key-requests.ts';
import { openForm } from '../../actions/apply-tool.ts';
import { keyEntity, entityOf } from '../../state/selection/entities.ts';
import { select, useViewer, type Entity } from '../../state/selection/viewer-store.ts';
import { useModel, useLive } from '../../state/cluster/live.ts';
import { TargetOutline } from './target-outline.tsx';
import { usePictureGestures } from './use-picture-gestures.ts';

/** Positions are measured relative to this component's parent element. */
export function OnPicture(): ReactNode {
  const [frame, setFrame] = useState<Element | null>(null);
  const selection = useViewer((viewer) => viewer.selection);
  usePictureGestures();
  useDraftOpensForm();
  useSampleStaysSelected(useMemo(() => entityOf(selection), [selection]));
  return frame === null ? (
    <span
      hidden
      ref={(marker) => {
        if (marker) setFrame(marker.parentElement);
      }}
    />
  ) : (
    <TargetOutline frame={frame} />
  );
}

/** Keeps a sample key selected when it is converted from raw to transactional, or when the user rewinds past that point. */
function useSampleStaysSelected(entity: Entity | null): void {
  const moved = useModel(
    (world) => {
      if (entity?.type !== 'key') return null;
      const { key, space } = entity;
      const { raw, converted } = world.samples;
      if (converted.includes(key)) return space === 'raw' ? keyEntity(key) : null;
      const isOnlyRaw = raw.includes(key) && versionsOfKey(world, key) === null;
      return isOnlyRaw && space !== 'raw' ? keyEntity(key, 'raw') : null;
    },
    [entity],
  );
  useEffect(() => {
    if (moved !== null && useViewer.getState().selection !== null) select(moved);
  }, [moved]);
}

/** Opens a client's form to ask for the amount when the user drags one account onto another. */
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
