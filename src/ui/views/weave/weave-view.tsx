// All Regions at once. Keys from left to right, stores as rows, a replica where they meet. Cells and what
// moves are canvases; heads, flags and links stand over them; a grid over the cells serves keyboard and screen reader.

import { memo, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useMotion } from '../../state/cluster/animation.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { typeScale } from '../../components/use-size.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { TxnTimes } from '../transactions/txn-times.tsx';
import { useTempo } from '../ring/tempo.ts';
import { Cloth } from './cell-canvas.ts';
import type { ColumnWish } from './columns.ts';
import { MOST_FLAGS } from './detail-levels.ts';
import { paintMoves } from './moves.ts';
import { Heat } from './paint-heat.ts';
import { penFor, useInk, type Ink } from './pen.ts';
import { useGlide } from './use-glide.ts';
import { layoutWeave, leastHeight, type WeaveLayout } from './weave-layout.ts';
import { WeaveCost } from './weave-cost.tsx';
import { WeaveFoot } from './weave-foot.tsx';
import { WeaveLinks } from './weave-links.tsx';
import { WeaveUnder } from './weave-breaks.tsx';
import { WeaveMarks } from './weave-marks.tsx';
import { threadCount, weaveShape, type WeaveShape } from './weave-shape.ts';
import { WeaveScissors } from './weave-scissors.tsx';
import { SeamGround } from './weave-seams.tsx';
import { WeaveHead } from './weave-head.tsx';
import { WeaveThreads } from './weave-threads.tsx';
import { WeaveTwin } from './accessible-grid.tsx';
import { useAimedLoss } from '../controls/aim.ts';

export interface WeaveViewProps {
  /** In the units of the drawing. */
  readonly width: number;
  readonly height: number;
}

export const WeaveView = memo(function WeaveView(props: WeaveViewProps) {
  const { width } = props;
  const shape = useModel(weaveShape);
  const height = useHeight(shape, props);
  const threads = useModel(threadCount);
  const focus = useFocus();
  const layout = useGlide(useWeaveLayout(shape, { focus, threads, width, height }));
  const [pointed, setPointed] = useState<number | null>(null);
  const threaded = layout.keysY !== null;
  const aimedWith = useAimedLoss()?.tool;
  const tool = useViewer((viewer) => viewer.tool) ?? aimedWith;
  const shows = useViewer((viewer) => viewer.weaveShows);
  if (shows === 'transactions')
    return (
      <div className="weave">
        <WeaveHead shape={shape} hasSwitch />
        <TxnTimes width={width} height={props.height} />
      </div>
    );
  const picture = (
    <div
      className="weave"
      // Where transactions are the news, Raft speaks more softly.
      data-quiet={threaded && focus === null}
      data-pointing={threaded && pointed !== null}
    >
      <WeaveHead shape={shape} hasSwitch />
      <WeaveUnder layout={layout} width={width} height={height} />
      <SeamGround shape={shape} layout={layout} width={width} height={height} />
      <Canvases layout={layout} focus={focus} width={width} height={height} />
      <WeaveMarks shape={shape} layout={layout} focus={focus} width={width} height={height} />
      {tool !== 'kill' && tool !== 'pause' && <WeaveLinks shape={shape} layout={layout} />}
      {(tool === 'kill' || tool === 'pause' || tool === 'cut') && (
        <WeaveCost tool={tool} layout={layout} width={width} height={height} />
      )}
      <WeaveScissors shape={shape} layout={layout} />
      <WeaveTwin layout={layout} shape={shape} />
      <WeaveThreads
        flags={shape.flags}
        layout={layout}
        width={width}
        height={height}
        pointed={pointed}
        onPoint={setPointed}
      />
      {layout.foot > 0 && <WeaveFoot layout={layout} />}
    </div>
  );
  if (height === props.height) return picture;
  return (
    <div className="weave-scroll">
      <div style={{ height: height * typeScale() }}>{picture}</div>
    </div>
  );
});

/** The last row may reach this far into the foot, whose upper edge is empty. */
const FOOT_SLACK = 6;

/** Where the stores' rows do not fit, as above the drawer in a low window, the picture is higher than its place and scrolls. */
function useHeight({ groups, regions }: WeaveShape, { width, height }: WeaveViewProps): number {
  const count = regions.length;
  const least = useMemo(() => leastHeight(groups, count, width), [groups, count, width]);
  return least > height + FOOT_SLACK ? least : height;
}

/** The selected Region, or null. */
const useFocus = (): RegionId | null => useViewer((viewer) => viewer.region);

function useWeaveLayout(
  { groups, regions, flags }: WeaveShape,
  {
    focus,
    threads,
    width,
    height,
  }: WeaveViewProps & {
    readonly focus: RegionId | null;
    readonly threads: number;
  },
): WeaveLayout<RegionId> {
  const key = JSON.stringify([groups, regions.map(({ id }) => id), wishedFlags(flags)]);
  return useMemo(() => {
    const flagged = new Set(wishedFlags(flags));
    const columns = regions.map(({ id }): ColumnWish<RegionId> => {
      return { id, look: id === focus ? 'chosen' : flagged.has(id) ? 'flag' : 'quiet' };
    });
    return layoutWeave({ width, height, groups, columns, threads });
    // The key stands for the parts of the shape that the layout reads.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [key, focus, threads, width, height]);
}

const wishedFlags = (flags: WeaveShape['flags']): RegionId[] =>
  flags.slice(0, MOST_FLAGS).map(({ region }) => region);

interface CanvasProps extends WeaveViewProps {
  readonly layout: WeaveLayout<RegionId>;
  readonly focus: RegionId | null;
}

/** What the cloth was last painted from. */
interface Painted {
  readonly version: number;
  readonly layout: WeaveLayout<RegionId> | null;
  readonly ink: Ink | null;
}

/** Each rendering paints every cell again, so it must not follow the headline and the flags. */
const Canvases = memo(function Canvases({ layout, focus, width, height }: CanvasProps) {
  const { source } = useLive();
  const { heartbeats, messages } = useTempo();
  const ink = useInk();
  const clothCanvas = useRef<HTMLCanvasElement>(null);
  const movesCanvas = useRef<HTMLCanvasElement>(null);
  const [cloth] = useState(() => new Cloth());
  const [heat] = useState(() => new Heat());
  const painted = useRef<Painted>({ version: -1, layout: null, ink: null });
  const size = { width, height, scale: typeScale() };

  const draw = (now: number) => {
    const below = clothCanvas.current;
    const above = movesCanvas.current;
    if (below === null || above === null) return;
    const last = painted.current;
    if (last.version !== source.version || last.layout !== layout || last.ink !== ink) {
      const pen = penFor(below, size, ink);
      if (pen !== null) cloth.paint(pen, source.world, layout);
      painted.current = { version: source.version, layout, ink };
    }
    const pen = penFor(above, size, ink);
    if (pen === null) return;
    heat.paint(pen, source.world, layout);
    paintMoves(pen, { world: source.world, now, layout, focus, heartbeats, hidden: !messages });
  };
  useLayoutEffect(() => {
    // A canvas of another size is empty.
    cloth.clear();
    heat.clear();
  });
  useMotion(draw);
  // Where every cell has an element of its own, a bar of actions may stand between them.
  const ground = { 'data-passing': layout.level <= 1 || undefined };
  return (
    <>
      <canvas ref={clothCanvas} className="weave-canvas" aria-hidden="true" {...ground} />
      <canvas
        ref={movesCanvas}
        className="weave-canvas weave-moves"
        aria-hidden="true"
        {...ground}
      />
    </>
  );
});
