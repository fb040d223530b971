// The Cluster tab, which shows either the whole cluster or one Region. Pinned keys are shown as bank accounts.

import { useMemo, type ReactNode } from 'react';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import type { ViewProps } from '../../drawing/view-props.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { usePanels } from '../../state/selection/panels.ts';
import { usePinned, useManyRegions } from '../../state/view/use-view.ts';
import { useRegionShown } from '../../state/view/regions-shown.ts';
import { BankFooter } from './bank-footer.tsx';
import { BankHeader } from './bank-header.tsx';
import { ClusterHeader } from './cluster-header.tsx';
import { ClusterPicture } from './cluster-picture.tsx';
import { RegionHeader } from './region-header.tsx';
import { useLessonOptions } from './use-lesson-options.ts';
import { TopicHeader } from './topic-header.tsx';
import { useTopicOptions } from './use-topic-options.ts';
import type { PictureOptions } from './picture-options.ts';
import { useTraffic } from './use-traffic.ts';
import { isNarrow } from './layout/layout.ts';

export function ClusterView({ name, width, height, phone }: ViewProps): ReactNode {
  const region = useRegionShown();
  const pinned = usePinned();
  const hasMany = useManyRegions();
  const lesson = useLessonOptions();
  const topicOptions = useTopicOptions();
  const hasNumbers = usePanels(({ drawer }) => drawer.includes('logs'));
  // With only one Region, omit the title on a phone to save space. Also omit it in the first lessons, which have not
  // introduced the word “Region” yet.
  const hasTitle = hasMany || (!phone && lesson.cast !== 'clients');
  const showsAllRegions = name === 'weave';
  const isInScene = useInScene();
  const isBank = pinned.length > 0 && topicOptions.topic === undefined;
  const keys = useMemo(() => pinned.map((key) => boundOf('txn', key)), [pinned]);
  const bankFooterHeight = phone ? 44 : 72;
  const footerHeight = isBank ? bankFooterHeight : 0;
  const hasCorner =
    showsAllRegions && !isBank && !topicOptions.topic?.heading && !phone && !isNarrow(width);
  const options: PictureOptions = {
    region: showsAllRegions ? null : region,
    detail: hasNumbers ? 'numbers' : 'usual',
    keys,
    hasCorner,
    canSteer: true,
    favorsLeaders: isBank,
    ...lesson,
    ...topicOptions,
  };
  const hasTraffic = useTraffic(options) !== null;
  const clusterHead = topicOptions.topic?.heading ? (
    <TopicHeader topic={topicOptions.topic} />
  ) : (
    <ClusterHeader phone={phone} isInCorner={hasCorner} hasTraffic={hasTraffic} />
  );
  const usualHead = showsAllRegions
    ? !lesson.hidesRegion && clusterHead
    : hasTitle && <RegionHeader />;
  const bankHead = !isInScene && <BankHeader keys={pinned} phone={phone} />;
  // Use the same element for the whole cluster and for a single Region, so that the cards animate between the two
  // layouts.
  return (
    <>
      {isBank && (showsAllRegions || !hasMany) ? bankHead : usualHead}
      <ClusterPicture width={width} height={height - footerHeight} {...options} />
      {isBank && <BankFooter keys={pinned} height={footerHeight} />}
    </>
  );
}
