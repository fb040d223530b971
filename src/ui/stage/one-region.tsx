// The picture of one Region.

import { useState } from 'react';
import { storesOf } from '../../projections/cluster/questions.ts';
import type { World } from '../../projections/state/world.ts';
import { Button } from '../kit/button.tsx';
import { typeScale } from '../kit/use-size.ts';
import { useViewer } from '../viewer/viewer-store.ts';
import { LogTableButton } from '../views/logs/log-table.tsx';
import { LogView } from '../views/logs/log-view.tsx';
import { quorumModel } from '../views/logs/quorum-model.ts';
import { QuorumRow } from '../views/logs/quorum-row.tsx';
import { RingView } from '../views/ring/ring-view.tsx';
import { SidesView } from '../views/sides/sides-view.tsx';
import { useSides } from '../views/sides/use-sides.ts';
import { useModel } from '../world/live.ts';
import { useInScene } from '../world/scene-store.ts';
import { arrangeStage } from './stage-layout.ts';

export const storeCount = (world: World) => storesOf(world).length || world.cluster.stores || 3;

export interface ArrangedProps {
  readonly width: number;
  readonly height: number;
  readonly phone: boolean;
}

/** A partition is drawn as two sides. The ring stays a click away, for its terms, timers and links. */
export function OneRegion(props: ArrangedProps) {
  const hasSides = useSides();
  const scene = useInScene();
  const [wantsRing, setWantsRing] = useState(false);
  const type = typeScale();
  const height = props.height - (scene ? 0 : (props.phone ? 56 : 40) * type);
  return (
    <>
      {hasSides && !wantsRing ? (
        <>
          <div className="stage-part" style={{ left: 0, top: 0, width: props.width, height }}>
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
function Arranged({ width, height, phone }: ArrangedProps) {
  const stores = useModel(storeCount);
  const type = typeScale();
  const { ring, logs, logsBelow, side } = arrangeStage({
    width: width / type,
    height: height / type,
    stores,
    headline: false,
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
