// Holds how a scripted demo wants the presentation drawn.

import { create } from 'zustand';

interface DemoStage {
  /** Whether a demo drives the page. */
  readonly isOn: boolean;
  /** Whether the demo shows Loom's text in its own band, which leaves the whole frame to the picture. */
  readonly hasBand: boolean;
}

export const useDemoStage = create<DemoStage>()(() => ({ isOn: false, hasBand: false }));
