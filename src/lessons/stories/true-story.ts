// Defines a true story: a public bug report about TiKV or its client, reenacted on Loom's cluster as a mystery to solve.

import type { SceneSource } from '../../scenes/scene-format.ts';

export interface TrueStory {
  /**
   * The reenactment. Its first command disables `guard`, so that the “What if” view can show the run without that
   * command. The last step names the rule.
   */
  readonly scene: SceneSource;
  /** The safety rule that prevents the bug, or null if TiKV has none yet. */
  readonly guard: string | null;
  /** The step at which the bug becomes visible, and the node or transaction to ask “Why?” about. */
  readonly clue: { readonly step: string; readonly about: string };
  readonly reports: readonly { readonly name: string; readonly address: string }[];
}
