// Plays a scene (a lesson or challenge) step by step, and goes back by replaying it from the start. Only one operation
// runs at a time, and a further request just speeds up the current one.

import { must } from '../../../base/assert.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import type { HandIn } from '../../../grading/hand-in.ts';
import type { Scene, Step } from '../../../scenes/scene-format.ts';
import type { SceneRun, StepDone, StepFailed } from '../../../scenes/scene-run.ts';
import type { Place } from '../../navigation/route.ts';
import { navigate, routeNow } from '../../navigation/navigate.ts';
import {
  inTurn,
  setDrawn,
  shownThread,
  startThread,
  stateOf,
  update,
  type Thread,
} from './scene-threads.ts';
import { showReferee } from '../../state/lesson/referee-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { actingInPast } from '../act-in-past.ts';
import { withDeedAsAction } from './deed-as-action.ts';
import { reportFailure, setViewer } from '../../state/selection/viewer-store.ts';
import { stepsAt } from '../../state/lesson/scene-places.ts';
import {
  isChallengeOpen,
  NO_MOVES,
  NO_SCENE,
  setScene,
  useScene,
} from '../../state/lesson/scene-store.ts';
import { actionAwaited } from '../../state/lesson/step-action.ts';
import type { Actor } from '../../../projections/topics/wording/voice.ts';
import { postpone } from '../../clock/timers.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { refereedSession } from './refereed-session.ts';

/** In wall-clock time. The user may try to fast-forward a step that takes longer than this. */
const LONG_MS = 1000;
const PAUSE_MS = 350;

/** Opens the scene as a new screen. */
export function openScene(scene: Scene, place: Place = {}): void {
  navigate({ screen: 'scene', source: scene.id, place });
  playScene(scene, place).catch(reportFailure);
}

/** Opens a student's run of this scene's challenge as a new screen, which links back to the current table. */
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
export async function playScene(scene: Scene, place: Place): Promise<void> {
  const steps = stepsAt(scene, place);
  const note = place.say === undefined ? null : { text: place.say, until: steps };
  const state = { ...NO_SCENE, scene, note, heard: place.question === undefined ? null : steps };
  const { live, phase } = useScene.getState();
  // The editor replays one lesson repeatedly, so an idle thread is reused instead of starting a new one.
  const idle = phase === 'standing' || phase === 'failed' ? shownThread() : null;
  if (idle !== null) setScene({ ...state, live });
  const now = idle ?? (await startThread((thread) => ({ ...state, live: liveOf(thread) })));
  if (now === null) return;
  now.step = steps;
  await inTurn(now, async () => {
    now.referee?.stop();
    const code = scene.challenge && (await import('../../state/lesson/watch-challenge.ts'));
    now.referee = code && code.watchChallenge(scene, now.on.session);
    if (now === shownThread()) showReferee(now.referee);
    // Show the question immediately, even if the previous step answered another question.
    now.steppedBack = place.question !== undefined;
    await playTo(now, scene, steps);
  });
}

/** Shows the end of a student's run on the current screen. Nothing appears until `window.lab` points to its thread. */
export async function showHandIn(scene: Scene, handIn: HandIn): Promise<void> {
  const now = await startThread((thread) => ({ ...NO_SCENE, scene, handIn, live: liveOf(thread) }));
  if (now === null) return;
  await inTurn(now, async () => {
    const shown = await now.on.show(handIn.moment.recording);
    update(now, { phase: shown.ok ? 'standing' : 'failed' });
  });
}

const runOf = ({ run }: Thread): SceneRun => must(run, 'a scene that has begun');

/** Builds the `Live` for views, which tracks the user's actions. Merely letting time pass does not change the scene. */
function liveOf(now: Thread): Live {
  const { source } = now;
  const session = refereedSession(now);
  let acts = 0;
  session.onRecords({
    reset: () => undefined,
    rewind: () => touch(now),
    records(batch) {
      const given = acts === 0 ? [] : batch.filter(({ event }) => event.type === 'command/given');
      if (given.length > 0)
        update(now, { ownAt: [...stateOf(now).ownAt, ...given.slice(-1).map(({ at }) => at)] });
    },
  });
  /** A command's record arrives before its result, so the newest record that arrives in between is the user's. */
  const asVisitor = <T>(acting: Promise<T>): Promise<T> => {
    acts += 1;
    return acting.finally(() => (acts -= 1));
  };
  const watched: Session = {
    ...session,
    give: async (command, mark) => {
      const given = await asVisitor(session.give(command, mark));
      if (given.ok) touch(now);
      return given;
    },
    run: async (line) => {
      const answer = (await asVisitor(session.run(line))) as RunAnswer;
      if (answer.ok && answer.kind === 'command') touch(now);
      return answer;
    },
    histories: {
      ...session.histories,
      actAt: async (cut, act) => {
        await finishStep(now);
        return asVisitor(session.histories.actAt(cut, act));
      },
      undo: (which) => finishStep(now).then(() => session.histories.undo(which)),
    },
  };
  return { session: actingInPast(withDeedAsAction(watched, now, takeAction), source), source };
}

/** Finishes any running step, which would fail if the session switched to another history. */
async function finishStep(now: Thread): Promise<void> {
  if (stateOf(now).phase !== 'running') return;
  now.on.pace = 'fast';
  await now.on.hurry();
  await now.turn;
}

function touch(now: Thread): void {
  const { scene, phase, touched } = stateOf(now);
  // In a challenge, the user is expected to act.
  if (isChallengeOpen(stateOf(now))) return;
  if (scene === null || phase === 'coming' || touched) return;
  update(now, { touched: true });
  // Time was paused for reading, but a user who acts wants to see the effect.
  now.on.session.play();
}

/** Plays the given number of steps from the start of the scene, as fast as possible. */
async function playTo(now: Thread, scene: Scene, steps: number): Promise<void> {
  if (steps !== stateOf(now).steps.length) update(now, { predicted: false });
  update(now, { scene, phase: 'coming', failure: null, touched: false, ownAt: [], ...NO_MOVES });
  setViewer({ said: null });
  // Freeze the picture until the cluster has reached the target step.
  setDrawn(now, false);
  const { run, done, failure } = await replay(now, scene, steps);
  now.run = run;
  await stand(now, done, failure);
  setDrawn(now, true);
}

/** Replays the given number of steps on the thread's cluster, without changing the page's scene state. */
export async function replay(now: Thread, scene: Scene, steps: number) {
  now.source.lookBack.backToNow();
  const begun = await now.on.begin(scene);
  if (!begun.ok) throw new Error(begun.reason);
  now.on.pace = 'fast';
  const { SceneRun: Run } = await import('../../../scenes/scene-run.ts');
  const run = new Run(scene, now.on.lab);
  const done: StepDone[] = [];
  let failure = await run.begin();
  while (failure === null && run.done < steps) {
    const answer = await run.next();
    if (answer.ok) done.push(answer);
    else failure = answer;
  }
  return { run, done, failure };
}

async function stand(
  now: Thread,
  steps: readonly StepDone[],
  failure: StepFailed | null,
): Promise<void> {
  now.left = await now.on.standing();
  const { script, challenge } = runOf(now).scene;
  if (challenge !== null) await now.on.fence();
  // The user reads the answer first, and Next then leads to the next question.
  const isRead = (steps.at(-1)?.answer ?? null) === null || now.steppedBack;
  update(now, {
    steps,
    failure,
    phase: failure === null ? 'standing' : 'failed',
    asking: (isRead || stateOf(now).predicted) && isAsked(script[runOf(now).done]),
    world: null,
  });
  now.steppedBack = false;
}

const isAsked = (step: Step | undefined): boolean => (step?.ask ?? null) !== null;

/**
 * Plays the next step at a watchable speed, or finishes a running step at once. If the user has changed the cluster, the
 * scene is first restored.
 */
export const nextStep = (): void => advance('lesson');

/** The student does the next step's action. */
export function takeAction(): void {
  if (actionAwaited(useScene.getState()) !== null) advance('you');
}

function advance(actor: Actor): void {
  const { scene, handIn, phase, steps, touched, hastens, asking, world } = useScene.getState();
  const now = shownThread();
  if (scene === null || now === null || hastens || handIn !== null) return;
  if (touched) return backTo(steps.length);
  if (phase === 'running') return void now.on.hurry();
  if (phase !== 'standing' || runOf(now).done >= scene.script.length) return;
  if (asking) return useScene.getState().predicted ? play(now, actor) : answer(null);
  if (world !== null || useScene.getState().tried !== null)
    return backTo(steps.length, () => advance(actor));
  if (isAsked(scene.script[runOf(now).done])) return setScene({ asking: true });
  play(now, actor);
}

/**
 * Answers the current question with an option id, or null for "I don't know". The answering step then plays, except that
 * after a prediction it waits for its action.
 */
export function answer(option: string | null): void {
  const { scene, steps, answers, asking, predicted } = useScene.getState();
  const now = shownThread();
  const step = scene?.script[steps.length];
  if (!asking || predicted || now === null || step === undefined) return;
  const waits = option !== null && step.action !== undefined;
  setScene({ asking: waits, predicted: waits, answers: { ...answers, [step.id]: option } });
  if (waits) setScene({ hastens: false });
  else play(now, 'lesson');
}

/** Plays the last question's step again, in the world in which this option is the right answer. */
export function playWorld(option: string): void {
  const { scene, steps, phase } = useScene.getState();
  const now = shownThread();
  const last = steps.length - 1;
  const world = scene?.script[last]?.ask?.options.find(({ id }) => id === option)?.world ?? null;
  if (scene === null || now === null || world === null || phase !== 'standing') return;
  void inTurn(now, async () => {
    await playTo(now, scene, last);
    update(now, { steps, asking: false, world: { option, step: null }, phase: 'running' });
    now.on.pace = 'shown';
    const shown = await runOf(now).other(world);
    now.left = await now.on.standing();
    update(now, {
      phase: shown.ok ? 'standing' : 'failed',
      world: { option, step: shown.ok ? shown : null },
      failure: shown.ok ? null : shown,
    });
  });
}

function play(now: Thread, actor: Actor): void {
  const { scene, done } = runOf(now);
  const { id } = must(scene.script[done], 'a step');
  const others = stateOf(now).acted.filter((each) => each !== id);
  const acted = actor === 'you' ? [...others, id] : others;
  // The step's picture starts to download at once, and an embed may reload for that before the worker has answered.
  now.step = done + 1;
  setScene({ phase: 'running', asking: false, predicted: false, acted });
  const began = wallClock.now();
  void inTurn(now, async () => {
    const { at, commands } = await now.on.standing();
    // A command issued through `window.lab` has bypassed the views.
    if (commands !== now.left.commands) {
      now.step = done;
      return update(now, { phase: 'standing', touched: true });
    }
    if (at !== now.left.at) await playTo(now, scene, runOf(now).done);
    update(now, { phase: 'running', asking: false });
    now.source.lookBack.backToNow();
    now.on.pace = 'shown';
    const { steps } = stateOf(now);
    const answer = await runOf(now).next();
    // A key press just as the step ends was meant for this step, not the next one.
    update(now, { hastens: wallClock.now() - began > LONG_MS });
    postpone(PAUSE_MS, () => update(now, { hastens: false }));
    await stand(now, answer.ok ? [...steps, answer] : steps, answer.ok ? null : answer);
    // The step pauses time when it ends, but a user who acted in the meantime is still watching the effect.
    if (stateOf(now).touched) now.on.session.play();
  });
}

/** Goes back to the end of an earlier step (1-based) by replaying the scene up to it. */
export function backTo(step: number, then: () => void = () => undefined): void {
  const { scene, handIn, phase } = useScene.getState();
  const now = shownThread();
  if (scene === null || now === null || phase === 'coming' || handIn !== null) return;
  if (phase === 'running') void now.on.hurry();
  const to = Math.min(Math.max(1, step), scene.script.length);
  now.step = to;
  void inTurn(now, () => playTo(now, scene, to)).then(() => now === shownThread() && then());
}

/** Goes back one step or, after a failure, to the last step that succeeded. An answered question is asked again. */
export function previousStep(): void {
  const { scene, phase, steps, failure, asking, world } = useScene.getState();
  const now = shownThread();
  if (phase === 'running' && world === null && isAsked(scene?.script[steps.length]))
    return backTo(steps.length, () => setScene({ asking: true, heard: steps.length }));
  const isRead = (steps.at(-1)?.answer ?? null) !== null;
  if (asking && isRead) return setScene({ asking: false, predicted: false });
  if (world !== null) return backTo(steps.length);
  if (isRead && now !== null) now.steppedBack = true;
  return backTo(steps.length - (failure === null ? 1 : 0));
}
