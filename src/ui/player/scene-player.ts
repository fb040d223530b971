// Plays a scene on the page: opens a thread of its own for it, takes its steps, goes back by playing it again, and closes it
// so that the visitor's cluster is drawn again as it was. One thing at a time; another request meanwhile only speeds it up.

import { must } from '../../base/assert.ts';
import { openSceneSession } from '../../browser/page/session.ts';
import type { SceneSession, Standing } from '../../browser/page/scene-session.ts';
import type { Done, Session } from '../../browser/protocol/session-types.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { HandIn } from '../../grading/hand-in.ts';
import { lineRefused } from '../../lab/verbs/refusals.ts';
import type { Scene, Step } from '../../scenes/scene-format.ts';
import type { SceneRun, StepDone, StepFailed } from '../../scenes/scene-run.ts';
import { challengeRefusal, watchChallenge } from './referee-store.ts';
import { startFrames } from '../session/frame-loop.ts';
import type { Live } from '../session/live.ts';
import { actingInPast } from '../session/act-in-past.ts';
import { reportFailure, setViewer } from '../session/viewer-store.ts';
import { WorldSource } from '../session/world-source.ts';
import { stepsAt, type Place } from './scene-places.ts';
import { isChallengeOpen, NO_SCENE, setScene, useScene } from '../session/scene-store.ts';

/** The visitor's cluster: its frames stop while a scene is drawn. */
interface Home {
  readonly session: Session;
  readonly source: WorldSource;
}

interface Playing {
  readonly on: SceneSession;
  readonly source: WorldSource;
  run: SceneRun;
  stopFrames: () => void;
  /** Where the scene left its cluster. */
  left: Standing;
  /** The visitor went back to a question. */
  steppedBack: boolean;
  /** Of a challenge's referee. */
  stopWatching: () => void;
}

let home: Home | null = null;
let stopHome: () => void = () => undefined;
let playing: Playing | null = null;
/** Wall time. A step that takes longer may be hurried. */
const LONG_MS = 1000;
const PAUSE_MS = 350;
/** What is being done; the next thing waits for it. */
let turn: Promise<unknown> = Promise.resolve();
/** The visitor's cluster is not drawn. */
let away = false;

/** The page begins to draw this cluster, whenever no scene is open. */
export function drawHome(session: Session, source: WorldSource): void {
  home = { session, source };
  stopHome = startFrames(session, source);
}

function inTurn(work: () => Promise<void>): Promise<void> {
  const next = turn.then(work).catch(reportFailure);
  turn = next;
  return next;
}

/** A scene that this page knows, by its name. */
export async function openSceneNamed(id: string, place: Place = {}): Promise<Done> {
  const { sceneNamed } = await import('./known-scenes.ts');
  const read = sceneNamed(id);
  if (!read.ok) return read;
  void openScene(read.scene, place);
  return { ok: true };
}

/** A scene from a file. Refused as a whole, with place and remedy, where anything in it is wrong. */
export async function openSceneText(text: string, place: Place = {}): Promise<Done> {
  const [{ readSceneText }, { keepScene }] = await Promise.all([
    import('../../scenes/scene-text.ts'),
    import('./own-scenes.ts'),
  ]);
  const read = readSceneText(text);
  if (!read.ok) return read;
  void openScene(keepScene(read.scene), place);
  return { ok: true };
}

/** Opens the scene at one of its steps, or paused at a question. */
export async function openScene(scene: Scene, place: Place): Promise<void> {
  const { live, phase } = useScene.getState();
  if (phase === 'coming' || phase === 'running') endWork();
  const steps = stepsAt(scene, place);
  const note = place.say === undefined ? null : { text: place.say, until: steps };
  setScene({ ...NO_SCENE, scene, live, note, heard: place.question === undefined ? null : steps });
  await inTurn(async () => {
    if (playing === null) await leaveHome();
    // It may have been closed while its thread started.
    if (useScene.getState().scene !== scene) return;
    const now = must(playing, 'a scene session');
    now.stopWatching();
    now.stopWatching = await watchChallenge(scene, now.on.session);
    setScene({ live: liveOf(now) });
    // The question comes at once, also where the step before it has answered another.
    now.steppedBack = place.question !== undefined;
    await playTo(scene, steps);
  });
}

/** A learner's run of this scene's challenge, at its end. */
export async function openHandIn(scene: Scene, handIn: HandIn): Promise<void> {
  const { live } = useScene.getState();
  endWork();
  setScene({ ...NO_SCENE, scene, handIn, live });
  await inTurn(async () => {
    await leaveHome();
    if (useScene.getState().handIn !== handIn) return;
    const now = must(playing, 'a scene session');
    setScene({ live: liveOf(now) });
    const shown = await now.on.show(handIn.moment.recording);
    setScene({ phase: shown.ok ? 'standing' : 'failed' });
  });
}

async function leaveHome(): Promise<void> {
  const on = await openSceneSession();
  const source = new WorldSource(on.session);
  on.session.onRecords({ reset: () => undefined, rewind: touch, records: () => undefined });
  away = true;
  stopHome();
  must(home, 'the visitor’s cluster').session.setVisible(false);
  setViewer({
    selection: null,
    tool: null,
    panelOpen: false,
    sheet: 'stage',
    said: null,
    lessonTools: false,
    courseOpen: false,
    teaching: null,
    rule: null,
  });
  const stopFrames = startFrames(on.session, source);
  playing = {
    on,
    source,
    run: null as unknown as SceneRun,
    stopFrames,
    left: { at: 0, commands: 0 },
    steppedBack: false,
    stopWatching: () => undefined,
  };
}

/** The live that views get: what the visitor does there is noted. Time may pass: that changes nothing of the scene. */
function liveOf({ on, source }: Playing): Live {
  const { session } = on;
  const watched: Session = {
    ...session,
    give: async (command) => {
      const reason = challengeRefusal(command);
      if (reason !== null) return { ok: false, kind: 'challenge-forbids', reason };
      const given = await session.give(command);
      if (given.ok) touch();
      return given;
    },
    run: async (line) => {
      const answer = (await session.run(line)) as RunAnswer;
      if (answer.ok && answer.kind === 'command') touch();
      return answer;
    },
    histories: {
      ...session.histories,
      actAt: async (cut, act) => {
        const reason = 'command' in act ? challengeRefusal(act.command, cut.records) : null;
        if (reason !== null)
          return { answer: lineRefused({ kind: 'challenge-forbids', reason }, 0), switched: null };
        await finishStep(on);
        return session.histories.actAt(cut, act);
      },
      undo: (which) => finishStep(on).then(() => session.histories.undo(which)),
    },
  };
  return { session: actingInPast(watched, source), source };
}

/** A step that is running would fail if its history were left. */
async function finishStep(on: SceneSession): Promise<void> {
  if (useScene.getState().phase !== 'running') return;
  on.pace = 'fast';
  await on.hurry();
  await turn;
}

function touch(): void {
  const { scene, phase, touched } = useScene.getState();
  // In a challenge that is what one is here for.
  if (isChallengeOpen(useScene.getState())) return;
  if (scene === null || phase === 'coming' || touched) return;
  setScene({ touched: true });
  // Time was paused for reading. Whoever acts wants to see what comes of it.
  playing?.on.session.play();
}

/** From its first instant, as fast as it goes, through so many steps. */
async function playTo(scene: Scene, steps: number): Promise<void> {
  const now = must(playing, 'a scene session');
  setScene({ scene, phase: 'coming', failure: null, touched: false });
  setViewer({ said: null });
  // What is drawn stands still until the cluster is where it should be.
  now.stopFrames();
  now.source.lookBack.backToNow();
  const begun = await now.on.begin(scene);
  if (!begun.ok) throw new Error(begun.reason);
  now.on.pace = 'fast';
  const { SceneRun: Run } = await import('../../scenes/scene-run.ts');
  now.run = new Run(scene, now.on.lab);
  const done: StepDone[] = [];
  let failure = await now.run.begin();
  while (failure === null && now.run.done < steps) {
    const answer = await now.run.next();
    if (answer.ok) done.push(answer);
    else failure = answer;
  }
  await stand(now, done, failure);
  now.stopFrames = startFrames(now.on.session, now.source);
}

async function stand(
  now: Playing,
  steps: readonly StepDone[],
  failure: StepFailed | null,
): Promise<void> {
  now.left = await now.on.standing();
  const { script, challenge } = now.run.scene;
  if (challenge !== null) await now.on.fence();
  // What was just answered is read first; then Next leads to the next question.
  const isRead = (steps.at(-1)?.answer ?? null) === null || now.steppedBack;
  setScene({
    steps,
    failure,
    phase: failure === null ? 'standing' : 'failed',
    asking: isRead && isAsked(script[now.run.done]),
    world: null,
  });
  now.steppedBack = false;
}

const isAsked = (step: Step | undefined): boolean => (step?.ask ?? null) !== null;

/**
 * The next step, so that one can watch it; where one is running, the rest of it at once. Where the visitor has acted, the
 * scene first comes back to where it stood.
 */
export function nextStep(): void {
  const { scene, handIn, phase, steps, touched, hastens, asking, world } = useScene.getState();
  if (scene === null || playing === null || hastens || handIn !== null) return;
  if (touched) return backTo(steps.length);
  if (phase === 'running') return void playing.on.hurry();
  if (phase !== 'standing' || playing.run.done >= scene.script.length) return;
  if (asking) return answer(null);
  if (world !== null) return backTo(steps.length, () => nextStep());
  if (isAsked(scene.script[playing.run.done])) return setScene({ asking: true });
  play(playing);
}

/** An option of the question that is shown, by its id; null: "I don't know". The step that answers it is played. */
export function answer(option: string | null): void {
  const { scene, steps, answers, asking } = useScene.getState();
  const step = scene?.script[steps.length];
  if (!asking || playing === null || step === undefined) return;
  setScene({ asking: false, answers: { ...answers, [step.id]: option } });
  play(playing);
}

/** Plays the last question's step again, in the world in which this option is the right answer. */
export function playWorld(option: string): void {
  const { scene, steps, phase } = useScene.getState();
  const last = steps.length - 1;
  const world = scene?.script[last]?.ask?.options.find(({ id }) => id === option)?.world ?? null;
  if (scene === null || playing === null || world === null || phase !== 'standing') return;
  const now = playing;
  void inTurn(async () => {
    await playTo(scene, last);
    setScene({ steps, asking: false, world: { option, step: null }, phase: 'running' });
    now.on.pace = 'shown';
    const shown = await now.run.other(world);
    now.left = await now.on.standing();
    setScene({
      phase: shown.ok ? 'standing' : 'failed',
      world: { option, step: shown.ok ? shown : null },
      failure: shown.ok ? null : shown,
    });
  });
}

function play(now: Playing): void {
  const scene = now.run.scene;
  setScene({ phase: 'running' });
  const began = performance.now();
  void inTurn(async () => {
    const { at, commands } = await now.on.standing();
    // Without a word of the views: through window.lab.
    if (commands !== now.left.commands) return setScene({ phase: 'standing', touched: true });
    if (at !== now.left.at) await playTo(scene, now.run.done);
    setScene({ phase: 'running' });
    now.source.lookBack.backToNow();
    now.on.pace = 'shown';
    const { steps } = useScene.getState();
    const answer = await now.run.next();
    // A press that comes as the step ends was meant for it, not for the step after it.
    setScene({ hastens: performance.now() - began > LONG_MS });
    setTimeout(() => setScene({ hastens: false }), PAUSE_MS);
    await stand(now, answer.ok ? [...steps, answer] : steps, answer.ok ? null : answer);
    // The step stops time at its end, but whoever has acted meanwhile is still watching.
    if (useScene.getState().touched) now.on.session.play();
  });
}

/** To the end of a step that was, counted from 1: the scene is played again up to there. */
export function backTo(step: number, then: () => void = () => undefined): void {
  const { scene, handIn, phase } = useScene.getState();
  if (scene === null || playing === null || phase === 'coming' || handIn !== null) return;
  const { on } = playing;
  if (phase === 'running') void on.hurry();
  const to = Math.min(Math.max(1, step), scene.script.length);
  void inTurn(() => playTo(scene, to)).then(then);
}

/**
 * To the end of the step before; where one did not come about, to the last that did. An answered question is asked again.
 */
export function previousStep(): void {
  const { scene, phase, steps, failure, asking, world } = useScene.getState();
  if (phase === 'running' && world === null && isAsked(scene?.script[steps.length]))
    return backTo(steps.length, () => setScene({ asking: true, heard: steps.length }));
  const isRead = (steps.at(-1)?.answer ?? null) !== null;
  if (asking && isRead) return setScene({ asking: false });
  if (world !== null) return backTo(steps.length);
  if (isRead && playing !== null) playing.steppedBack = true;
  return backTo(steps.length - (failure === null ? 1 : 0));
}

/** Ends the scene's thread, however busy it is. */
function endThread(): void {
  playing?.stopWatching();
  playing?.stopFrames();
  playing?.on.close();
  playing = null;
}

/** The same for what is being done there: it will never get an answer, so stop waiting for it. */
function endWork(): void {
  if (playing === null) return;
  endThread();
  turn = Promise.resolve();
}

/** Closes the scene: the visitor's cluster is drawn again, as it was. */
export async function closeScene(): Promise<void> {
  endWork();
  setScene(NO_SCENE);
  await inTurn(async () => {
    // Its thread was only just starting.
    endThread();
    if (home === null || !away) return;
    away = false;
    const { session, source } = home;
    setViewer({ selection: null, tool: null, said: null });
    session.setVisible(true);
    // Time stood still, but the tab was not hidden.
    for (const notice of session.state().notices)
      if (notice.kind === 'tab-was-hidden') session.dismiss(notice.id);
    stopHome = startFrames(session, source);
  });
}
