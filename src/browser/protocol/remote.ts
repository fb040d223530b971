// What the demo kit may ask of the screen, through `window.loomRemote`. Programs use the kit, never this.

import type { DemoView } from '../../projections/views/names.ts';

export interface ScenePlace {
  /** How many steps have been played. */
  readonly done: number;
  readonly steps: number;
  /** The scene is starting, or a step is being played. */
  readonly busy: boolean;
  /** The screen shows a question, or what leads up to it. */
  readonly asking: boolean;
  readonly failure: string | null;
}

export interface Remote {
  /** Returns why the view cannot be shown, or null. */
  view(view: DemoView, keys: readonly string[]): string | null;
  /** Null if no scene is open. */
  scene(): ScenePlace | null;
  /** What the Page Down key does in a talk. */
  onward(): void;
}
