// Defines a true story: a public bug report about TiKV or its client, reenacted on Loom's cluster as a mystery to solve.

import type { SceneSource } from '../../scenes/scene-format.ts';

export interface TrueStory {
  /** The scene's first line turns the guard off, so that “What if” can omit that line. The last step names the guard. */
  readonly scene: SceneSource;
  /** The rule that prevents the harm; null if TiKV has none yet. */
  readonly guard: string | null;
  /** The step that shows the harm, and the node or transaction that “why” should be asked about. */
  readonly clue: { readonly step: string; readonly about: string };
  readonly reports: readonly { readonly name: string; readonly address: string }[];
}
