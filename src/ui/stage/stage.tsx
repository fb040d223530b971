// The stage: the view that is chosen, below the row with its title and controls.

import { pdMembers } from '../../projections/cluster/pd-group.ts';
import { PD_ROW, PdRow } from '../views/pd/pd-row.tsx';
import { memo, Suspense, useState, type ReactNode } from 'react';
import { later } from '../kit/later.ts';
import { isKeyPicture } from '../../scenes/scene-format.ts';
import type { World } from '../../projections/state/world.ts';
import { typeScale, useSize } from '../kit/use-size.ts';
import { hasRoomForPd } from '../views/ring/cluster-layout.ts';
import { BankStage } from '../views/bank/bank-stage.tsx';
import { usePinned } from '../world/pins.ts';
import { ChronicleView } from '../views/chronicle/chronicle-view.tsx';
import { CompareView } from '../views/compare/compare-view.tsx';
import { KeyPicture } from '../views/map/key-picture.tsx';
import { Spacetime } from '../views/spacetime/lazy.tsx';
import { SceneMarks } from '../player/scene-marks.tsx';
import { useToolTargets } from '../controls/faults/use-touch.ts';
import { useModel } from '../world/live.ts';
import { useRegionShown, useView } from '../world/use-view.ts';
import { Unroll } from '../views/weave/region-transition.tsx';
import { WeavePhone } from '../views/weave/weave-phone.tsx';
import { WeaveView } from '../views/weave/weave-view.tsx';
import { isFigure } from '../../projections/figures/names.ts';
import { useSides } from '../views/sides/use-sides.ts';
import { OneRegion, storeCount, type ArrangedProps } from './one-region.tsx';
import { PictureHeadSlot } from '../kit/picture-head.tsx';

const CallsView = later(() => import('../views/program/program-stage.tsx'), 'CallsView');
const FigureView = later(() => import('../views/figures/figure-view.tsx'), 'FigureView');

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

const memberCount = (world: World): number => pdMembers(world).length;

/** A PD group gets a row under the picture, unless the picture has a place for its members or is about something else. */
function WithPd(props: ArrangedProps) {
  const members = useModel(memberCount);
  const stores = useModel(storeCount);
  const view = useView();
  const hasSides = useSides();
  const pinned = usePinned();
  const type = typeScale();
  const isApart =
    view === 'chronicle' || view === 'spacetime' || view === 'compare' || view === 'calls';
  const isRing = view === 'ring' && !hasSides && pinned.length === 0;
  if (
    members === 1 ||
    isApart ||
    isFigure(view) ||
    (isRing && hasRoomForPd(props.width / type, stores, members))
  )
    return <Shown {...props} />;
  return (
    <>
      <div className="above-pd-row">
        <Shown {...props} height={props.height - PD_ROW * type} />
      </div>
      <PdRow />
    </>
  );
}

/** The ring of one Region, or all of them; with pinned keys, these over their Regions. */
function Shown(props: ArrangedProps) {
  const view = useView();
  const type = typeScale();
  const region = useRegionShown();
  const pinned = usePinned();
  const size = { width: props.width / type, height: props.height / type };
  if (isFigure(view))
    return (
      <Suspense>
        <FigureView name={view} {...size} scale={type} />
      </Suspense>
    );
  if (isKeyPicture(view)) return <KeyPicture name={view} {...size} scale={type} />;
  if (view === 'chronicle') return <ChronicleView {...size} phone={props.phone} />;
  if (view === 'spacetime') return <Spacetime {...size} scale={type} />;
  if (view === 'compare') return <CompareView {...size} phone={props.phone} />;
  if (view === 'calls')
    return (
      <Suspense>
        <CallsView />
      </Suspense>
    );
  if (pinned.length > 0) return <BankStage {...size} phone={props.phone} keys={pinned} />;
  if (view === 'weave' && props.phone) return <WeavePhone {...size} />;
  if (view === 'weave')
    return (
      <>
        <Unroll key="weave" view="weave" region={region} />
        <WeaveView {...size} />
      </>
    );
  return (
    <>
      {!props.phone && <Unroll key="ring" view="ring" region={region} />}
      <OneRegion {...props} />
    </>
  );
}
