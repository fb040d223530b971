// Defines `window.loomRemote`, the internal API through which the demo kit controls the page. Demo scripts call the kit
// and never use this API directly.

import type { Evaluation } from '../../lab/conditions/evaluation.ts';
import type { UntilAnswer } from '../../lab/verbs/answers.ts';
import type { DemoView } from '../../projections/pictures/views/names.ts';

/** An iframe with this name lets only the demo script advance time. A URL parameter would leak into shared links. */
export const EXACT_FRAME = 'loom-exact';
export const FRAMES_PER_SECOND = 30;

export interface RemoteSceneStatus {
  /** How many steps have been played. */
  readonly done: number;
  readonly steps: number;
  /** The scene is starting, or a step is being played. */
  readonly busy: boolean;
  /** Whether the screen shows a question or the lead-in to one. */
  readonly asking: boolean;
  readonly failure: string | null;
  /** For each step, the title of the chapter that it begins, or null. */
  readonly chapters?: readonly (string | null)[];
  /** Whether the step on screen only shows the cluster before a story begins. */
  readonly isOpening?: boolean;
}

/** The result of moving a step in a transaction schedule. `from` and `to` count only table rows that start a step. */
export interface StepMove {
  readonly from: number;
  readonly to: number;
  /** The schedule after the move. */
  readonly text: string;
}

export interface Remote {
  /** Tells the page that a demo drives it, and whether that demo shows Loom's text in a band of its own. */
  enterStage(hasBand: boolean): Promise<void>;
  /** While this is on, every command is marked as setup, so that the page does not describe it. */
  markAsSetup(isOn: boolean): Promise<void>;
  /** Resolves with null once the view is drawn, or with the reason why it cannot be shown. */
  view(view: DemoView, keys: readonly string[]): Promise<string | null>;
  /** Switches large type on or off, and resolves once the page is drawn. */
  present(isOn: boolean): Promise<void>;
  /** Returns the progress of the open lesson or schedule, or null if neither is open. */
  scene(): RemoteSceneStatus | Promise<RemoteSceneStatus> | null;
  /** Advances the presentation, like the Page Down key. */
  onward(): void;
  /** Returns the reason why the page's URL could not be opened, or null if it was. */
  refusal(): string | null;
  /** Shows this headline in large type, in place of Loom's own text. */
  headline(words: string): void;
  evaluate(expression: string): Promise<Evaluation>;
  /** Highlights exactly these entities. Returns null on success, or the reason why one cannot be highlighted. */
  point(entities: readonly string[]): Promise<string | null>;
  /** Returns a CSS selector for clicking a highlightable entity, or null if there is none. */
  selector(entity: string): Promise<string | null>;

  /** Opens a schedule. Resolves with null once it is rendered, or with the reason why it was rejected. */
  schedule(text: string, mode?: string): Promise<string | null>;
  /** Returns the result of moving a step in the open schedule, or the reason why the step cannot be moved. */
  planMove(step: string, side: 'before' | 'after', other: string): StepMove | string;
  /** The hash of the open schedule's run. */
  scheduleHash(): Promise<string>;

  /** Prepares a newly opened page for a demo in which only the script advances time. */
  begin(): Promise<void>;
  /** Sets the condition to advance time toward, with a timeout in virtual time. Lesson steps set their own condition. */
  aim(condition: string, within: number | string): void;
  /** Advances time by `share` of a usual frame. Returns false if the target condition has already been reached. */
  advance(share: number): Promise<boolean>;
  /** Fast-forwards to the target condition. */
  hurry(): Promise<void>;
  outcome(): Promise<UntilAnswer>;
  /** Resolves once the page has no pending work, and has drawn the result. */
  settle(): Promise<void>;
  /** Draws the current moment for a video, advancing animations by `ms` since the last frame. */
  drawFrame(ms: number): Promise<void>;
}
