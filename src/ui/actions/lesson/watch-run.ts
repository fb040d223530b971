// Opens one of a chart's runs in the workbench for inspection. Like a lesson, it runs in memory in its own worker, so the
// user's clusters are unaffected.

import { endingOf } from '../../../experiments/run-ending.ts';
import { readRecording, refuse } from '../../../lab/recording/recording-format.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Actor } from '../../../projections/topics/wording/perspective.ts';
import type { Recording } from '../../../sim/recording.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { actingInPast } from '../act-in-past.ts';
import { isCurrent, navigate, revisit, useNavigation } from '../../navigation/navigate.ts';
import { showFileProblem } from '../../platform/notices.ts';
import { showSide } from '../../state/selection/panels.ts';
import { SPEEDS, stopOf } from '../../state/selection/speed.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';
import { NO_SCENE, type RunNote, type WatchedRun } from '../../state/lesson/scene-store.ts';
import { enqueue, startThread, update, type Thread } from './scene-threads.ts';

interface RunToWatch {
  readonly recording: Recording;
  /** A short name that is shown in place of the cluster's name. */
  readonly name: string;
  /** The description in the side panel, shown below the title or, if there is none, the name. */
  readonly about: string;
  readonly title?: string;
  /** Whether the side panel also describes the outcome of the commands at `at`. */
  readonly tellsEnding?: boolean;
  /** The actor to whom the narrator attributes the run's commands. */
  readonly actor: Actor;
  /** The initial playhead position. Defaults to the end of the run. */
  readonly at?: Micros | undefined;
}

/** The rest of a run takes roughly this long or longer to play, so that the user can follow even a 50 ms write. */
const PLAY_SECONDS = 4;

/** The timeline's labels are at least a tenth of a second apart, so a shorter span would have too few. */
const SPAN_MIN: Micros = 500_000;

/** The timeline keeps the present in its right half, so it must span twice the remaining time to show the playhead. */
const spanFor = ({ recording: { end }, at }: RunToWatch): Micros =>
  at === undefined || !end ? Infinity : Math.ceil((2 * (end.at - at) + 1) / SPAN_MIN) * SPAN_MIN;

function noteOn({ worker: { session }, source }: Thread, run: RunToWatch): Omit<RunNote, 'close'> {
  const { name, title = name, about, tellsEnding = false, at } = run;
  const ending = tellsEnding && at !== undefined ? endingOf(session.kept(), source.live, at) : null;
  if (ending === null) return { title, text: about, subject: null, outcome: null };
  const { sentence, subject: target, outcome } = ending;
  const subject: Selection =
    target.type === 'event' ? { type: 'event', key: `${target.n}` } : target;
  return { title, text: paragraph([about, sentence]), subject, outcome };
}

/** Shows the run's description until the user branches off a new history, where it may no longer be true. */
function showNote(thread: Thread, watched: WatchedRun, run: RunToWatch): void {
  const { source } = thread;
  const { history } = source;
  const close = (): void => {
    stop();
    update(thread, { watched });
  };
  const stop = source.subscribeStage(() => source.history !== history && close());
  update(thread, { watched: { ...watched, note: { ...noteOn(thread, run), close } } });
}

function placePlayhead({ worker: { session }, source }: Thread, at: Micros): void {
  const { speed } = session.state();
  const remaining = source.liveAt() - at;
  const stop = Math.min(stopOf(remaining / PLAY_SECONDS), stopOf(speed));
  if (remaining > 0) session.setSpeed(SPEEDS[stop] ?? speed);
  source.lookBack.to(at);
}

/** Opens the run in the workbench. The browser's and the workbench's Back buttons both return to the current screen. */
export async function watchRun(run: RunToWatch): Promise<void> {
  const { recording, name, actor, at } = run;
  const chart = useNavigation.getState();
  const watched: WatchedRun = { name, span: spanFor(run), note: null, leave: () => revisit(chart) };
  navigate({ screen: 'watch', from: chart.route });
  const thread = await startThread(({ worker, source }) => ({
    ...NO_SCENE,
    live: { session: actingInPast(worker.session, source), source },
    watched,
    staged: { actor, at: recording.commands.map((command) => command.at) },
  }));
  if (thread === null) return;
  await enqueue(thread, async () => {
    const shown = await thread.worker.show(recording);
    // Make one round trip to the worker, to be sure that all its records have reached the page.
    if (shown.ok) await thread.worker.standing();
    if (!isCurrent(thread.visit)) return;
    if (!shown.ok) {
      revisit(chart);
      showFileProblem(shown.reason);
      return;
    }
    update(thread, { phase: 'standing' });
    if (at !== undefined) placePlayhead(thread, at);
    showNote(thread, watched, run);
    showSide('now');
  });
}

/** Awaits the recording of a rerun. Returns null if it failed, or if the user has navigated away meanwhile. */
export async function repeatedRecording(text: Promise<string>): Promise<Recording | null> {
  const { visit } = useNavigation.getState();
  const read = await text.then(readRecording, () =>
    refuse(t('Loom could not repeat this run. Try again.')),
  );
  if (!isCurrent(visit)) return null;
  if (!read.ok) showFileProblem(read.reason);
  return read.ok ? read.recording : null;
}
