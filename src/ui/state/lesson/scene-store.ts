// The store for the open scene (a lesson or challenge): its completed steps, its phase, and the user's answers.

import { create } from 'zustand';
import { NONE } from '../../../base/lists.ts';
import type { HandIn } from '../../../grading/hand-in.ts';
import type { Actor } from '../../../projections/topics/wording/perspective.ts';
import type { Scene, SceneStep, StepTry } from '../../../scenes/scene-format.ts';
import { clusterFor, figureStepFor, pictureOf } from '../../../scenes/scene-picture.ts';
import type { StepDone, StepFailed } from '../../../scenes/scene-run.ts';
import type { HandleMove, TryResult } from '../../../scenes/scene-try.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Picture } from '../../../projections/pictures/views/names.ts';
import type { Selection } from '../selection/viewer-store.ts';
import type { Live } from '../cluster/live.ts';
import type { Resumption } from './bookmark.ts';

/**
 * The scene's cluster is starting or being restored (`coming`), a step is playing (`running`), the scene is between steps
 * (`standing`), or a step has failed (`failed`).
 */
export type ScenePhase = 'coming' | 'running' | 'standing' | 'failed';

/** Commands that Loom issued on the user's own cluster, identified by their times. */
export interface Staged {
  readonly actor: Actor;
  readonly at: readonly Micros[] | 'all';
}

/** The side panel's text for a run that was opened from a chart. */
export interface RunNote {
  readonly title: string;
  readonly text: string;
  /** The selection that the “Why?” button explains, and the outcome that the Odds screen measures. */
  readonly subject: Selection | null;
  readonly outcome: string | null;
  readonly close: () => void;
}

export interface WatchedRun {
  readonly name: string;
  /** The maximum time range of the timeline, so that a short run fills it. */
  readonly span: Micros;
  readonly note: RunNote | null;
  readonly leave: () => void;
}

export interface SceneState {
  /** Null if no scene is open, in which case the user's own cluster is drawn. */
  readonly scene: Scene | null;
  readonly live: Live | null;
  /** A student's submitted run of the challenge, which is shown in place of the scene. */
  readonly handIn: HandIn | null;
  /** A single run from a chart, shown without a scene. `leave` returns to the chart. */
  readonly watched: WatchedRun | null;
  /** A note that came with the link. It is shown until `until` steps are complete. */
  readonly note: { readonly text: string; readonly until: number } | null;
  /** The name under which the reader's place is stored, or null if it is not, as in an embed or on a slide. */
  readonly bookmark: string | null;
  /** What was restored from that bookmark when the lesson opened. */
  readonly resumed: Resumption | null;
  readonly phase: ScenePhase;
  /** True just after a long step ends, when a key press was probably meant to speed that step up, not to advance. */
  readonly hasJustEnded: boolean;
  /** The completed steps. */
  readonly steps: readonly StepDone[];
  readonly failure: StepFailed | null;
  /** Whether the user has issued a command or moved time outside the script. */
  readonly touched: boolean;
  /** The times at which the user issued a command in this scene. */
  readonly userCommandTimes: readonly Micros[];
  /** The commands that Loom issued on the user's behalf outside a scene. */
  readonly staged: Staged | null;
  /** Whether time is paused at the next step's question. */
  readonly asking: boolean;
  /** Whether the student has answered that question. It stays on screen until they perform the step's action. */
  readonly predicted: boolean;
  /** The ids of the steps whose action the student performed instead of leaving it to the lesson. */
  readonly acted: readonly string[];
  /** The number of completed steps when the presenter moved from a question's introduction to the question itself. */
  readonly questionShownAt: number | null;
  /**
   * Whether the latest step is there to be read, so that the answer to a final question holds back the challenge. It is
   * false for a step that was opened by its address, because links and demos expect the challenge there.
   */
  readonly isReadingStep: boolean;
  /** The answers by step id. Null means that the student asked to see the answer. */
  readonly answers: Readonly<Record<string, string | null>>;
  /** The alternative run shown in place of the real one. In it, `option` is the right answer to the last question. */
  readonly world: { readonly option: string; readonly step: StepDone | null } | null;
  /** The kind of picture that the user chose for all steps, or null for each step's default. */
  readonly shows: 'figure' | 'cluster' | null;
  /** The changes that the user has made by dragging handles in the step's figure. */
  readonly moves: readonly HandleMove[];
  /** The moves that the figure currently shows. They can lag behind `moves` while the run is recomputed. */
  readonly drawnMoves: readonly HandleMove[];
  readonly tried: TryResult | null;
  /** Whether any move has met the “Try it” goal. It stays true while the user keeps experimenting. */
  readonly isAchieved: boolean;
  /** Why the cluster refused the last move. */
  readonly refused: string | null;
  /** The highlights that a demo shows instead of the step's. They work without a scene. */
  readonly pointed: readonly string[];
  /** A demo's caption, which replaces Loom's headline. */
  readonly headline: string | null;
}

export const NO_MOVES = {
  moves: NONE,
  drawnMoves: NONE,
  tried: null,
  isAchieved: false,
  refused: null,
} as const;

export const NO_SCENE: SceneState = {
  scene: null,
  live: null,
  handIn: null,
  watched: null,
  note: null,
  bookmark: null,
  resumed: null,
  phase: 'coming',
  hasJustEnded: false,
  steps: [],
  failure: null,
  touched: false,
  userCommandTimes: [],
  staged: null,
  asking: false,
  predicted: false,
  acted: NONE,
  questionShownAt: null,
  isReadingStep: false,
  answers: {},
  world: null,
  shows: null,
  pointed: NONE,
  headline: null,
  ...NO_MOVES,
};

export const useScene = create<SceneState>()(() => NO_SCENE);

export const setScene = useScene.setState;

/** Whether the scene's cluster is being replayed to a step. */
export const isRestoring = ({ scene, phase }: SceneState): boolean =>
  scene !== null && phase === 'coming';

/** Whether the comparison of two designs is on screen in place of a closing's picture. `useClosing` sets it. */
export const useIsCompared = create<boolean>()(() => false);

/** Whether the last action was the user's rather than a lesson's or challenge's. */
export const useIsUserActing = (): boolean =>
  useScene((state) => state.scene === null || state.touched);

export const useInScene = (): boolean => useScene((state) => state.scene !== null);

/** The step that the picture illustrates: the running step or, if there is none, the one whose text is shown. */
export function stepShown({ scene, steps, phase, world }: SceneState): SceneStep | undefined {
  if (world === null) return scene?.script[steps.length - Number(phase !== 'running')];
  const step = scene?.script[steps.length - 1];
  const other = step?.ask?.options.find(({ id }) => id === world.option)?.world?.script.at(-1);
  return other?.picture === undefined && other?.show === undefined ? step : other;
}

export function pictureShown(state: SceneState): Picture | null {
  const { scene, shows } = state;
  if (scene === null) return null;
  const step = stepShown(state);
  if (shows === 'cluster') return clusterFor(scene, step);
  return pictureOf(scene, (shows === 'figure' && figureStepFor(scene, step)) || step);
}

/** Whether the user has switched away from the picture that the step was written for. */
export const isSwitched = (state: SceneState): boolean =>
  state.scene !== null && pictureShown(state) !== pictureOf(state.scene, stepShown(state));

/** Checks whether a question is on screen, or the step that reveals its answer is still playing. */
export function isQuestionOpen(state: SceneState): boolean {
  const { scene, steps, asking, phase, touched, world } = state;
  const hasQuestion = (scene?.script[steps.length]?.ask ?? null) !== null;
  return !touched && (asking || (phase === 'running' && world === null && hasQuestion));
}

/** Whether the step before a question is playing, when a figure's conclusion would give away the answer. */
export const isPremisePlaying = ({ scene, steps, phase, touched, world }: SceneState): boolean =>
  !touched &&
  phase === 'running' &&
  world === null &&
  (scene?.script[steps.length + 1]?.ask ?? null) !== null;

/** Checks whether `ref` is first highlighted in a later step, so that a picture can avoid spoiling that step. */
export const useIsAhead = (ref: string): boolean =>
  useScene(
    ({ scene, steps }) =>
      (scene?.script.findIndex(({ highlight }) => highlight.includes(ref)) ?? -1) >= steps.length,
  );

/** The “Try it” task whose handles the user can drag now, if any. */
export const tryShown = (state: SceneState): StepTry | null =>
  state.phase === 'standing' && !state.asking && !state.touched && state.world === null
    ? (state.scene?.script[state.steps.length - 1]?.try ?? null)
    : null;

/** Whether the challenge's script has finished undisturbed. Until then, any other command disqualifies the run. */
const hasReachedChallenge = ({ scene, phase, steps, touched }: SceneState): boolean =>
  scene !== null &&
  scene.challenge !== null &&
  phase === 'standing' &&
  steps.length === scene.script.length &&
  !touched;

/** Whether the challenge waits while the student reads the answer to the question that ends its script. */
export const isChallengeNext = (state: SceneState): boolean =>
  hasReachedChallenge(state) &&
  state.isReadingStep &&
  (state.scene?.script.at(-1)?.ask ?? null) !== null;

export const isChallengeOpen = (state: SceneState): boolean =>
  hasReachedChallenge(state) && !isChallengeNext(state);

/** Whether the scene is a mystery (a real bug or “The case of …”), where the reader works out which rule is off. */
const isCase = ({ id, cluster }: Scene): boolean =>
  id.startsWith('story-') || (id.startsWith('case-') && cluster.mutations.length > 0);

/** Whether the scene is a mystery that is still unanswered, in which case the page must not name the disabled rule. */
export const isCaseOpen = ({ scene, steps }: Pick<SceneState, 'scene' | 'steps'>): boolean =>
  scene !== null && isCase(scene) && steps.every(({ answer }) => answer === null);

/** The highlights for the sentence on screen. An answer's highlights disappear when the next question appears. */
export function highlightShown(state: SceneState): readonly string[] {
  const { phase, steps, world, asking, touched, pointed } = state;
  if (pointed.length > 0) return pointed;
  const step = world === null ? steps.at(-1) : world.step;
  const isShown = phase === 'standing' && !touched && !(asking && step?.answer !== null);
  return (isShown ? step?.highlight : undefined) ?? NONE;
}

/** Checks whether the lesson still has a question ahead. The picture then hides spoilers, such as which writes are doomed. */
export const hasQuestionAhead = ({ scene, steps }: SceneState): boolean =>
  scene?.script.slice(steps.length).some(({ ask }) => ask !== null) ?? false;
