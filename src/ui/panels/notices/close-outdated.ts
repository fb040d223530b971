// Closes the notices that are no longer true. It watches the journal, the route and the cluster's state, so it works
// whether the change came from a button, the console, `window.lab` or the passing of time.
//
// A notice without a `topic` leaves with the next notice or command, or with another history, cluster, lesson or
// screen. If it has no button, it also leaves once time has moved: at once after a request such as `wait 2s`, and
// otherwise after 8 seconds. `holds` ties it to its cause instead. A notice with a `topic` stays until it is closed, so
// use one for whatever protects the user's work, as `offerUndo` does.

import type { World } from '../../../projections/state/world.ts';
import { isUserIssuable } from '../../../sim/command.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { useCommandLog } from '../../actions/command-log.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { routeNow, useNavigation } from '../../navigation/navigate.ts';
import { routeKindOf, type Route } from '../../navigation/route.ts';
import {
  closeNotice,
  closePassingNotices,
  transientNotice,
  useNotices,
  type PageNotice,
} from '../../platform/notices.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { perspectiveAt } from '../../state/lesson/scene-perspective.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';

/** How long a statement that cannot be checked again stays while time runs, so that it can be read. */
const READING_MS = 8000;

const isRefusal = ({ tone }: PageNotice): boolean => tone === 'fault';

/** Clears the refusal that a challenge shows in its own status line. */
function clearRefusedLine(): void {
  if (useViewer.getState().consoleResult?.refused) setViewer({ consoleResult: null });
}

function closeAnswers(which?: (notice: PageNotice) => boolean): void {
  closePassingNotices(which);
  clearRefusedLine();
}

const beginsAction = ({ event, mark }: JournalRecord): boolean =>
  event.type === 'command/given' &&
  isUserIssuable(event.command) &&
  !mark?.continues &&
  !mark?.isOpening;

const isByUser = ({ at }: JournalRecord): boolean =>
  perspectiveAt(useScene.getState(), at).actor === 'you';

/** Closes the answers on each new user command, and when another history or cluster replaces the one on screen. */
function followJournal({ session }: Live): () => void {
  const isRunning = (): boolean => session.state().phase.name === 'running';
  // A cluster that is still opening replaces nothing, and a notice from that time may explain why it opens.
  let hasRun = false;
  let sharedRecords = 0;
  const leaveHistory = (shared: number): void => {
    sharedRecords = shared;
    if (hasRun) closeAnswers();
  };
  const stopRecords = session.onRecords({
    reset: () => leaveHistory(0),
    rewind: (_begin, shared) => leaveHistory(shared),
    records(batch) {
      if (!hasRun || !isRunning()) return;
      const actions = batch.filter((record) => record.n >= sharedRecords && beginsAction(record));
      // A lesson's command does not mean that the user has moved on, but it may remove the cause of a refusal.
      if (actions.length > 0) closeAnswers(actions.some(isByUser) ? undefined : isRefusal);
    },
  });
  // Set this only now, because subscribing replays the earlier records.
  hasRun = isRunning();
  const stopState = session.subscribe(() => void (hasRun ||= isRunning()));
  return () => {
    stopRecords();
    stopState();
  };
}

/** Returns a value that changes whenever the user or a program asks for something, such as `wait 2s` or the past. */
const requestsTo = ({ session, source }: Live): string =>
  [session.timesDriven(), useCommandLog.getState().entries.at(-1)?.id, source.looking?.at].join();

/**
 * Calls `close` once a statement about the cluster is outdated. Without a check that confirms it, a statement is known
 * to be true only at the instant when it was made. Returns a function that stops watching.
 */
function watchStatement(live: Live, { holds }: Statement, close: () => void): () => void {
  const { session, source } = live;
  const check = holds?.(source.world) === true ? holds : undefined;
  const madeAt = source.shownAt();
  const requests = requestsTo(live);
  let isRead = false;
  const review = (): void => {
    const isOutdated = check
      ? !check(source.world)
      : source.shownAt() !== madeAt && (isRead || requestsTo(live) !== requests);
    if (isOutdated) close();
  };
  const stops = [
    source.subscribe(review),
    session.subscribe(review),
    useViewer.subscribe(review),
    wallClock.after(READING_MS, () => {
      isRead = true;
      review();
    }),
  ];
  return () => stops.forEach((stop) => stop());
}

interface Statement {
  readonly holds?: ((world: World) => boolean) | undefined;
}

/** Returns a function to call whenever `read` may return another statement, which is then the one to be watched. */
function followStatement(
  shown: () => Live,
  read: () => Statement | undefined,
  close: () => void,
): () => void {
  let watched: Statement | undefined;
  let stop: (() => void) | undefined;
  return () => {
    const statement = read();
    if (statement === watched) return;
    watched = statement;
    stop?.();
    stop = statement && watchStatement(shown(), statement, close);
  };
}

/** The transient notice, if time can outdate it. An offer, such as Undo, stays valid, and a page shows no cluster. */
function statedNotice(): Statement | undefined {
  const notice = transientNotice();
  if (notice?.holds !== undefined) return notice;
  const isOffer = notice?.undo !== undefined || (notice?.buttons ?? []).length > 0;
  return isOffer || routeKindOf(routeNow()) === 'page' ? undefined : notice;
}

function refusedLine(): Statement | undefined {
  const { consoleResult } = useViewer.getState();
  return consoleResult?.refused ? consoleResult : undefined;
}

const scheduleIn = (route: Route): string | null =>
  route.screen === 'schedule' ? route.source : null;

const isAboutLink = ({ icon }: PageNotice): boolean => icon === 'link';

/** A refusal leaves with its screen or view. Other answers stay among the screens that show the user's own cluster. */
function followScreens(): void {
  useNavigation.subscribe(({ route, visit }, before) => {
    if (scheduleIn(route) !== scheduleIn(before.route)) closePassingNotices(isAboutLink);
    const beginsTalk = route.present === true && before.route.present !== true;
    if (!beginsTalk && visit === before.visit) return;
    const staysInCluster = [route, before.route].every((each) => routeKindOf(each) === 'cluster');
    closeAnswers(staysInCluster && !beginsTalk ? isRefusal : undefined);
  });
  useViewer.subscribe(({ view }, before) => view !== before.view && closeAnswers(isRefusal));
}

/** Starts closing outdated notices, for the life of the page. `own` is the user's own cluster. */
export function closeOutdated(own: Live): void {
  const shown = (): Live => useScene.getState().live ?? own;
  let stopJournal = followJournal(shown());
  useScene.subscribe(({ live, steps }, before) => {
    if (live === before.live) {
      if (steps.length !== before.steps.length) closeAnswers(isRefusal);
      return;
    }
    stopJournal();
    stopJournal = followJournal(shown());
    if (before.live !== null) closeAnswers();
  });
  followScreens();
  const followNotice = followStatement(shown, statedNotice, () => closeNotice());
  useNotices.subscribe(followNotice);
  followNotice();
  useViewer.subscribe(followStatement(shown, refusedLine, clearRefusedLine));
}
