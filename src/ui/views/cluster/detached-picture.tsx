// Draws the cluster at a given moment, for a dialog. Clicks only call `onNode` or open a column, and never change the cluster.

import { useMemo, type ReactNode } from 'react';
import { DetachedContext, type Detached } from '../../state/selection/detached.ts';
import { FittedPicture, type FittedOptions } from './fitted-picture.tsx';

export function DetachedPicture({ world, at, ...options }: FittedOptions & Detached): ReactNode {
  const detached = useMemo(() => ({ world, at }), [world, at]);
  return (
    <DetachedContext value={detached}>
      <FittedPicture {...options} />
    </DetachedContext>
  );
}
