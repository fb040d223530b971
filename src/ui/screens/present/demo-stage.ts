// Holds how a scripted demo wants the presentation drawn, and adapts a lesson's text to it.

import { create } from 'zustand';
import type { SlideText } from '../../actions/lesson/present-layout.ts';
import type { SceneState } from '../../state/lesson/scene-store.ts';
import { prefersHeadline } from '../../state/lesson/step-caption.ts';

interface DemoStage {
  /** Whether a demo drives the page. */
  readonly isOn: boolean;
  /** Whether the demo shows Loom's text in its own band, which leaves the whole frame to the picture. */
  readonly hasBand: boolean;
}

export const useDemoStage = create<DemoStage>()(() => ({ isOn: false, hasBand: false }));

/** Whether the step on screen only shows the cluster before a story begins. */
export function isStoryOpening({ scene, steps }: SceneState): boolean {
  const [first] = scene?.script ?? [];
  return steps.length === 1 && first?.say === null && first.do.length === 0;
}

/** Adapts a lesson's text to a demo, whose viewers have just seen its titles as cards and cannot pause it. */
export function demoTextOf(state: SceneState, text: SlideText, headline: string): SlideText {
  const brief = { head: headline, lines: [] };
  if (state.phase === 'running') return prefersHeadline(state, text.lines[0]) ? brief : text;
  if (state.phase !== 'standing' || state.asking) return text;
  if (isStoryOpening(state)) return brief;
  const step = state.scene?.script[state.steps.length - 1];
  return step?.chapter !== undefined && step.title === null ? { ...text, head: null } : text;
}
