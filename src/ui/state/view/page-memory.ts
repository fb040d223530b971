// Persists this tab's state across a reload: the playback speed, the Traffic cluster, the selected Region, and the Keys
// tab's picture.

import { REAL_SPEED } from '../../../browser/protocol/pace.ts';
import type {
  Session,
  SessionState,
  TrafficRequest,
} from '../../../browser/protocol/session-types.ts';
import { pageSearch } from '../../navigation/navigate.ts';
import { whenRunning } from '../cluster/live.ts';
import { useScene } from '../lesson/scene-store.ts';
import { SPEEDS } from '../selection/speed.ts';
import { readText, readLocal, writeLocal, writeText } from '../../platform/web-storage.ts';
import { setViewer, useViewer, type ViewerState } from '../selection/viewer-store.ts';

type Pace = Pick<SessionState, 'speed' | 'autoPace'>;

function storedPace(key: string, usual: Pace): Pace {
  const { speed, autoPace } = readLocal('sessionStorage', key) ?? {};
  return {
    speed: SPEEDS.find((each) => each === speed) ?? usual.speed,
    autoPace: typeof autoPace === 'boolean' ? autoPace : usual.autoPace,
  };
}

/**
 * Restores the session's speed after a reload, and saves each later change. Clusters that simulate the CPU cost of
 * requests, including those from a Traffic link, have their own speed setting, because rates are best watched in real
 * time.
 */
export function persistClock(session: Session): void {
  const paces = {
    clock: storedPace('clock', session.state()),
    'traffic-clock': storedPace('traffic-clock', { speed: REAL_SPEED, autoPace: false }),
  };
  if (readLocal('sessionStorage', 'clock')?.['playing'] === false) session.stop();
  let inUse: keyof typeof paces | null = null;
  let lastSaved = session.state();
  const follow = (): void => {
    const { cluster, playing, speed, autoPace } = session.state();
    const key = cluster?.settings['cpu.request-time'] ? 'traffic-clock' : 'clock';
    if (key !== inUse) {
      inUse = key;
      const pace = paces[key];
      session.setSpeed(pace.speed);
      return session.setAutoPace(pace.autoPace);
    }
    if (
      playing === lastSaved.playing &&
      speed === lastSaved.speed &&
      autoPace === lastSaved.autoPace
    )
      return;
    lastSaved = session.state();
    paces[key] = { speed, autoPace };
    for (const [name, pace] of Object.entries(paces))
      writeLocal('sessionStorage', name, { playing, ...pace });
  };
  session.subscribe(follow);
  follow();
}

export const noteTraffic = (id: string): void => void writeText('sessionStorage', 'traffic', id);

export function trafficOptions(): TrafficRequest {
  const seed = /[?&]seed=(\d{1,10})(&|$)/.exec(pageSearch())?.[1];
  return {
    seed: seed === undefined ? null : Number(seed) % 2 ** 32,
    last: readText('sessionStorage', 'traffic'),
  };
}

/** Restores the view and Region from before the reload once the cluster is running, and saves each later choice. */
export function persistView(session: Session): void {
  whenRunning(session, () => {
    const { cluster } = session.state();
    if (cluster !== null) setViewer(read(cluster.id));
    useViewer.subscribe(({ view, region }, before) => {
      if (useScene.getState().live !== null) return;
      if (view !== before.view || region !== before.region)
        writeLocal('sessionStorage', 'view', {
          cluster: session.state().cluster?.id,
          view,
          region,
        });
    });
  });
}

/** Two of the Keys tab's pictures. They are stored here because the URL calls both of them `keys`. */
const STORED_VIEWS = ['map', 'client-map'] as const;

function read(cluster: string): Partial<ViewerState> {
  const stored = readLocal('sessionStorage', 'view');
  if (stored?.['cluster'] !== cluster) return {};
  const { view, region } = stored;
  return {
    view: STORED_VIEWS.find((each) => each === view) ?? null,
    region: typeof region === 'number' ? region : null,
  };
}
