// Plays a scene (a lesson or challenge) step by step, and goes back by replaying it from the start. Only one operation
// runs at a time, and asking for the next step meanwhile fast-forwards the current one. The `phase` is `coming` while
// replaying toward a step, `running` while a step plays, and `standing` between steps.

import { must } from '../../../base/assert.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import type { HandIn } from '../../../grading/hand-in.ts';
import type { Scene, SceneStep } from '../../../scenes/scene-format.ts';
import type { SceneRun, StepDone, StepFailed } from '../../../scenes/scene-run.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import { navigate, routeNow } from '../../navigation/navigate.ts';
import {
  enqueue,
  setDrawn,
  shownThread,
  startThread,
  threadState,
  update,
  type Thread,
} from './scene-threads.ts';
import { showReferee } from '../../state/lesson/referee-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { actingInPast } from '../act-in-past.ts';
import { withCommandAsAction } from './command-as-action.ts';
import { reportFailure, setViewer } from '../../state/selection/viewer-store.ts';
import { stepsAt } from '../../state/lesson/scene-places.ts';
import {
  isChallengeNext,
  isChallengeOpen,
  NO_MOVES,
  NO_SCENE,
  setScene,
  useScene,
  type SceneState,
} from '../../state/lesson/scene-store.ts';
import { actionAwaited } from '../../state/lesson/step-action.ts';
import type { Actor } from '../../../projections/topics/wording/perspective.ts';
import { postpone } from '../../clock/timers.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { refereedSession } from './refereed-session.ts';

/** A step that runs longer than this counts as long. */
const LONG_MS = 1000;
/** Key presses are ignored for this long after a long step, because they were probably meant to fast-forward it. */
const PAUSE_MS = 350;

/** Opens the scene as a new screen. */
export function openScene(scene: Scene, place: SceneAnchor = {}): void {
  navigate({ screen: 'scene', source: scene.id, place });
  playScene(scene, place).catch(reportFailure);
}

/** Opens a student's submitted run of a challenge as a new screen, which links back to the gradebook or submission list. */
export function openHandIn(scene: Scene, handIn: HandIn): void {
  const route = routeNow();
  const page = route.screen === 'work' ? 'gradebook' : route.screen === 'teachers' && route.page;
  navigate({
    screen: 'run',
    table: page === 'gradebook' || page === 'hand-ins' ? page : undefined,
  });
  showHandIn(scene, handIn).catch(reportFailure);
}

/** Plays the scene on the current screen, up to one of its steps or questions. */
export async function playScene(
  scene: Scene,
  place: SceneAnchor,
  initial: Partial<Pick<SceneState, 'bookmark' | 'resumed' | 'answers' | 'isReadingStep'>> = {},
): Promise<void> {
  const stepCount = stepsAt(scene, place);
  const note = place.say === undefined ? null : { text: place.say, until: stepCount };
  const state = {
    ...NO_SCENE,
    ...initial,
    scene,
    note,
    questionShownAt: place.question === undefined ? null : stepCount,
  };
  const { live, phase } = useScene.getState();
  // The editor replays one lesson repeatedly, so an idle thread is reused instead of starting a new one.
  const idle = phase === 'standing' || phase === 'failed' ? shownThread() : null;
  if (idle !== null) setScene({ ...state, live });
  const thread = idle ?? (await startThread((thread) => ({ ...state, live: liveOf(thread) })));
  if (thread === null) return;
  thread.step = stepCount;
  await enqueue(thread, async () => {
    thread.referee?.stop();
    const code = scene.challenge && (await import('../../state/lesson/watch-challenge.ts'));
    thread.referee = code && code.watchChallenge(scene, thread.worker.session);
    if (thread === shownThread()) showReferee(thread.referee);
    // Show the question immediately, even if the previous step answered another question.
    thread.steppedBack = place.question !== undefined;
    await playTo(thread, scene, stepCount, initial.resumed?.predicted);
  });
}

/** Shows the final state of a student's submitted run. Nothing appears until `window.lab` points to its worker. */
export async function showHandIn(scene: Scene, handIn: HandIn): Promise<void> {
  const thread = await startThread((thread) => ({
    ...NO_SCENE,
    scene,
    handIn,
    live: liveOf(thread),
  }));
  if (thread === null) return;
  await enqueue(thread, async () => {
    const shown = await thread.worker.show(handIn.moment.recording, scene);
    update(thread, { phase: shown.ok ? 'standing' : 'failed' });
  });
}

const runOf = ({ run }: Thread): SceneRun => must(run, 'a scene that has begun');

/** Builds the `Live` object for views, and notes when the user departs from the script. Letting time pass does not count. */
function liveOf(thread: Thread): Live {
  const { source } = thread;
  const session = refereedSession(thread);
  let pending = 0;
  session.onRecords({
    reset: () => undefined,
    rewind: () => markTouched(thread),
    records(batch) {
      const last = pending > 0 && batch.findLast(({ event }) => event.type === 'command/given');
      if (last)
        update(thread, { userCommandTimes: [...threadState(thread).userCommandTimes, last.at] });
    },
  });
  /**
   * Counts the user's pending commands. A command's journal record arrives before its result, so the newest command
   * recorded while one is pending is the user's.
   */
  const asUser = <T>(promise: Promise<T>): Promise<T> => {
    pending += 1;
    return promise.finally(() => (pending -= 1));
  };
  const watched: Session = {
    ...session,
    give: async (command, mark) => {
      const given = await asUser(session.give(command, mark));
      if (given.ok) markTouched(thread);
      return given;
    },
    run: async (line) => {
      const answer = (await asUser(session.run(line))) as RunAnswer;
      if (answer.ok && answer.kind === 'command') markTouched(thread);
      return answer;
    },
    histories: {
      ...session.histories,
      actAt: async (cut, act) => {
        await finishStep(thread);
        return asUser(session.histories.actAt(cut, act));
      },
      undo: (which) => finishStep(thread).then(() => session.histories.undo(which)),
    },
  };
  return {
    session: actingInPast(withCommandAsAction(watched, thread, takeAction), source),
    source,
  };
}

/** Finishes any running step, which would fail if the session switched to another history. */
async function finishStep(thread: Thread): Promise<void> {
  if (threadState(thread).phase !== 'running') return;
  await thread.worker.hurry();
  await thread.queue;
}

function markTouched(thread: Thread): void {
  const { scene, phase, touched } = threadState(thread);
  // Acting in a challenge is expected, so it does not count as leaving the script.
  if (isChallengeOpen(threadState(thread))) return;
  if (scene === null || phase === 'coming' || touched) return;
  update(thread, { touched: true });
  // Time was paused for reading, but a user who acts wants to see the effect.
  thread.worker.session.play();
}

/** Plays the given number of steps from the start of the scene, as fast as possible. A prediction lasts only at its own step. */
async function playTo(
  thread: Thread,
  scene: Scene,
  stepCount: number,
  predicted: boolean = threadState(thread).predicted &&
    stepCount === threadState(thread).steps.length,
): Promise<void> {
  update(thread, {
    scene,
    predicted,
    phase: 'coming',
    failure: null,
    touched: false,
    userCommandTimes: [],
    ...NO_MOVES,
  });
  setViewer({ consoleResult: null });
  // Freeze the picture until the cluster has reached the target step.
  setDrawn(thread, false);
  thread.source.isHeld = threadState(thread).steps.length > 0;
  const { run, done, failure } = await replayScene(thread, scene, stepCount).finally(
    () => (thread.source.isHeld = false),
  );
  thread.run = run;
  await settleAt(thread, done, failure);
  setDrawn(thread, true);
}

/** Replays the given number of steps on the thread's cluster, without changing the page's scene state. */
export async function replayScene(thread: Thread, scene: Scene, stepCount: number) {
  thread.source.lookBack.backToNow();
  thread.referee?.beginScript();
  const begun = await thread.worker.begin(scene);
  if (!begun.ok) throw new Error(begun.reason);
  thread.worker.pace = 'fast';
  const { SceneRun: Run } = await import('../../../scenes/scene-run.ts');
  const run = new Run(scene, thread.worker.lab);
  const done: StepDone[] = [];
  let failure = await run.begin();
  while (failure === null && run.done < stepCount) {
    const result = await run.next();
    if (result.ok) done.push(result);
    else failure = result;
  }
  return { run, done, failure };
}

async function settleAt(
  thread: Thread,
  steps: readonly StepDone[],
  failure: StepFailed | null,
): Promise<void> {
  thread.clockAfterStep = await thread.worker.standing();
  const { script, challenge } = runOf(thread).scene;
  if (challenge !== null) await thread.worker.fence();
  if (steps.length === script.length) thread.referee?.endScript();
  // If the last step answered a question, hold back the next question until the user presses “Next”.
  const mayAsk = (steps.at(-1)?.answer ?? null) === null || thread.steppedBack;
  update(thread, {
    steps,
    failure,
    phase: failure === null ? 'standing' : 'failed',
    asking: (mayAsk || threadState(thread).predicted) && hasQuestion(script[runOf(thread).done]),
    world: null,
  });
  thread.steppedBack = false;
}

const hasQuestion = (step: SceneStep | undefined): boolean => (step?.ask ?? null) !== null;

/** Plays the next step at a watchable speed, or finishes a running one at once. First undoes any changes by the user. */
export const nextStep = (): void => advance('lesson');

/** Plays the next step as the student's own action, if the lesson is waiting for one. */
export function takeAction(): void {
  if (actionAwaited(useScene.getState()) !== null) advance('you');
}

/**
 * Handles “Next”. It first replays to undo the user's commands (`touched`), an alternative run (`world`) or a “Try it”
 * experiment (`tried`). `predicted` means that the question is answered, but the step's action is still to come.
 */
function advance(actor: Actor): void {
  const { scene, handIn, phase, steps, touched, hasJustEnded, asking, world } = useScene.getState();
  const thread = shownThread();
  if (scene === null || thread === null || hasJustEnded || handIn !== null) return;
  if (touched) return backTo(steps.length);
  if (phase === 'running') return void thread.worker.hurry();
  // Replay first, so that neither an alternative run nor the time spent reading becomes part of the attempt.
  if (isChallengeNext(useScene.getState()))
    return backTo(steps.length, () => setScene({ isReadingStep: false }));
  if (phase !== 'standing' || runOf(thread).done >= scene.script.length) return;
  if (asking) return useScene.getState().predicted ? play(thread, actor) : submitAnswer(null);
  if (world !== null || useScene.getState().tried !== null)
    return backTo(steps.length, () => advance(actor));
  if (hasQuestion(scene.script[runOf(thread).done])) return setScene({ asking: true });
  play(thread, actor);
}

/**
 * Answers the current question with an option id, or null for "I don't know", and plays the step that reveals the answer.
 * If that step has an action, it waits for the student to perform it.
 */
export function submitAnswer(option: string | null): void {
  const { scene, steps, answers, asking, predicted } = useScene.getState();
  const thread = shownThread();
  const step = scene?.script[steps.length];
  if (!asking || predicted || thread === null || step === undefined) return;
  const waits = option !== null && step.action !== undefined;
  setScene({ asking: waits, predicted: waits, answers: { ...answers, [step.id]: option } });
  if (waits) setScene({ hasJustEnded: false });
  else play(thread, 'lesson');
}

/** Replays the last question's step under the alternative conditions that would make this option correct. */
export function playWorld(option: string): void {
  const { scene, steps, phase } = useScene.getState();
  const thread = shownThread();
  const last = steps.length - 1;
  const world = scene?.script[last]?.ask?.options.find(({ id }) => id === option)?.world ?? null;
  if (scene === null || thread === null || world === null || phase !== 'standing') return;
  void enqueue(thread, async () => {
    await playTo(thread, scene, last);
    update(thread, { steps, asking: false, world: { option, step: null }, phase: 'running' });
    thread.worker.pace = 'shown';
    const result = await runOf(thread).other(world);
    thread.clockAfterStep = await thread.worker.standing();
    update(thread, {
      phase: result.ok ? 'standing' : 'failed',
      world: { option, step: result.ok ? result : null },
      failure: result.ok ? null : result,
    });
  });
}

function play(thread: Thread, actor: Actor): void {
  const { scene, done } = runOf(thread);
  const { id } = must(scene.script[done], 'a step');
  const others = threadState(thread).acted.filter((each) => each !== id);
  const acted = actor === 'you' ? [...others, id] : others;
  // Record the new step now, because an embed may reload to fetch the step's diagram before the worker responds.
  thread.step = done + 1;
  setScene({
    phase: 'running',
    asking: false,
    predicted: false,
    acted,
    isReadingStep: true,
  });
  const began = wallClock.now();
  void enqueue(thread, async () => {
    const { at, commands } = await thread.worker.standing();
    // Detect commands issued through `window.lab`, which bypass the views' tracking of user changes.
    if (commands !== thread.clockAfterStep.commands) {
      thread.step = done;
      return update(thread, { phase: 'standing', touched: true });
    }
    if (at !== thread.clockAfterStep.at) await playTo(thread, scene, runOf(thread).done);
    update(thread, { phase: 'running', asking: false });
    thread.source.lookBack.backToNow();
    thread.worker.pace = 'shown';
    const { steps } = threadState(thread);
    const result = await runOf(thread).next();
    // A key press just as the step ends was meant for this step, not the next one.
    update(thread, { hasJustEnded: wallClock.now() - began > LONG_MS });
    postpone(PAUSE_MS, () => update(thread, { hasJustEnded: false }));
    // Replay the script if the user acted during its last step, or the referee would take that for the script's work.
    if (scene.challenge && done + 1 === scene.script.length && threadState(thread).touched)
      return playTo(thread, scene, done + 1);
    await settleAt(thread, result.ok ? [...steps, result] : steps, result.ok ? null : result);
    // The step pauses time when it ends, but a user who acted in the meantime is still watching the effect.
    if (threadState(thread).touched) thread.worker.session.play();
  });
}

/** Goes back to the end of an earlier step (1-based) by replaying the scene up to it. */
export function backTo(step: number, then: () => void = () => undefined): void {
  const { scene, handIn, phase } = useScene.getState();
  const thread = shownThread();
  if (scene === null || thread === null || phase === 'coming' || handIn !== null) return;
  if (phase === 'running') void thread.worker.hurry();
  const to = Math.min(Math.max(1, step), scene.script.length);
  thread.step = to;
  void enqueue(thread, () => playTo(thread, scene, to)).then(
    () => thread === shownThread() && then(),
  );
}

/** Goes back one step or, after a failure, to the last step that succeeded. An answered question is asked again. */
export function previousStep(): void {
  const { scene, phase, steps, failure, asking, world } = useScene.getState();
  const thread = shownThread();
  if (phase === 'running' && world === null && hasQuestion(scene?.script[steps.length]))
    return backTo(steps.length, () => setScene({ asking: true, questionShownAt: steps.length }));
  const hasAnswer = (steps.at(-1)?.answer ?? null) !== null;
  if (asking && hasAnswer) return setScene({ asking: false, predicted: false });
  if (world !== null) return backTo(steps.length);
  if (hasAnswer && thread !== null) thread.steppedBack = true;
  return backTo(steps.length - (failure === null ? 1 : 0));
}
