// The picture of a lesson about a merge: All Regions, with the merge's lanes of time below it.

import { placeOf } from '../../kit/place.ts';
import { MergeLanes } from '../merge/merge-phases.tsx';
import { WeaveView, type WeaveViewProps } from './weave-view.tsx';

/** Below this height, only the lane of the phases stays. */
const ROOMY = 630;

export function MergeStage({ width, height }: WeaveViewProps) {
  const brief = height < ROOMY;
  const top = height - (brief ? 96 : 168);
  return (
    <>
      <div className="stage-part merge-stage" style={placeOf({ x: 0, y: 0, width, height: top })}>
        <WeaveView width={width} height={top} hasSwitch={false} />
      </div>
      <div className="stage-part" style={placeOf({ x: 0, y: top, width, height: height - top })}>
        <MergeLanes brief={brief} />
      </div>
    </>
  );
}
