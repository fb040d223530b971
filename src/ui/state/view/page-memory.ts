// Persists this tab's state across a reload: the speed, the Traffic cluster and the Region.

import { REAL_SPEED } from '../../../browser/protocol/pace.ts';
import type {
  Session,
  SessionState,
  TrafficRequest,
} from '../../../browser/protocol/session-types.ts';
import { pageSearch, routeNow } from '../../navigation/navigate.ts';
import { isInTraffic } from '../../navigation/route.ts';
import { whenRunning } from '../cluster/live.ts';
import { useScene } from '../lesson/scene-store.ts';
import { SPEEDS } from '../selection/speed.ts';
import { readText, readLocal, writeLocal, writeText } from '../../platform/web-storage.ts';
import { setViewer, useViewer } from '../selection/viewer-store.ts';

type Pace = Pick<SessionState, 'speed' | 'autoPace'>;

function storedPace(key: string, fallback: Pace): Pace {
  const { speed, autoPace } = readLocal('sessionStorage', key) ?? {};
  return {
    speed: SPEEDS.find((each) => each === speed) ?? fallback.speed,
    autoPace: typeof autoPace === 'boolean' ? autoPace : fallback.autoPace,
  };
}

/**
 * Restores the session's speed after a reload, and saves each change. Clusters that simulate the CPU cost of requests,
 * as those from a Traffic link do, have a separate speed, because rates are best watched in real time.
 */
export function persistClock(session: Session): void {
  const paces = {
    clock: storedPace('clock', session.state()),
    'traffic-clock': storedPace('traffic-clock', { speed: REAL_SPEED, autoPace: false }),
  };
  const wasPlaying = (key: string): boolean =>
    readLocal('sessionStorage', key)?.['playing'] !== false;
  const opensTraffic = isInTraffic(routeNow());
  let isOwnPlaying = wasPlaying('clock');
  if (!(opensTraffic ? wasPlaying('traffic-clock') : isOwnPlaying)) session.stop();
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
    const isUnchanged =
      cluster?.isTraffic === lastSaved.cluster?.isTraffic &&
      playing === lastSaved.playing &&
      speed === lastSaved.speed &&
      autoPace === lastSaved.autoPace;
    if (isUnchanged) return;
    lastSaved = session.state();
    paces[key] = { speed, autoPace };
    const isTraffic = cluster === null ? opensTraffic : cluster.isTraffic === true;
    if (!isTraffic) isOwnPlaying = playing;
    writeLocal('sessionStorage', 'clock', { playing: isOwnPlaying, ...paces.clock });
    // Traffic always runs when it is entered, so only a reload there restores a stop.
    const traffic = { playing: playing || !isTraffic, ...paces['traffic-clock'] };
    writeLocal('sessionStorage', 'traffic-clock', traffic);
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

/** Restores the Region from before the reload once the cluster is running, and saves each later choice. */
export function persistRegion(session: Session): void {
  whenRunning(session, () => {
    const { cluster, region: stored } = readLocal('sessionStorage', 'view') ?? {};
    if (cluster === session.state().cluster?.id && typeof stored === 'number')
      setViewer({ region: stored });
    useViewer.subscribe(({ region }, before) => {
      if (region === before.region || useScene.getState().live !== null) return;
      writeLocal('sessionStorage', 'view', { cluster: session.state().cluster?.id, region });
    });
  });
}
