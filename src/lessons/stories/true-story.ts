// A true story: a public bug report of TiKV or its client, played on Loom's cluster as a detective's case.

import type { SceneSource } from '../../scenes/scene-format.ts';

export interface TrueStory {
  /** Its first line switches the guard off, so that “What if” can leave that line out. The last step names the guard. */
  readonly scene: SceneSource;
  /** The rule that prevents the harm; null if TiKV has none yet. */
  readonly guard: string | null;
  /** The step that shows the harm, and the node or transaction that “why” should be asked about. */
  readonly clue: { readonly step: string; readonly about: string };
  readonly reports: readonly { readonly name: string; readonly address: string }[];
}
