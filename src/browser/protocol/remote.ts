// Defines `window.loomRemote`, through which the demo kit controls the screen. Programs use the kit, never this
// interface.

import type { Evaluation } from '../../lab/conditions/evaluation.ts';
import type { UntilAnswer } from '../../lab/verbs/answers.ts';
import type { DemoView } from '../../projections/pictures/views/names.ts';

/** In an iframe with this name, only a script advances time. A URL parameter would end up in shared links. */
export const EXACT_FRAME = 'loom-exact';
export const FRAMES_PER_SECOND = 30;

export interface RemoteSceneStatus {
  /** How many steps have been played. */
  readonly done: number;
  readonly steps: number;
  /** The scene is starting, or a step is being played. */
  readonly busy: boolean;
  /** The screen shows a question, or what leads up to it. */
  readonly asking: boolean;
  readonly failure: string | null;
}

/** `from` and `to` count the table's rows at which a step begins. */
export interface StepMove {
  readonly from: number;
  readonly to: number;
  /** The schedule after the move. */
  readonly text: string;
}

export interface Remote {
  /** Resolves with null once the view is drawn, or with the reason why it cannot be shown. */
  view(view: DemoView, keys: readonly string[]): Promise<string | null>;
  /** Switches large type on or off, and resolves once the page is drawn. */
  present(isOn: boolean): Promise<void>;
  /** Null if neither a scene nor a schedule is open. */
  scene(): RemoteSceneStatus | Promise<RemoteSceneStatus> | null;
  /** Does what the Page Down key does in a presentation. */
  onward(): void;
  /** Returns why the address could not be opened, or null. */
  refusal(): string | null;
  /** Shows these words in large type, in place of Loom's own. */
  headline(words: string): void;
  evaluate(expression: string): Promise<Evaluation>;
  /** Highlights only these entities. Returns why one of them cannot be highlighted, or null. */
  point(entities: readonly string[]): Promise<string | null>;
  /** Returns the CSS selector for clicking an entity that can be highlighted, or null. */
  selector(entity: string): Promise<string | null>;

  /** Resolves with null once this schedule is drawn, or with the reason why it is refused. */
  schedule(text: string, mode?: string): Promise<string | null>;
  /** Says what moving the open schedule's step would do, or why it cannot be moved. */
  planMove(step: string, side: 'before' | 'after', other: string): StepMove | string;
  /** The hash of the open schedule's run. */
  scheduleHash(): Promise<string>;

  /** Prepares a page that has just opened for an exact demo. */
  begin(): Promise<void>;
  /** Sets the condition toward which time advances, with a limit in virtual time. A lesson's step sets its own. */
  aim(condition: string, within: number | string): void;
  /** Moves time by one frame. Returns false if it is at its goal already. */
  advance(): Promise<boolean>;
  /** Jumps straight to the goal. */
  hurry(): Promise<void>;
  outcome(): Promise<UntilAnswer>;
  /** Resolves once the page has no pending work, and has drawn the result. */
  settle(): Promise<void>;
  /** Draws the current moment for a video, advancing animations by `ms` since the last frame. */
  drawFrame(ms: number): Promise<void>;
}
