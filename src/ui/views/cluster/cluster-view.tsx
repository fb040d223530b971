// The Cluster tab, which shows either the whole cluster or one Region. Pinned keys are shown as bank accounts.

import { useMemo, type ReactNode } from 'react';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import type { ViewProps } from '../../drawing/view-props.ts';
import { useInScene, tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { usePinned, useManyRegions } from '../../state/view/use-view.ts';
import { useRegionShown } from '../../state/view/regions-shown.ts';
import { BankFooter } from './bank-footer.tsx';
import { BankHeader } from './bank-header.tsx';
import { t } from '../../../language/translate.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import { unfocusAction } from '../../actions/table/picture-actions.ts';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { ActionButton } from '../controls/action-button.tsx';
import { ClusterPicture } from './cluster-picture.tsx';
import { RegionHeader } from './region-header.tsx';
import { useLessonOptions } from './use-lesson-options.ts';
import type { PictureTopic } from '../../../projections/pictures/cluster/topics/topic.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';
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
    detail: 'usual',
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
}

/** The title above the whole-cluster picture. */
function ClusterHeader({ phone, isInCorner, hasTraffic }: Props): ReactNode {
  const count = useModel(countRegions);
  const focus = useViewer((viewer) => viewer.region);
  const unfocus = focus === null ? null : unfocusAction(focus);
  const isInScene = useInScene();
  // On a phone, drop the title during a lesson or under traffic, to make room for the picture.
  if ((isInScene || hasTraffic) && phone && unfocus === null) return null;
  return (
    <PictureHead
      isInCorner={isInCorner}
      title={
        <span className={hasTraffic ? 'above-traffic' : undefined}>
          {t('{count, plural, one {# Region} other {# Regions}}', { count })}
        </span>
      }
    >
      {unfocus === null ? undefined : (
        <ActionButton look="plain small" hint={unfocus.title} action={unfocus} />
      )}
    </PictureHead>
  );
}
