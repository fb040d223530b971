// The stage: the view that is chosen, below the row with its title and controls.

import { PD_ROW, PdRow } from './pd/pd-row.tsx';
import { memo, useState, type ReactNode } from 'react';
import { familyOf } from '../../projections/views/names.ts';
import { typeScale, useSize } from '../components/use-size.ts';
import { hasRoomForPd } from './ring/cluster-layout.ts';
import { usePinned } from '../state/view/pins.ts';
import { SceneMarks } from './highlights/scene-marks.tsx';
import { useToolTargets } from './controls/use-touch.ts';
import { useModel } from '../state/cluster/live.ts';
import { useView } from '../state/view/use-view.ts';
import { useSides } from './sides/use-sides.ts';
import { useIsLessonRing } from './cluster/cluster-view.tsx';
import { memberCount, storeCount, type ArrangedProps } from './cluster/one-region.tsx';
import { PictureHeadSlot } from '../drawing/picture-head.tsx';
import { View } from './registry.tsx';

interface StageProps {
  readonly phone: boolean;
  /** What stands at the end of the row above the picture. */
  readonly tools?: ReactNode;
}

export const Stage = memo(function Stage({ phone, tools }: StageProps) {
  const [ref, size] = useSize<HTMLDivElement>();
  const [head, setHead] = useState<HTMLElement | null>(null);
  const targets = useToolTargets();
  return (
    <PictureHeadSlot value={head}>
      <div className="stage-head">
        <div className="picture-head" ref={setHead} />
        {tools}
      </div>
      <div className="stage" ref={ref} data-tool-on={targets}>
        <SceneMarks />
        {size !== null && <WithPd {...size} phone={phone} />}
      </div>
    </PictureHeadSlot>
  );
});

/** A PD group gets a row under the picture, unless the picture has a place for its members or is about something else. */
function WithPd({ width, height, phone }: ArrangedProps) {
  const members = useModel(memberCount);
  const stores = useModel(storeCount);
  const view = useView();
  const hasSides = useSides();
  const pinned = usePinned();
  const isLessonRing = useIsLessonRing(view);
  const scale = typeScale();
  const props = { name: view, width: width / scale, height: height / scale, scale, phone };
  const isOfStores = familyOf(view) === 'cluster' || familyOf(view) === 'keys';
  const isRing = view === 'ring' && !hasSides && pinned.length === 0;
  const isClusterPicture = pinned.length === 0 && familyOf(view) === 'cluster' && !isLessonRing;
  const drawsMembers = isClusterPicture || (isRing && hasRoomForPd(props.width, stores, members));
  if (members === 1 || !isOfStores || drawsMembers) return <View {...props} />;
  return (
    <>
      <div className="above-pd-row">
        <View {...props} height={props.height - PD_ROW} />
      </div>
      <PdRow />
    </>
  );
}
