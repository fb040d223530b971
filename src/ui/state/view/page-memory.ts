// Persists this tab's state across a reload: its playback speed, its Traffic cluster, the selected Region, and which Keys
// picture it shows.

import { REAL_SPEED } from '../../../browser/protocol/pace.ts';
import type {
  Session,
  SessionState,
  TrafficWish,
} from '../../../browser/protocol/session-types.ts';
import { pageSearch } from '../../navigation/navigate.ts';
import { whenRunning } from '../cluster/live.ts';
import { useScene } from '../lesson/scene-store.ts';
import { SPEEDS } from '../selection/speed.ts';
import { readText, recall, remember, writeText } from '../../platform/memory.ts';
import { setViewer, useViewer, type ViewerState } from '../selection/viewer-store.ts';

type Pace = Pick<SessionState, 'speed' | 'autoPace'>;

function recalledPace(key: string, usual: Pace): Pace {
  const { speed, autoPace } = recall('sessionStorage', key) ?? {};
  return {
    speed: SPEEDS.find((each) => each === speed) ?? usual.speed,
    autoPace: typeof autoPace === 'boolean' ? autoPace : usual.autoPace,
  };
}

/**
 * Restores the session's speed from before the reload, and saves each later change. Clusters whose requests cost CPU
 * time, including those from a Traffic link, have a separate speed setting, because rates are meant to be watched in real
 * time.
 */
export function keepClock(session: Session): void {
  const paces = {
    clock: recalledPace('clock', session.state()),
    'traffic-clock': recalledPace('traffic-clock', { speed: REAL_SPEED, autoPace: false }),
  };
  if (recall('sessionStorage', 'clock')?.['playing'] === false) session.stop();
  let inUse: keyof typeof paces | null = null;
  let noted = session.state();
  const follow = (): void => {
    const { cluster, playing, speed, autoPace } = session.state();
    const key = cluster?.settings['cpu.request-time'] ? 'traffic-clock' : 'clock';
    if (key !== inUse) {
      inUse = key;
      const pace = paces[key];
      session.setSpeed(pace.speed);
      return session.setAutoPace(pace.autoPace);
    }
    if (playing === noted.playing && speed === noted.speed && autoPace === noted.autoPace) return;
    noted = session.state();
    paces[key] = { speed, autoPace };
    for (const [name, pace] of Object.entries(paces))
      remember('sessionStorage', name, { playing, ...pace });
  };
  session.subscribe(follow);
  follow();
}

export const noteTraffic = (id: string): void => void writeText('sessionStorage', 'traffic', id);

export function trafficWish(): TrafficWish {
  const seed = /[?&]seed=(\d{1,10})(&|$)/.exec(pageSearch())?.[1];
  return {
    seed: seed === undefined ? null : Number(seed) % 2 ** 32,
    last: readText('sessionStorage', 'traffic'),
  };
}

/** Restores the view and Region from before the reload once the cluster is running, and saves each later choice. */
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

/** The URL names the view, but uses `keys` for both of these. */
const KEPT_VIEWS = ['map', 'client-map'] as const;

function read(cluster: string): Partial<ViewerState> {
  const kept = recall('sessionStorage', 'view');
  if (kept?.['cluster'] !== cluster) return {};
  const { view, region } = kept;
  return {
    view: KEPT_VIEWS.find((each) => each === view) ?? null,
    region: typeof region === 'number' ? region : null,
  };
}
