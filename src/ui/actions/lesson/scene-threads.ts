// Manages the worker threads that run scenes (lessons and challenges), one per history entry (navigation/navigate.ts).
// Navigating away only pauses a thread, so Back and Forward restore the scene. The user's own cluster is paused the same
// way while a scene is shown.

import type { SceneSession, SceneClock } from '../../../browser/page/scene-session.ts';
import { openSceneSession } from '../../../browser/page/session.ts';
import { onLanguageChange } from '../../../language/translate.ts';
import type { SceneRun } from '../../../scenes/scene-run.ts';
import {
  isCurrent,
  onVisit,
  pageSearch,
  routeNow,
  useNavigation,
} from '../../navigation/navigate.ts';
import { routeKindOf } from '../../navigation/route.ts';
import { startFrames } from '../../state/cluster/frame-loop.ts';
import type { Live } from '../../state/cluster/live.ts';
import { NO_SCENE, setScene, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { reportFailure, setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { WorldSource } from '../../state/cluster/world-source.ts';
import { showReferee, type RefereeWatcher } from '../../state/lesson/referee-store.ts';
import { closeSheet } from '../../state/selection/panels.ts';

export interface Thread {
  readonly visit: string;
  /** The connection to the worker that runs the scene. */
  readonly worker: SceneSession;
  readonly source: WorldSource;
  /** Points `window.lab` at this worker until the returned function is called. */
  readonly takeLab: () => () => void;
  /** The lesson's saved state while its worker is paused. The visible lesson's state is in `useScene` instead. */
  paused: SceneState;
  /** Null until the script has begun, and when showing a student's submission. */
  run: SceneRun | null;
  /** The cluster's time and command count after the scene's last step. */
  clockAfterStep: SceneClock;
  /** The step that the scene is at, or on its way to. */
  step: number;
  /** Whether the user went back to a question. */
  steppedBack: boolean;
  referee: RefereeWatcher | null;
  /** The task in progress, which the next task waits for. */
  queue: Promise<unknown>;
}

/** The maximum number of paused workers, each of which holds a whole cluster. An evicted lesson reopens from its URL. */
const PAUSED_MAX = 5;

/** The threads by history entry, least recently shown first. */
const threads = new Map<string, Thread>();
let shown: Thread | null = null;
let userCluster: Live | null = null;
let isUserClusterDrawn = false;
let stopFrames = (): void => undefined;
let releaseLab = (): void => undefined;
/** The latest request for a thread, kept while that thread is starting. */
let starting: { readonly visit: string } | null = null;

export const shownThread = (): Thread | null => shown;

export const hasThread = (visit: string): boolean =>
  threads.has(visit) || starting?.visit === visit;

export const threadState = (thread: Thread): SceneState =>
  thread === shown ? useScene.getState() : thread.paused;

/** Updates a thread's state. Work that finishes after the user has left must not change the scene now on screen. */
export function update(thread: Thread, change: Partial<SceneState>): void {
  if (thread === shown) setScene(change);
  else thread.paused = { ...thread.paused, ...change };
}

/** Queues work on the thread. Resolves when it is done, or when the thread closes and the work can never finish. */
export function enqueue(thread: Thread, work: () => Promise<void>): Promise<void> {
  const next = thread.queue.then(work).catch((error: unknown) => {
    if (thread === shown) reportFailure(error);
    else close(thread);
  });
  thread.queue = next;
  return Promise.race([next, thread.worker.closed]);
}

// Loom's own headlines come from the worker as finished sentences, so each worker has to word them again.
onLanguageChange(() => {
  for (const thread of threads.values()) void enqueue(thread, () => rewordSteps(thread));
});

async function rewordSteps(thread: Thread): Promise<void> {
  const { run } = thread;
  if (run === null) return;
  const { script } = run.scene;
  const { steps, world } = threadState(thread);
  const reworded = await Promise.all(steps.map((done, i) => run.reworded(script[i], done)));
  const option = script[steps.length - 1]?.ask?.options.find(({ id }) => id === world?.option);
  const step = world?.step && (await run.reworded(option?.world?.script.at(-1), world.step));
  // The editor may have given the thread another lesson meanwhile.
  if (threadState(thread).steps !== steps) return;
  update(thread, { steps: reworded, ...(world && step && { world: { ...world, step } }) });
}

/** Stops or resumes drawing the thread's cluster, if it is the one on screen. */
export function setDrawn(thread: Thread, isDrawn: boolean): void {
  if (thread !== shown) return;
  stopFrames();
  if (isDrawn) stopFrames = startFrames(thread.worker.session, thread.source);
}

function resume({ session, source }: Live): void {
  session.setVisible(true);
  // Dismiss the "tab was hidden" notice, because the cluster was paused by navigation and the tab stayed visible.
  for (const notice of session.state().notices)
    if (notice.kind === 'tab-was-hidden') session.dismiss(notice.id);
  stopFrames = startFrames(session, source);
}

/** The session of the user's own cluster, once the page has opened it. */
export const userSession = (): Live['session'] | undefined => userCluster?.session;

/** Pauses whichever cluster is drawn. */
function pause(): void {
  stopFrames();
  if (isUserClusterDrawn) userCluster?.session.setVisible(false);
  isUserClusterDrawn = false;
  const thread = shown;
  if (thread === null) return;
  thread.paused = useScene.getState();
  shown = null;
  releaseLab();
  showReferee(null);
  setScene(NO_SCENE);
  const hasFailed = useViewer.getState().failure !== null;
  setViewer({
    selection: null,
    tool: null,
    opened: null,
    region: null,
    consoleResult: null,
    failure: null,
  });
  // Close the worker if it failed or is still replaying toward a step. It holds no user work and may be busy for a while.
  const isLost = hasFailed || thread.worker.session.state().phase.name === 'failed';
  if (isLost || thread.paused.phase === 'coming') close(thread);
  else thread.worker.session.setVisible(false);
}

function show(thread: Thread): void {
  threads.delete(thread.visit);
  threads.set(thread.visit, thread);
  shown = thread;
  releaseLab = thread.takeLab();
  setViewer({ selection: null, tool: null, region: null, view: null, consoleResult: null });
  setViewer({ panelOpen: false });
  closeSheet();
  setScene(thread.paused);
  showReferee(thread.referee);
  resume({ session: thread.worker.session, source: thread.source });
}

/** Terminates a worker, even if it is busy. */
function close(thread: Thread): void {
  if (threads.get(thread.visit) === thread) threads.delete(thread.visit);
  thread.referee?.stop();
  thread.worker.close();
}

/** Closes a paused worker if there are too many. Submissions and unmodified lessons go first, since they lose nothing. */
function evictThread(): void {
  const pausedThreads = [...threads.values()];
  const holdsWork = ({ paused: { touched, handIn }, referee }: Thread): boolean =>
    handIn === null && (touched || referee?.hasActions() === true);
  const toEvict = pausedThreads.find((thread) => !holdsWork(thread)) ?? pausedThreads[0];
  if (pausedThreads.length > PAUSED_MAX && toEvict !== undefined) close(toEvict);
}

/**
 * Starts and shows a thread for the current history entry, replacing any existing one. `init` supplies its initial
 * state. Returns null if the user navigated away in the meantime.
 */
export async function startThread(init: (thread: Thread) => SceneState): Promise<Thread | null> {
  const { visit } = useNavigation.getState();
  const request = { visit };
  starting = request;
  const { on: worker, takeLab } = await openSceneSession(pageSearch());
  const isNeeded = starting === request && isCurrent(visit);
  if (starting === request) starting = null;
  if (!isNeeded) {
    worker.close();
    return null;
  }
  pause();
  const replaced = threads.get(visit);
  if (replaced !== undefined) close(replaced);
  evictThread();
  const thread: Thread = {
    visit,
    worker,
    source: new WorldSource(worker.session),
    takeLab,
    paused: NO_SCENE,
    run: null,
    clockAfterStep: { at: 0, commands: 0 },
    step: 1,
    steppedBack: false,
    referee: null,
    queue: Promise.resolve(),
  };
  worker.onUnseen = (isUnseen) => void (thread.source.isHeld = isUnseen);
  thread.paused = init(thread);
  show(thread);
  return thread;
}

/** Starts drawing the current history entry's thread, or the user's own cluster if it has none. */
export function drawClusters(cluster: Live): void {
  userCluster = cluster;
  stopFrames = startFrames(cluster.session, cluster.source);
  isUserClusterDrawn = true;
  onVisit(({ visit }) => {
    const thread = threads.get(visit);
    const kind = routeKindOf(routeNow());
    // A page keeps the frame loop, because it may have pictures of its own.
    cluster.session.setCovered(kind === 'page');
    const showsUserCluster = thread === undefined && kind !== 'scene';
    if (showsUserCluster && isUserClusterDrawn) return;
    pause();
    if (thread !== undefined) show(thread);
    else if (showsUserCluster) resume(cluster);
    isUserClusterDrawn = showsUserCluster;
  });
}
