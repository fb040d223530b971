// What survives a reload of this tab: its clock, the selected Region, and which picture of Keys it shows.

import type { Session, Speed } from '../../../browser/protocol/session-types.ts';
import { whenRunning } from '../cluster/live.ts';
import { useScene } from '../lesson/scene-store.ts';
import { SPEEDS } from '../selection/speed.ts';
import { recall, remember } from '../../platform/memory.ts';
import { setViewer, useViewer, type ViewerState } from '../selection/viewer-store.ts';

/** Sets the session's clock as it was before the reload, and from now on notes each change. */
export function keepClock(session: Session): void {
  const { playing, speed, autoPace } = recall('sessionStorage', 'clock') ?? {};
  if (SPEEDS.includes(speed as Speed)) session.setSpeed(speed as Speed);
  if (typeof autoPace === 'boolean') session.setAutoPace(autoPace);
  if (playing === false) session.stop();
  let noted = session.state();
  session.subscribe(() => {
    const { playing, speed, autoPace } = session.state();
    if (playing === noted.playing && speed === noted.speed && autoPace === noted.autoPace) return;
    noted = session.state();
    remember('sessionStorage', 'clock', { playing, speed, autoPace });
  });
}

/** Chooses again what was chosen before the reload, once the cluster is there, and from then on notes each choice. */
export function keepView(session: Session): void {
  whenRunning(session, () => {
    const { cluster } = session.state();
    if (cluster !== null) setViewer(read(cluster.id));
    useViewer.subscribe(({ view, region }, before) => {
      if (useScene.getState().live !== null) return;
      if (view !== before.view || region !== before.region)
        remember('sessionStorage', 'view', { cluster: session.state().cluster?.id, view, region });
    });
  });
}

/** The address names the view, but calls all of these `keys`. */
const KEPT_VIEWS = ['map', 'versions', 'client-map'] as const;

function read(cluster: string): Partial<ViewerState> {
  const kept = recall('sessionStorage', 'view');
  if (kept?.['cluster'] !== cluster) return {};
  const { view, region } = kept;
  return {
    view: KEPT_VIEWS.find((each) => each === view) ?? null,
    region: typeof region === 'number' ? region : null,
  };
}
