// Draws one replay frame, using the challenge's cluster picture, as large as the slide allows.

import { useMemo, type CSSProperties, type ReactNode } from 'react';
import { bytesOf } from '../../../base/bytes.ts';
import type { FilmFrame } from '../../../grading/review-film.ts';
import { visibleNodesOf } from '../../../projections/pictures/cluster/visible-nodes.ts';
import { overviewOf } from '../../../projections/pictures/cluster/overview.ts';
import { topicOf } from '../../../projections/pictures/cluster/topics/all.ts';
import { overviewOn } from '../../../projections/pictures/cluster/topics/topic.ts';
import { showsTraffic } from '../../../projections/pictures/cluster/traffic/shows-traffic.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { clusterFor } from '../../../scenes/scene-picture.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { unitOf } from '../../actions/lesson/present-layout.ts';
import { useSize } from '../../components/use-size.ts';
import { DetachedPicture } from '../../views/cluster/detached-picture.tsx';
import type { PictureOptions } from '../../views/cluster/parts/picture-options.ts';
import { useTraffic } from '../../views/cluster/use-traffic.ts';
import { scaleIn } from '../present/projector-scale.ts';

export interface ReplayPictureProps {
  readonly scene: Scene;
  readonly frame: FilmFrame;
  readonly at: Micros;
  /** The run's final state. It determines the picture's options and scale, so that they stay constant during the replay. */
  readonly last: World;
}

const PORTRAIT_WIDTH = 680;

function optionsOf(scene: Scene, world: World): PictureOptions {
  const keys = scene.cluster.accounts.map((key) => boundOf('txn', bytesOf(key)));
  const isBank = keys.length > 0;
  const named = topicOf(clusterFor(scene, scene.script.at(-1)));
  const topic = named ?? (showsTraffic(world) && !isBank ? topicOf('load') : undefined);
  return {
    topic,
    // Draw the clients if their cards have something to show: a transfer's steps, or request rates.
    cast: isBank || topic?.name === 'load' ? 'clients' : visibleNodesOf(world),
    keys,
    favorsLeaders: isBank,
    marksNews: false,
  };
}

export function ReplayPicture({ scene, frame, at, last }: ReplayPictureProps): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  const options = useMemo(() => optionsOf(scene, last), [scene, last]);
  const traffic = useTraffic(options);
  const scale = useMemo(() => {
    if (size === null) return 1;
    // On a portrait screen the picture spans the slide, so it can be larger than the usual slide unit allows.
    const unit = Math.max(
      unitOf({ width: innerWidth, height: innerHeight }),
      innerWidth < innerHeight ? size.width / PORTRAIT_WIDTH : 0,
    );
    const base = overviewOf(last, last.at, options.cast);
    const overview = overviewOn((traffic ?? options).topic, last, base);
    const box = { width: size.width / unit, height: size.height / unit };
    return unit * scaleIn(box, overview, options, traffic);
  }, [size, last, options, traffic]);
  return (
    <div className="review-picture" ref={ref}>
      <div className="present-picture" style={{ '--type': scale } as CSSProperties}>
        <DetachedPicture
          {...options}
          world={frame.world}
          at={at}
          scale={scale}
          hasMessages={frame.isSlow}
        />
      </div>
    </div>
  );
}
