// The Cluster tab, which shows the whole cluster, possibly with one Region's column open. Pinned keys are shown as
// bank accounts.

import { useMemo, type ReactNode } from 'react';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import type { ViewProps } from '../../drawing/view-props.ts';
import { useInScene, tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { usePinned } from '../../state/view/use-view.ts';
import { useRegionShown } from '../../state/view/regions-shown.ts';
import { BankFooter } from './bank-footer.tsx';
import { BankHeader } from './bank-header.tsx';
import { t } from '../../../language/translate.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { ClusterPicture } from './cluster-picture.tsx';
import { useControl } from './use-control.ts';
import { useLessonOptions } from './use-lesson-options.ts';
import type { PictureTopic } from '../../../projections/pictures/cluster/topics/topic.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';
import { useTopicOptions } from './use-topic-options.ts';
import type { PictureOptions } from './parts/picture-options.ts';
import { useTraffic } from './use-traffic.ts';
import { isNarrow } from './layout/layout.ts';

export function ClusterView({ name, width, height, phone }: ViewProps): ReactNode {
  const region = useRegionShown();
  const pinned = usePinned();
  const lesson = useLessonOptions();
  const topicOptions = useTopicOptions();
  const showsAllRegions = name === 'weave';
  const isInScene = useInScene();
  const isBank = pinned.length > 0 && topicOptions.topic === undefined;
  const keys = useMemo(() => pinned.map((key) => boundOf('txn', key)), [pinned]);
  const bankFooterHeight = phone ? 44 : 72;
  const footerHeight = isBank ? bankFooterHeight : 0;
  const hasCorner =
    !isBank && !lesson.prefersRing && !topicOptions.topic?.heading && !phone && !isNarrow(width);
  const options: PictureOptions = {
    region: showsAllRegions ? null : region,
    keys,
    hasCorner,
    canSteer: true,
    // The bank is about its own accounts, and a lesson's topic about its own story.
    offersRequests: !isBank && lesson.canSteer === undefined && topicOptions.topic === undefined,
    favorsLeaders: isBank,
    ...lesson,
    ...topicOptions,
  };
  const hasTraffic = useTraffic(options) !== null;
  const hasControl = useControl(options) !== undefined;
  const clusterHead = topicOptions.topic?.heading ? (
    <TopicHeader topic={topicOptions.topic} />
  ) : (
    <ClusterHeader
      phone={phone}
      isInCorner={hasCorner}
      hasTraffic={hasTraffic}
      hasControl={hasControl}
    />
  );
  // The first lessons have no title, because they have not introduced the word “Region” yet.
  const usualHead =
    (topicOptions.topic?.heading || !(lesson.hidesRegion || lesson.prefersRing)) && clusterHead;
  const bankHead = !isInScene && <BankHeader keys={pinned} phone={phone} />;
  return (
    <>
      {isBank ? bankHead : usualHead}
      <ClusterPicture width={width} height={height - footerHeight} {...options} />
      {isBank && <BankFooter keys={pinned} height={footerHeight} />}
    </>
  );
}

/** Shows the heading for a lesson topic's picture and, if the step has draggable handles, a summary of the result. */
function TopicHeader({ topic }: { readonly topic: PictureTopic }): ReactNode {
  const heading = useModel((world) => topic.heading?.(world), [topic]);
  const verdict = useModel((world) => topic.verdict?.(world), [topic]);
  const refused = useScene((state) => state.refused);
  const { phone } = useScreenKind();
  const hasHandles = useScene(tryShown) !== null;
  // On a phone, omit the heading to leave more height for the picture.
  return (
    <>
      {!phone && <PictureHead {...heading} />}
      {hasHandles && <PictureVerdict verdict={refused ?? verdict ?? ''} />}
    </>
  );
}

const countRegions = (world: World): number => mapRegions(world).length;

interface Props {
  readonly phone: boolean;
  readonly isInCorner: boolean;
  readonly hasTraffic: boolean;
  readonly hasControl: boolean;
}

/** The title above the picture. */
function ClusterHeader({ phone, isInCorner, hasTraffic, hasControl }: Props): ReactNode {
  const count = useModel(countRegions);
  // A phone needs the height for the picture.
  if (phone) return null;
  return (
    <PictureHead
      isInCorner={isInCorner}
      title={
        <span className={hasControl ? 'below-strip' : hasTraffic ? 'above-traffic' : undefined}>
          {t('{count, plural, one {# Region} other {# Regions}}', { count })}
        </span>
      }
    />
  );
}
