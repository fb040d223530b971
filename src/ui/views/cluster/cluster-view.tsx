// The tab Cluster at both of its depths: the whole cluster, or one Region. With pinned keys, it shows the bank.

import type { ReactNode } from 'react';
import type { ViewProps } from '../../drawing/view-props.ts';
import { usePinned } from '../../state/view/pins.ts';
import { useManyRegions, useRegionShown } from '../../state/view/use-view.ts';
import { BankStage } from '../bank/bank-stage.tsx';
import { RegionHead } from '../cards/region-head.tsx';
import { ClusterHead } from './cluster-head.tsx';
import { ClusterPicture } from './cluster-picture.tsx';
import { OneRegion } from './one-region.tsx';

export function ClusterView({ name, width, height, phone }: ViewProps): ReactNode {
  const region = useRegionShown();
  const pinned = usePinned();
  const hasMany = useManyRegions();
  const isWhole = name === 'weave';
  const room = { width, height, phone };
  if (pinned.length > 0) return <BankStage {...room} keys={pinned} />;
  if (!isWhole && !hasMany) return <OneRegion {...room} />;
  // Both depths share one element, so that its cards glide from one layout to the other.
  return (
    <>
      {isWhole ? <ClusterHead /> : <RegionHead />}
      <ClusterPicture {...room} region={isWhole ? null : region} />
    </>
  );
}
