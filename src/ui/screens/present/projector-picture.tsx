// Draws the cluster for a projector, at the largest size that needs no scrolling.

import { useMemo, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { overviewOf } from '../../../projections/pictures/cluster/overview.ts';
import { overviewOn } from '../../../projections/pictures/cluster/topics/topic.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { CLUSTER_WORDS, CORNER_WORDS, unitOf } from '../../actions/lesson/present-layout.ts';
import { type Size } from '../../components/use-size.ts';
import type { Box } from '../../drawing/geometry.ts';
import { CurveStrip } from '../../panels/timeline/curve-strip.tsx';
import { useHasCurves } from '../../panels/timeline/use-curves.ts';
import { useModel, usePacedModel } from '../../state/cluster/live.ts';
import { useManyRegions, useView } from '../../state/view/use-view.ts';
import { resolveView } from '../../../projections/pictures/views/names.ts';
import { demoViewOf, useViewer } from '../../state/selection/viewer-store.ts';
import { ClusterPicture } from '../../views/cluster/cluster-picture.tsx';
import type { PictureOptions } from '../../views/cluster/parts/picture-options.ts';
import { Totals } from '../../views/cluster/account-totals.tsx';
import { useControl } from '../../views/cluster/use-control.ts';
import { useLessonOptions } from '../../views/cluster/use-lesson-options.ts';
import { useTopicOptions } from '../../views/cluster/use-topic-options.ts';
import { useDemoStage } from './demo-stage.ts';
import { placeAlone, placeOnProjector } from './projector-scale.ts';
import { useInScene, useScene } from '../../state/lesson/scene-store.ts';
import { useTraffic } from '../../views/cluster/use-traffic.ts';
import { visibleNodesOf } from '../../../projections/pictures/cluster/visible-nodes.ts';

interface Props {
  /** The size of the projected area, in pixels. */
  readonly wall: Size;
  readonly accounts: readonly Bytes[];
  /** Whether the text is short enough to fit in a corner. */
  readonly isBrief: boolean;
  /** Draws the text in the box that the picture leaves free. */
  readonly children: (box: Box) => ReactNode;
}

const CURVES = { height: 140, scale: 1.5 };
/** The height of the totals when they are one line below the picture. */
const TOTALS_HEIGHT = 44;

export function ProjectorPicture({ wall, accounts, isBrief, children }: Props): ReactNode {
  const unit = unitOf(wall);
  const footerHeight = useHasCurves() ? CURVES.height : 0;
  const hasMany = useManyRegions();
  const view = useView();
  const chosen = useViewer((viewer) => viewer.region);
  const isLesson = useInScene();
  // A demo's `cards` leaves the choice of view to the page, so outside a lesson it applies while no view is chosen.
  const isPlain = useViewer((viewer) => {
    const name = viewer.view === null && !isLesson ? viewer.demoView : demoViewOf(viewer);
    return resolveView(name).isPlain === true;
  });
  const keys = useMemo(() => accounts.map((key) => boundOf('txn', key)), [accounts]);
  const pointed = useScene((scene) => scene.pointed);
  const { isOn: isDemo, hasBand } = useDemoStage();
  const baseOptions: PictureOptions = {
    region: view === 'ring' && chosen !== null ? chosen : null,
    prefersRing: isPlain,
    cast: useModel(visibleNodesOf),
    detail: isPlain ? 'plain' : 'usual',
    keys,
    canSteer: true,
    favorsLeaders: keys.length > 0,
    foldsSamples: isDemo && !isLesson,
    ...useLessonOptions(),
    ...useTopicOptions(),
  };
  const options = withPointed(baseOptions, pointed);
  const { region, cast } = options;
  const traffic = useTraffic(options);
  const control = useControl(options);
  const { topic } = traffic ?? options;
  const hasTotals = footerHeight === 0 && topic === undefined && accounts.length > 0;
  // In a small cluster, recompute the scale in step with the animation. The first Region split adds a column to the
  // picture, and if the scale shrank any later, a key would briefly disappear for lack of room.
  const { box, scale, isAcross } = usePacedModel(
    hasMany || traffic !== null,
    (world, now) => {
      const overview = overviewOn(topic, world, overviewOf(world, now, cast));
      const shown = { ...options, control };
      if (!hasBand)
        return placeOnProjector(
          overview,
          shown,
          { ...wall, foot: footerHeight },
          { isBrief, traffic },
        );
      const foot = hasTotals ? TOTALS_HEIGHT : footerHeight;
      return placeAlone(overview, shown, { ...wall, foot }, traffic);
    },
    [
      region,
      cast,
      topic,
      options.detail,
      options.prefersRing,
      options.keys,
      control,
      wall,
      footerHeight,
      isBrief,
      hasBand,
      hasTotals,
    ],
  );
  const { x, y, width, height } = box;
  const corner: Box = {
    x: (CORNER_WORDS.x - x) / scale,
    y: (CORNER_WORDS.y - y) / scale,
    width: CORNER_WORDS.width / scale,
    height: CORNER_WORDS.height / scale,
  };
  const style = {
    left: x * unit,
    top: y * unit,
    width: width * unit,
    height: height * unit,
    '--type': scale * unit,
  };
  return (
    <>
      {children(isAcross ? CORNER_WORDS : CLUSTER_WORDS)}
      <div className="present-picture" style={style}>
        <ClusterPicture
          {...options}
          width={width / scale}
          height={height / scale}
          textBox={isAcross ? corner : undefined}
        />
      </div>
      {footerHeight > 0 && (
        <div
          className="present-curves"
          data-alone={hasBand || undefined}
          style={{ height: footerHeight * unit }}
        >
          <CurveStrip phone={false} scale={CURVES.scale * unit} />
        </div>
      )}
      {hasTotals && (
        <div
          className="present-state"
          data-across={isAcross || undefined}
          data-alone={hasBand || undefined}
        >
          <Totals keys={accounts} />
        </div>
      )}
    </>
  );
}

/** Returns the options with the clients or PD added to the picture, if a demo is highlighting one of them. */
function withPointed(options: PictureOptions, pointed: readonly string[]): PictureOptions {
  const pointsAt = (kind: string): boolean => pointed.some((ref) => ref.startsWith(kind));
  if (pointsAt('pd')) return { ...options, cast: 'all' };
  if (pointsAt('client') && options.cast === 'stores') return { ...options, cast: 'clients' };
  return options;
}
