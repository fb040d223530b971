// The tab Cluster at both of its depths: the whole cluster, or one Region. With pinned keys, it shows the bank.

import type { ReactNode } from 'react';
import type { ViewProps } from '../../drawing/view-props.ts';
import { usePanels } from '../../state/selection/panels.ts';
import { useHasVerdict } from '../../state/selection/picture-verdict.tsx';
import { usePinned } from '../../state/view/pins.ts';
import { useManyRegions, useRegionShown } from '../../state/view/use-view.ts';
import { BankStage } from '../bank/bank-stage.tsx';
import { ClusterHead } from './cluster-head.tsx';
import { ClusterPicture } from './cluster-picture.tsx';
import { RegionHead } from './region-head.tsx';
import { RegionVerdict } from './region-verdict.tsx';
import { useLessonOptions } from './use-lesson-options.ts';

export function ClusterView({ name, width, height, phone }: ViewProps): ReactNode {
  const region = useRegionShown();
  const pinned = usePinned();
  const lesson = useLessonOptions();
  const hasNumbers = usePanels(({ drawer }) => drawer.includes('logs'));
  // A phone has no room for a title that says nothing new, and the first lessons come before the word “Region”.
  const hasTitle = useManyRegions() || (!phone && lesson.cast !== 'clients');
  const hasVerdict = useHasVerdict();
  const isWhole = name === 'weave';
  const room = { width, height, phone };
  if (pinned.length > 0) return <BankStage {...room} keys={pinned} />;
  // Both depths share one element, so that its cards glide from one layout to the other.
  return (
    <>
      {isWhole ? <ClusterHead /> : hasTitle && <RegionHead />}
      <ClusterPicture
        width={width}
        height={height}
        region={isWhole ? null : region}
        detail={hasNumbers ? 'numbers' : 'usual'}
        hasSentence={!hasVerdict}
        {...lesson}
      />
      {hasVerdict && !isWhole && <RegionVerdict detail={lesson.detail} />}
    </>
  );
}
