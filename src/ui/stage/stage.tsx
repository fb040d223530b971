// The stage: the ring, and the logs below it (three stores and a high stage) or beside it.

import { pdMembers } from '../../projections/cluster/pd-group.ts';
import { PD_ROW, PdRow } from '../views/pd/pd-row.tsx';
import { memo, useState } from 'react';
import { Button } from '../kit/button.tsx';
import { isKeyPicture } from '../../scenes/scene-format.ts';
import { storesOf } from '../../projections/cluster/questions.ts';
import type { World } from '../../projections/state/world.ts';
import { typeScale, useSize } from '../kit/use-size.ts';
import { quorumModel } from '../views/logs/quorum-model.ts';
import { LogTableButton } from '../views/logs/log-table.tsx';
import { LogView } from '../views/logs/log-view.tsx';
import { QuorumRow } from '../views/logs/quorum-row.tsx';
import { EventLog } from '../panel/event-log.tsx';
import { PointedStyle } from '../panel/legend.tsx';
import { hasRoomForPd, RingView } from '../views/ring/ring-view.tsx';
import { BankStage } from '../views/bank/bank-stage.tsx';
import { usePinned } from '../world/pins.ts';
import { ChronicleView } from '../views/chronicle/chronicle-view.tsx';
import { CompareView } from '../views/compare/compare-view.tsx';
import { KeyPicture } from '../views/map/key-picture.tsx';
import { Spacetime } from '../views/spacetime/lazy.tsx';
import { SceneMarks } from '../player/scene-marks.tsx';
import { useToolTargets } from '../controls/faults/use-touch.ts';
import { useModel } from '../world/live.ts';
import { useRegionShown, useManyRegions, useView } from '../world/use-view.ts';
import { setViewer, useViewer } from '../viewer/viewer-store.ts';
import { Unroll } from '../views/weave/region-transition.tsx';
import { MergeStage } from '../views/weave/merge-stage.tsx';
import { WeavePhone } from '../views/weave/weave-phone.tsx';
import { WeaveView } from '../views/weave/weave-view.tsx';
import { useInScene, useScene } from '../world/scene-store.ts';
import { SidesView } from '../views/sides/sides-view.tsx';
import { useSides } from '../views/sides/use-sides.ts';
import { arrangeStage, HEADLINE } from './stage-layout.ts';
import { useNarration } from './guide.tsx';

const storeCount = (world: World) => storesOf(world).length || world.cluster.stores || 3;

type StageProps = Pick<ArrangedProps, 'headline' | 'phone'>;

export const Stage = memo(function Stage({ headline, phone }: StageProps) {
  const [ref, size] = useSize<HTMLDivElement>();
  const targets = useToolTargets();
  const logOpen = useViewer((viewer) => viewer.logOpen);
  return (
    <div className="stage" ref={ref} data-tool-on={targets}>
      <PointedStyle />
      <SceneMarks />
      {size !== null && <WithPd {...size} headline={headline} phone={phone} />}
      {logOpen && !phone && <EventLog />}
    </div>
  );
});

interface ArrangedProps {
  readonly width: number;
  readonly height: number;
  readonly headline: boolean;
  readonly phone: boolean;
}

const memberCount = (world: World): number => pdMembers(world).length;

/** A PD group gets a row under the picture, unless the picture has a place for its members or is about something else. */
function WithPd(props: ArrangedProps) {
  const members = useModel(memberCount);
  const stores = useModel(storeCount);
  const view = useView();
  const hasSides = useSides();
  const pinned = usePinned();
  const type = typeScale();
  const isApart = view === 'chronicle' || view === 'spacetime' || view === 'compare';
  const isRing = view === 'ring' && !hasSides && pinned.length === 0;
  if (members === 1 || isApart || (isRing && hasRoomForPd(props.width / type, stores, members)))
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
  const many = useManyRegions();
  const region = useRegionShown();
  const pinned = usePinned();
  const isAboutMerge = useScene(({ scene }) => scene?.picture === 'merge');
  const size = { width: props.width / type, height: props.height / type };
  if (isKeyPicture(view)) return <KeyPicture name={view} {...size} scale={type} />;
  if (view === 'chronicle') return <ChronicleView {...size} phone={props.phone} />;
  if (view === 'spacetime') return <Spacetime {...size} scale={type} />;
  if (view === 'compare') return <CompareView {...size} phone={props.phone} />;
  if (pinned.length > 0) return <BankStage {...size} phone={props.phone} keys={pinned} />;
  if (view === 'weave' && props.phone) return <WeavePhone {...size} />;
  if (view === 'weave' && isAboutMerge) return <MergeStage {...size} />;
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
      {many && props.phone && (
        <Button look="small" className="weave-back" onClick={() => setViewer({ view: 'weave' })}>
          All Regions
        </Button>
      )}
    </>
  );
}

/** A partition is drawn as two sides. The ring stays a click away, for its terms, timers and links. */
function OneRegion(props: ArrangedProps) {
  const hasSides = useSides();
  const scene = useInScene();
  const [wantsRing, setWantsRing] = useState(false);
  const type = typeScale();
  const top = props.headline ? HEADLINE * type : 0;
  const height = props.height - top - (scene ? 0 : (props.phone ? 56 : 40) * type);
  return (
    <>
      {hasSides && !wantsRing ? (
        <>
          {props.headline && <Headline />}
          <div className="stage-part" style={{ left: 0, top, width: props.width, height }}>
            <SidesView width={props.width / type} height={height / type} />
          </div>
        </>
      ) : (
        <Arranged {...props} />
      )}
      {hasSides && !scene && (
        <Button look="small" className="sides-switch" onClick={() => setWantsRing(!wantsRing)}>
          {wantsRing ? 'Show the two sides' : 'Show the ring'}
        </Button>
      )}
    </>
  );
}

/** The drawings have units of their own: as many as fit at the present size of type. */
function Arranged({ width, height, headline, phone }: ArrangedProps) {
  const stores = useModel(storeCount);
  const type = typeScale();
  const { ring, logs, logsBelow, side } = arrangeStage({
    width: width / type,
    height: height / type,
    stores,
    headline,
    phone,
  });
  const px = (box: { x: number; y: number; width: number; height: number }) => ({
    left: box.x * type,
    top: box.y * type,
    width: box.width * type,
    height: box.height * type,
  });
  return (
    <>
      {headline && <Headline />}
      <div className="stage-part" style={px({ ...ring, width: width / type })}>
        <RingView width={width / type} ringWidth={ring.width} height={ring.height} />
      </div>
      {logs !== null && (
        <div className={logsBelow ? 'stage-part stage-logs' : 'stage-part'} style={px(logs)}>
          <LogView width={logs.width} height={logs.height} />
          <LogTableButton />
        </div>
      )}
      {side !== null && (
        // It scrolls in a low window, so the keyboard must be able to reach it.
        <div
          className="stage-part stage-why"
          style={px(side)}
          tabIndex={0}
          role="group"
          aria-label="The commit rule"
        >
          <Why />
        </div>
      )}
    </>
  );
}

/** One sentence above the picture, where the guide is closed. */
function Headline() {
  const { what, then } = useNarration();
  return (
    <p className="stage-headline ellipsis">
      <strong>{what}</strong> {then}
    </p>
  );
}

/** Why the entry in question is committed, or is not. */
function Why() {
  const chosen = useViewer((viewer) =>
    viewer.selection?.type === 'entry' ? viewer.selection.index : viewer.hoveredIndex,
  );
  const model = useModel((world, _now, region) => quorumModel(world, region, chosen), [chosen]);
  if (model === null) return null;
  return (
    <>
      <h3 className="why-head">{model.head}</h3>
      <p className="why-text">{model.text}</p>
      <QuorumRow model={model} />
    </>
  );
}
