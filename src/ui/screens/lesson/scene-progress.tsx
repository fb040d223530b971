// The progress bar over a lesson's picture, which stays on screen while a step is restored or its replacement is prepared.

import type { ReactNode } from 'react';
import { PictureProgress } from '../../components/last-picture.tsx';
import { isRestoring, useScene } from '../../state/lesson/scene-store.ts';

export function SceneProgress({ isWaiting }: { readonly isWaiting: boolean }): ReactNode {
  return (useScene(isRestoring) || isWaiting) && <PictureProgress />;
}
