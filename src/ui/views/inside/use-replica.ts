// Hooks that choose the replica for the Inside view, and load its disk contents as of the displayed time.

import { useEffect, useState } from 'react';
import { bytesOfHex, hexOf } from '../../../base/bytes.ts';
import { equalPlain } from '../../../base/plain.ts';
import { mapRegions, regionAt } from '../../../projections/topics/cluster/region-map.ts';
import { replicaHighlighted, storeToOpen } from '../../../projections/pictures/inside/inside.ts';
import type {
  ReplicaQuery,
  ReplicaDisk,
} from '../../../projections/pictures/inside/replica-disk.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { lookInside } from '../../actions/open-inside.ts';
import { replaceRoute, routeNow, useRoute } from '../../navigation/navigate.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { highlightShown, pictureShown, useScene } from '../../state/lesson/scene-store.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { useViewFocus } from '../../state/view/view-focus.ts';
import { postpone } from '../../clock/timers.ts';
import { wallClock } from '../../clock/wall-clock.ts';

interface ReplicaChoice {
  readonly query: ReplicaQuery;
  readonly choose: (store: NodeId) => void;
  /** Whether a lesson step chose this picture, in which case there are no links to the Region or cluster. */
  readonly isInLesson: boolean;
}

/** Picks the replica from the lesson step's highlights, the URL, or the action that opened the view, in that order. */
export function useReplica(): ReplicaChoice {
  const highlight = useScene(highlightShown).join(' ');
  const isStepPicture = useScene(pictureShown) === 'inside';
  const isInLesson = useRoute(({ tools }) => tools !== true) && isStepPicture;
  const address = useRoute((route) => (route.screen === 'bench' ? route.replica : undefined));
  const request = useViewer((viewer) => viewer.inside);
  const [switched, setSwitched] = useState({ highlight: '', store: '' });
  const around = isInLesson ? undefined : request?.key;
  useViewFocus(around && `rows-${hexOf(around)}`, /^rows-(\w+)$/, (hex) =>
    setViewer({ inside: { ...request, key: bytesOfHex(hex) ?? undefined } }),
  );
  const query = useModel(
    (world, _now, focus): ReplicaQuery => {
      const [, store = request?.store, urlRegion] = /^(s\d+)-r(\d+)$/.exec(address ?? '') ?? [];
      const keyRegion = store === undefined && around ? regionAt(mapRegions(world), around) : null;
      const step = replicaHighlighted(world, highlight.split(' '), focus);
      const region = isInLesson ? step.region : Number(urlRegion ?? keyRegion ?? focus);
      const stepStore = (switched.highlight === highlight && switched.store) || step.store;
      return {
        store: (isInLesson ? stepStore : store) ?? storeToOpen(world, region),
        region,
        around,
      };
    },
    [address, request, highlight, isInLesson, switched],
  );
  // Save the chosen store, so that the view does not jump to another one when the leader dies.
  useEffect(() => {
    const { store, region } = query;
    if (isInLesson) return;
    setViewer({ region, inside: { store, key: around } });
    const route = routeNow();
    if (route.screen === 'bench') replaceRoute({ ...route, replica: `${store}-r${region}` });
  }, [query, around, isInLesson]);
  const choose = (store: NodeId): void =>
    isInLesson
      ? setSwitched({ highlight, store })
      : lookInside({ store, region: query.region, key: around });
  return { query, choose, isInLesson };
}

/** The limits on the pause between disk reads. The pause is twice the last read's duration, to spare the worker. */
const PAUSE_MS = { least: 30, most: 1000 };

/** Returns null until the first result. Each new result replaces the last, so the picture never goes blank. */
export function useReplicaDisk(query: ReplicaQuery): ReplicaDisk | null {
  const { session, source } = useLive();
  const [disk, setDisk] = useState<ReplicaDisk | null>(null);
  const [caught, setCaught] = useState<{ readonly error: unknown } | null>(null);
  useEffect(() => {
    let isBusy = false;
    let isStopped = false;
    let lastMoment = '';
    const load = async (): Promise<void> => {
      const { history, world } = source;
      const cut = { at: Math.max(world.at, Math.floor(source.shownAt())), records: world.records };
      const moment = [history, cut.at, cut.records].join();
      if (isBusy || isStopped || moment === lastMoment) return;
      isBusy = true;
      lastMoment = moment;
      const started = wallClock.now();
      const found = await session.inside(query, cut);
      if (!isStopped && found !== null && history === source.history)
        setDisk((before) => (equalPlain(before, found) ? before : found));
      const elapsed = wallClock.now() - started;
      const pause = Math.min(PAUSE_MS.most, Math.max(PAUSE_MS.least, 2 * elapsed));
      await new Promise<void>((resolve) => postpone(pause, resolve));
      isBusy = false;
      refresh();
    };
    const refresh = (): void => void load().catch((error: unknown) => setCaught({ error }));
    refresh();
    const stop = source.subscribe(refresh);
    return () => {
      isStopped = true;
      stop();
    };
  }, [session, source, query]);
  // Rethrow here, because the error boundary offers “Try again” only for errors thrown during rendering.
  if (caught !== null) throw caught.error;
  return disk;
}
