// The figure Freshness has the cluster's own picture above its lanes, if the stage is high enough for both.

import { useMemo, type ReactNode } from 'react';
import { replicasOf } from '../../../../projections/topics/cluster/questions.ts';
import { px } from '../../../drawing/place.ts';
import type { ViewProps } from '../../../drawing/view-props.ts';
import { useModel } from '../../../state/cluster/live.ts';
import { DetachedContext } from '../../../state/selection/detached.ts';
import { ClusterPicture } from '../../cluster/cluster-picture.tsx';
import { useLessonOptions } from '../../cluster/use-lesson-options.ts';
import { useTriedRun } from '../use-figure.ts';
import { FreshnessLanes } from './freshness-drawing.tsx';

const LOWEST = { cluster: 262, lanes: 232, replica: 30 };
/** The cluster moves down into the figure's own top margin. */
const MARGIN = 10;

export function FreshnessView(props: ViewProps): ReactNode {
  const { width, height, phone } = props;
  const lesson = useLessonOptions();
  // The live cluster follows a handle only once it rests, and the two halves must never disagree.
  const run = useTriedRun();
  const tried = useMemo(() => run && { world: run.world, at: run.now, openRow() {} }, [run]);
  const replicas = useModel((world, _, region) => replicasOf(world, region).length, []);
  const spare = height - LOWEST.cluster - LOWEST.lanes - replicas * LOWEST.replica;
  const top = spare < 0 || phone ? 0 : Math.round(LOWEST.cluster + spare / 2);
  return (
    <>
      {top > 0 && (
        <DetachedContext value={tried ?? null}>
          <div style={{ position: 'relative', top: px(MARGIN) }}>
            <ClusterPicture
              {...lesson}
              width={width}
              height={top}
              region={null}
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
