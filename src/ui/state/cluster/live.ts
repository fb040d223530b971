// The React context and hooks through which components read the session and the world (the cluster state). A component
// selects a model, a plain value derived from the world, and re-renders only when that value changes.

import {
  createContext,
  useContext,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { must } from '../../../base/assert.ts';
import type { Session, SessionState } from '../../../browser/protocol/session-types.ts';
import type { ListLine } from '../../../projections/topics/wording/line.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { onFrame, wakeFrameLoop, type FrameListener } from './frame-loop.ts';
import { newestLines, type PastView, type StoryExtent } from './look-back.ts';
import { regionShown } from './world-queries.ts';
import { useDetached, type Detached } from '../selection/detached.ts';
import { useViewer } from '../selection/viewer-store.ts';
import type { WorldSource } from './world-source.ts';

export interface Live {
  readonly session: Session;
  readonly source: WorldSource;
}

/** Derives a view's model from the cluster state at the displayed time. `region` is the Region that all views focus on. */
export type ModelSelector<T> = (world: World, now: Micros, region: RegionId) => T;

export const LiveContext = createContext<Live | null>(null);

export const useLive = (): Live => must(useContext(LiveContext), 'the session');

export const useSession = (): Session => useLive().session;

/** Returns the cluster state and time to draw: the live cluster's, or those of the enclosing `DetachedPicture`. */
export function useShown(): Pick<WorldSource, 'world' | 'shownAt'> {
  const { source } = useLive();
  const detached = useDetached();
  return useMemo(
    () => (detached === null ? source : { world: detached.world, shownAt: () => detached.at }),
    [source, detached],
  );
}

export function useSessionState(): SessionState {
  const { session } = useLive();
  return useSyncExternalStore(session.subscribe, session.state);
}

/** Derives a value from the state at the displayed time. `pick` must be stable, unless `deps` lists its other inputs. */
export const useModel = <T>(pick: ModelSelector<T>, deps: readonly unknown[] = [pick]): T =>
  useCachedModel(useLive().source.subscribe, pick, deps);

/** Like `useModel`, but updates in the same frame as the moving messages. */
export const useStageModel = <T>(pick: ModelSelector<T>, deps: readonly unknown[] = [pick]): T =>
  useCachedModel(useLive().source.subscribeStage, pick, deps);

/** Switches between `useStageModel` and `useModel`, for a picture that can get too large to update every frame. */
export function usePacedModel<T>(
  isThrottled: boolean,
  pick: ModelSelector<T>,
  deps: readonly unknown[],
): T {
  const { source } = useLive();
  return useCachedModel(isThrottled ? source.subscribe : source.subscribeStage, pick, deps);
}

/** A value derived from the newest world, even while the past is shown. Used by the timeline and the event log. */
export const useLiveModel = <T>(pick: ModelSelector<T>, deps: readonly unknown[] = [pick]): T =>
  useCachedModel(useLive().source.subscribe, pick, deps, true);

interface CachedModel<T> {
  readonly version: number | Detached;
  readonly deps: readonly unknown[];
  readonly region: RegionId | null;
  readonly value: T;
}

function useCachedModel<T>(
  subscribe: (listener: () => void) => () => void,
  pick: ModelSelector<T>,
  deps: readonly unknown[],
  live = false,
): T {
  const { source } = useLive();
  const detached = useDetached();
  const region = useViewer((viewer) => viewer.region);
  const last = useRef<CachedModel<T> | null>(null);
  return useSyncExternalStore(subscribe, () => {
    const cached = last.current;
    const version = live ? source.liveVersion : (detached ?? source.version);
    const isHeld = source.isHeld && detached === null;
    const same =
      cached !== null && (isHeld || cached.version === version) && cached.region === region;
    if (same && deps.every((each, i) => Object.is(each, cached.deps[i]))) return cached.value;
    const world = live ? source.live : (detached ?? source).world;
    const now = live ? source.liveAt() : (detached?.at ?? source.shownAt());
    const fresh = pick(world, now, regionShown(world, region));
    const value = cached !== null && equalPlain(cached.value, fresh) ? cached.value : fresh;
    if (value !== cached?.value) source.noteRender();
    last.current = { version, deps, region, value };
    return value;
  });
}

/** Reads a value from the source at the panels' rate. `read` must not return a new object each time. */
export function useFromSource<T>(read: (source: WorldSource) => T): T {
  const { source } = useLive();
  return useSyncExternalStore(source.subscribe, () => read(source));
}

/** The past instant being shown, or null for the present. */
export const usePastView = (): PastView | null => useFromSource(({ looking }) => looking);

/** Whether the past is being shown. This rarely changes, so it causes few renders. */
export const useIsPast = (): boolean => useFromSource(({ looking }) => looking !== null);

/** Returns how much of the run the narrated replay covers, or undefined if none is in progress. */
export const useReplayedStory = (): StoryExtent | undefined =>
  useFromSource(({ lookBack }) => lookBack.story);

/** Calls `draw` outside React, once per animation frame while anything changes. */
export function useFrame(draw: FrameListener): void {
  const detached = useDetached();
  const latest = useRef(draw);
  // Use a layout effect, because a frame can run before a passive effect and would draw with a stale layout.
  useLayoutEffect(() => {
    latest.current = (now, wallMs) => draw(detached?.at ?? now, wallMs);
    wakeFrameLoop();
  });
  const [caught, setCaught] = useState<{ readonly error: unknown } | null>(null);
  useEffect(
    () =>
      onFrame((now, wallMs) => {
        try {
          latest.current(now, wallMs);
        } catch (error) {
          setCaught({ error });
        }
      }),
    [],
  );
  // Rethrow here, because an error boundary catches only errors thrown during rendering.
  if (caught !== null) throw caught.error;
}

/** Calls `draw` in every animation frame and after every render, so that the drawing never lags a frame behind. */
export function useFrameAndLayout(draw: (now: Micros) => void): void {
  const source = useShown();
  useFrame(draw);
  useLayoutEffect(() => draw(source.shownAt()));
}

/** The maximum number of event lines that a view gets. */
const LINES_SHOWN = 600;

/** The newest event list lines as of the displayed time, oldest first. */
export const useLines = (): readonly ListLine[] =>
  useSameLines(({ lines, looking }) => newestLines(lines, looking, LINES_SHOWN));

/** All retained lines, oldest first. */
export const useAllLines = (): readonly ListLine[] => useSameLines(({ lines }) => lines);

/** Returns the same array until its lines change. */
function useSameLines(read: (source: WorldSource) => readonly ListLine[]): readonly ListLine[] {
  const cached = useRef<{ version: number; lines: readonly ListLine[] } | null>(null);
  return useFromSource((source) => {
    const version = source.version + source.liveVersion;
    const before = cached.current;
    if (before?.version === version) return before.lines;
    const now = read(source);
    const same =
      before?.lines.length === now.length &&
      before.lines[0] === now[0] &&
      before.lines.at(-1) === now.at(-1);
    if (!same) source.noteRender();
    // Copy the list, because the source keeps modifying its own.
    cached.current = { version, lines: same ? before.lines : now.slice() };
    return cached.current.lines;
  });
}

/** Calls `callback` once, as soon as the session has a running cluster. */
export function whenRunning(session: Session, callback: () => void): void {
  if (session.state().phase.name === 'running') return callback();
  const stop = session.subscribe(() => {
    if (session.state().phase.name !== 'running') return;
    stop();
    callback();
  });
}
