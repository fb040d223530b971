// Draws the cluster at a given moment, for a dialog. Clicks only call `onNode` or open a row; they never change the cluster.

import { useMemo, useState, type ReactNode } from 'react';
import type { RegionId } from '../../../tikv/ids.ts';
import { DetachedContext, type Detached } from '../../state/selection/detached.ts';
import { FittedPicture, type FittedOptions } from './fitted-picture.tsx';

type Props = FittedOptions & Pick<Detached, 'world' | 'at'>;

export function DetachedPicture({ world, at, regions, ...options }: Props): ReactNode {
  const [opened, openRow] = useState<RegionId | null>(null);
  const detached = useMemo(() => ({ world, at, openRow }), [world, at]);
  const open = useMemo(() => [opened ?? [], regions ?? []].flat(), [opened, regions]);
  return (
    <DetachedContext value={detached}>
      <FittedPicture {...options} regions={open} />
    </DetachedContext>
  );
}
