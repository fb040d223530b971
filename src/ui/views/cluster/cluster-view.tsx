// The tabs One Region and All Regions. With pinned keys, both show the bank.

import type { ReactNode } from 'react';
import type { ViewProps } from '../../drawing/view-props.ts';
import { usePinned } from '../../state/view/pins.ts';
import { useRegionShown } from '../../state/view/use-view.ts';
import { BankStage } from '../bank/bank-stage.tsx';
import { Unroll } from '../weave/region-transition.tsx';
import { WeavePhone } from '../weave/weave-phone.tsx';
import { WeaveView } from '../weave/weave-view.tsx';
import { OneRegion } from './one-region.tsx';

export function ClusterView({ name, width, height, phone }: ViewProps): ReactNode {
  const region = useRegionShown();
  const pinned = usePinned();
  const size = { width, height };
  if (pinned.length > 0) return <BankStage {...size} phone={phone} keys={pinned} />;
  const AllRegions = phone ? WeavePhone : WeaveView;
  return (
    <>
      {!phone && <Unroll key={name} view={name} region={region} />}
      {name === 'weave' ? <AllRegions {...size} /> : <OneRegion {...size} phone={phone} />}
    </>
  );
}
