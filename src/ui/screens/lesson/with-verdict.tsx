// Wraps a lesson's picture, and provides a slot below it for the picture's one-line conclusion (verdict).

import { useMemo, useState, type ReactNode } from 'react';
import { placeOf } from '../../../lessons/road.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { VerdictSlot } from '../../state/selection/picture-verdict.tsx';
import { useViewer } from '../../state/selection/viewer-store.ts';
import {
  isChallengeOpen,
  isQuestionOpen,
  useScene,
  type SceneState,
} from '../../state/lesson/scene-store.ts';

const isLesson = (state: SceneState): boolean =>
  state.scene !== null &&
  state.handIn === null &&
  placeOf(state.scene.id)?.kind !== 'challenge' &&
  !isChallengeOpen(state);

export function WithVerdict({ children }: { readonly children: ReactNode }) {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const isSecret = useScene(isQuestionOpen);
  const { phone, narrow, lowPanel } = useScreenKind();
  // In a short window with the timeline open, the picture needs all the remaining space.
  const isCrowded = useViewer(({ timelineOpen }) => timelineOpen) && (phone || lowPanel);
  const hasSlot = useScene(isLesson) && !isCrowded;
  const slot = useMemo(
    () => (hasSlot ? { element, isSecret } : null),
    [hasSlot, element, isSecret],
  );
  return (
    <VerdictSlot value={slot}>
      {children}
      <div className="learn-verdict" ref={setElement} data-narrow={narrow || undefined} />
    </VerdictSlot>
  );
}
