// Renders the Freshness figure, which explains stale and follower reads, below the cluster picture if that also fits.

import { useMemo, type ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { FreshnessFacts } from '../../../../projections/pictures/figures/freshness/freshness-facts.ts';
import { FRESHNESS } from '../../../../projections/pictures/figures/freshness/freshness-figure.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { px } from '../../../drawing/place.ts';
import type { ViewProps } from '../../../drawing/view-props.ts';
import { DetachedContext } from '../../../state/selection/detached.ts';
import { ClusterPicture } from '../../cluster/cluster-picture.tsx';
import { useLessonOptions } from '../../cluster/use-lesson-options.ts';
import type { Arrow } from '../../cluster/layout/lines.ts';
import { useFigureOptions } from '../figure-view.tsx';
import { useFacts, useTriedRun } from '../use-figure.ts';
import { FreshnessLanes } from './freshness-drawing.tsx';

const MIN_HEIGHTS = { cluster: 262, lanes: 232, replica: 30 };
/** The cluster picture is shifted down into the figure's top margin. */
const MARGIN = 10;

/** A finished read has no message in flight, so its path across the cluster is drawn as an arrow. */
const arrowsOf = ({ follower, leader }: NonNullable<FreshnessFacts['detour']>): Arrow[] => [
  {
    from: follower,
    to: leader,
    words: t('{follower} asks {leader}', {
      follower: nodeName(follower),
      leader: nodeName(leader),
    }),
    tone: 'replication',
  },
];

export function FreshnessView(props: ViewProps): ReactNode {
  const { width, height, phone } = props;
  const lesson = useLessonOptions();
  // Draw the cluster from the same trial run as the lanes, because the live cluster catches up only after the drag stops.
  const run = useTriedRun();
  const trial = useMemo(() => run && { world: run.world, at: run.now }, [run]);
  const facts = useFacts(FRESHNESS, useFigureOptions('freshness')) as FreshnessFacts;
  const replicas = facts.showsReplicas ? facts.replicas.length : 0;
  const spare = height - MIN_HEIGHTS.cluster - MIN_HEIGHTS.lanes - replicas * MIN_HEIGHTS.replica;
  const top = spare < 0 || phone ? 0 : Math.round(MIN_HEIGHTS.cluster + spare / 2);
  return (
    <>
      {top > 0 && (
        <DetachedContext value={trial ?? null}>
          <div style={{ position: 'relative', top: px(MARGIN) }}>
            <ClusterPicture
              {...lesson}
              {...(facts.detour && { arrows: arrowsOf(facts.detour) })}
              width={width}
              height={top}
              marksNews={false}
            />
          </div>
        </DetachedContext>
      )}
      <div style={{ position: 'absolute', top: px(top) }}>
        <FreshnessLanes {...props} height={height - top} />
      </div>
    </>
  );
}
