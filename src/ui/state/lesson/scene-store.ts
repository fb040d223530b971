// What the page knows of the scene that is open: which one, its steps so far, which is shown, and how it stands.

import { create } from 'zustand';
import { NONE } from '../../../base/lists.ts';
import type { HandIn } from '../../../grading/hand-in.ts';
import type { Actor } from '../../../projections/topics/wording/voice.ts';
import type { Scene, Step, Try } from '../../../scenes/scene-format.ts';
import { clusterFor, figureStepFor, pictureOf } from '../../../scenes/scene-picture.ts';
import type { StepDone, StepFailed } from '../../../scenes/scene-run.ts';
import type { Move, Tried } from '../../../scenes/scene-try.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Picture } from '../../../projections/pictures/views/names.ts';
import type { Selection } from '../selection/viewer-store.ts';
import type { Live } from '../cluster/live.ts';

/** `coming`: its cluster starts, or is brought back; `running`: a step; `standing`: between two; `failed`: it did not come about. */
export type ScenePhase = 'coming' | 'running' | 'standing' | 'failed';

/** Commands that Loom gave on the visitor's own cluster, by their instants. */
export interface Staged {
  readonly actor: Actor;
  readonly at: readonly Micros[] | 'all';
}

/** What the side panel says about a watched run. */
export interface RunNote {
  readonly title: string;
  readonly text: string;
  /** Why can be asked about this, and the odds about the outcome with this name. */
  readonly subject: Selection | null;
  readonly outcome: string | null;
  readonly close: () => void;
}

export interface Watched {
  readonly name: string;
  /** The timeline shows no more time than this, so that a short run fills it. */
  readonly span: Micros;
  readonly note: RunNote | null;
  readonly leave: () => void;
}

export interface SceneState {
  /** Null: none is open, and the visitor's cluster is drawn. */
  readonly scene: Scene | null;
  readonly live: Live | null;
  /** A run of the scene's challenge that was handed in is shown in place of the scene. */
  readonly handIn: HandIn | null;
  /** One run of a chart is shown, without a scene. `leave` returns to the chart. */
  readonly watched: Watched | null;
  /** A sentence that came with the link, until so many steps have come about. */
  readonly note: { readonly text: string; readonly until: number } | null;
  readonly phase: ScenePhase;
  /** A long step has just ended: what is pressed now was still meant to hurry it. */
  readonly hastens: boolean;
  /** The steps that have come about. */
  readonly steps: readonly StepDone[];
  readonly failure: StepFailed | null;
  /** You gave a command or moved time, not the scene. */
  readonly touched: boolean;
  /** The instants at which the visitor gave a command in this scene. */
  readonly ownAt: readonly Micros[];
  /** Without a scene, the commands that were not the visitor's. */
  readonly staged: Staged | null;
  /** Time stands at the question of the next step. */
  readonly asking: boolean;
  /** That question has the student's answer, and stays until they do the step's action. */
  readonly predicted: boolean;
  /** The ids of the steps whose action the student did, and did not leave to the lesson. */
  readonly acted: readonly string[];
  /** In a talk: after so many steps, what led to the question has been read. */
  readonly heard: number | null;
  /** What was answered, by the id of the step; null: "I don't know". */
  readonly answers: Readonly<Record<string, string | null>>;
  /** The world in which this answer to the last question is right is shown in place of what happened. */
  readonly world: { readonly option: string; readonly step: StepDone | null } | null;
  /** The visitor has asked for this kind of picture in every step. With null, each step has its own. */
  readonly shows: 'figure' | 'cluster' | null;
  /** What the visitor has done with the step's handles. */
  readonly moves: readonly Move[];
  /** The figure draws the run of these moves in place of the scene's own. They catch up with `moves`. */
  readonly drawnMoves: readonly Move[];
  readonly tried: Tried | null;
  /** Some move has met the try's goal. It stays achieved while the visitor plays on. */
  readonly isAchieved: boolean;
  /** Why the cluster refused the last move. */
  readonly refused: string | null;
  /** A demo points at these, in place of the step's highlights. It needs no scene for that. */
  readonly pointed: readonly string[];
  /** A demo's own words, in place of Loom's in large type. */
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
  phase: 'coming',
  hastens: false,
  steps: [],
  failure: null,
  touched: false,
  ownAt: [],
  staged: null,
  asking: false,
  predicted: false,
  acted: NONE,
  heard: null,
  answers: {},
  world: null,
  shows: null,
  pointed: NONE,
  headline: null,
  ...NO_MOVES,
};

export const useScene = create<SceneState>()(() => NO_SCENE);

export const setScene = useScene.setState;

/** What was done last was done by the visitor, not by a scene. */
export const useVisitorActs = (): boolean =>
  useScene((state) => state.scene === null || state.touched);

export const useInScene = (): boolean => useScene((state) => state.scene !== null);

/** The step that the picture is about: the one that is running, or else the one that is being read. */
export function stepShown({ scene, steps, phase, world }: SceneState): Step | undefined {
  if (world === null) return scene?.script[steps.length - Number(phase !== 'running')];
  const asked = scene?.script[steps.length - 1];
  const other = asked?.ask?.options.find(({ id }) => id === world.option)?.world?.script.at(-1);
  return other?.picture === undefined && other?.show === undefined ? asked : other;
}

export function pictureShown(state: SceneState): Picture | null {
  const { scene, shows } = state;
  if (scene === null) return null;
  const step = stepShown(state);
  if (shows === 'cluster') return clusterFor(scene, step);
  return pictureOf(scene, (shows === 'figure' && figureStepFor(scene, step)) || step);
}

/** The visitor has left the picture for which the step was written. */
export const isSwitched = (state: SceneState): boolean =>
  state.scene !== null && pictureShown(state) !== pictureOf(state.scene, stepShown(state));

/** A question is on the screen, or its answer is still being played. */
export const isQuestionOpen = ({
  scene,
  steps,
  asking,
  phase,
  touched,
  world,
}: SceneState): boolean =>
  !touched &&
  (asking ||
    (phase === 'running' && world === null && (scene?.script[steps.length]?.ask ?? null) !== null));

/** The step just before a question is playing, so a figure's verdict would give the answer away. */
export const isPremisePlaying = ({ scene, steps, phase, touched, world }: SceneState): boolean =>
  !touched &&
  phase === 'running' &&
  world === null &&
  (scene?.script[steps.length + 1]?.ask ?? null) !== null;

/** Whether a later step is the first to highlight this. A picture leaves out what would give that step away. */
export const useIsAhead = (ref: string): boolean =>
  useScene(
    ({ scene, steps }) =>
      (scene?.script.findIndex(({ highlight }) => highlight.includes(ref)) ?? -1) >= steps.length,
  );

/** What the visitor can hold now. */
export const tryShown = (state: SceneState): Try | null =>
  state.phase === 'standing' && !state.asking && !state.touched && state.world === null
    ? (state.scene?.script[state.steps.length - 1]?.try ?? null)
    : null;

/** The script has run to its end undisturbed. Until then it moves time itself, and a run with other commands is not the challenge's. */
export const isChallengeOpen = ({ scene, phase, steps, touched }: SceneState): boolean =>
  scene !== null &&
  scene.challenge !== null &&
  phase === 'standing' &&
  steps.length === scene.script.length &&
  !touched;

/** True stories and “The case of …” puzzles ask the reader which rule is switched off. */
const isCase = ({ id, cluster }: Scene): boolean =>
  id.startsWith('story-') || (id.startsWith('case-') && cluster.mutations.length > 0);

/** Whether such a question has no answer yet. Until it has one, nothing on the page may name the rule. */
export const isCaseOpen = ({ scene, steps }: Pick<SceneState, 'scene' | 'steps'>): boolean =>
  scene !== null && isCase(scene) && steps.every(({ answer }) => answer === null);

/** The marks go with their sentence. An answer that has been read is no longer shown at the next question. */
export function highlightShown({
  phase,
  steps,
  world,
  asking,
  touched,
  pointed,
}: SceneState): readonly string[] {
  if (pointed.length > 0) return pointed;
  const step = world === null ? steps.at(-1) : world.step;
  const isShown = phase === 'standing' && !touched && !(asking && step?.answer !== null);
  return (isShown ? step?.highlight : undefined) ?? NONE;
}
