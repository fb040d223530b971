// The button that switches a lesson's picture between its explanatory diagram (figure) and the cluster view.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { replacesCluster } from '../../../projections/pictures/views/names.ts';
import { figureStepFor, pictureOf } from '../../../scenes/scene-picture.ts';
import { Button } from '../../components/button.tsx';
import { setScene, stepShown, useScene } from '../../state/lesson/scene-store.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import { useView } from '../../state/view/use-view.ts';

export function PictureToggle(): ReactNode {
  const state = useScene();
  const isFigure = replacesCluster(useView());
  const { scene } = state;
  if (scene === null || figureStepFor(scene, undefined) === undefined) return null;
  const toggle = (): void => {
    const target = isFigure ? 'cluster' : 'figure';
    const isDefault = replacesCluster(pictureOf(scene, stepShown(state))) !== isFigure;
    // Clear the override when switching back to the step's default picture, so that later steps use their own defaults.
    setScene({ shows: isDefault ? null : target });
    setViewer({ view: null });
  };
  return (
    <Button
      look="plain"
      icon={isFigure ? 'map' : 'versions'}
      title={isFigure ? t('Show this moment in the cluster') : t('Show this moment in the figure')}
      onClick={toggle}
    >
      {isFigure ? t('Cluster') : t('Figure')}
    </Button>
  );
}
