// The tab Cluster at both of its depths: the whole cluster, or one Region. With pinned keys, it shows the bank.

import type { ReactNode } from 'react';
import type { ViewProps } from '../../drawing/view-props.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { usePinned } from '../../state/view/pins.ts';
import { useManyRegions, useRegionShown } from '../../state/view/use-view.ts';
import { BankStage } from '../bank/bank-stage.tsx';
import { RegionHead } from '../cards/region-head.tsx';
import { ClusterHead } from './cluster-head.tsx';
import { ClusterPicture } from './cluster-picture.tsx';
import { OneRegion } from './one-region.tsx';

/** A lesson with one Region has a picture of its own, with the logs beside it. */
export function useIsLessonRing(view: ViewProps['name']): boolean {
  const hasMany = useManyRegions();
  return useInScene() && view === 'ring' && !hasMany;
}

export function ClusterView({ name, width, height, phone }: ViewProps): ReactNode {
  const region = useRegionShown();
  const pinned = usePinned();
  const isLessonRing = useIsLessonRing(name);
  // A phone has no room for a title that says nothing new.
  const hasTitle = useManyRegions() || !phone;
  const isWhole = name === 'weave';
  const room = { width, height, phone };
  if (pinned.length > 0) return <BankStage {...room} keys={pinned} />;
  if (isLessonRing) return <OneRegion {...room} />;
  // Both depths share one element, so that its cards glide from one layout to the other.
  return (
    <>
      {isWhole ? <ClusterHead /> : hasTitle && <RegionHead />}
      <ClusterPicture width={width} height={height} region={isWhole ? null : region} />
    </>
  );
}
