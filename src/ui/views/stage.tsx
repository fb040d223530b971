// The stage: the view that is chosen, below the row with its title and controls.

import { pdMembers } from '../../projections/cluster/pd-group.ts';
import { PD_ROW, PdRow } from './pd/pd-row.tsx';
import { memo, Suspense, useState, type ReactNode } from 'react';
import { later } from '../components/later.ts';
import { isKeyPicture } from '../../scenes/scene-format.ts';
import type { World } from '../../projections/state/world.ts';
import { typeScale, useSize } from '../components/use-size.ts';
import { hasRoomForPd } from './ring/cluster-layout.ts';
import { BankStage } from './bank/bank-stage.tsx';
import { usePinned } from '../state/view/pins.ts';
import { VersionsView } from './versions/versions-view.tsx';
import { CompareView } from './commit-paths/compare-view.tsx';
import { KeyPicture } from './keys/key-picture.tsx';
import { Spacetime } from './messages/lazy.tsx';
import { SceneMarks } from './highlights/scene-marks.tsx';
import { useToolTargets } from './controls/use-touch.ts';
import { useModel } from '../state/cluster/live.ts';
import { useRegionShown, useView } from '../state/view/use-view.ts';
import { Unroll } from './weave/region-transition.tsx';
import { WeavePhone } from './weave/weave-phone.tsx';
import { WeaveView } from './weave/weave-view.tsx';
import { isFigure } from '../../projections/figures/names.ts';
import { useSides } from './sides/use-sides.ts';
import { OneRegion, storeCount, type ArrangedProps } from './cluster/one-region.tsx';
import { PictureHeadSlot } from '../drawing/picture-head.tsx';

const CallsView = later(() => import('./calls/program-stage.tsx'), 'CallsView');
const FigureView = later(() => import('./figures/figure-view.tsx'), 'FigureView');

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
  if (view === 'chronicle') return <VersionsView {...size} phone={props.phone} />;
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
