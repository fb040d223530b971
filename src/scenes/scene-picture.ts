// Which picture a step has, and what it asks of a figure.

import type { FigureAsk } from '../projections/pictures/figures/kit/figure.ts';
import type { RegionId } from '../tikv/ids.ts';
import {
  figureOf,
  named,
  replacesCluster,
  type Picture,
} from '../projections/pictures/views/names.ts';
import type { Scene, Step } from './scene-format.ts';

export const pictureOf = (scene: Scene, step: Step | undefined): Picture | null =>
  step?.schedule === undefined ? (step?.picture ?? scene.picture) : 'schedule';

/** This step if it has a figure, or else the nearest one that has. Of two that are equally near, the earlier wins. */
export function figureStepFor(scene: Scene, step: Step | undefined): Step | undefined {
  const hasFigure = (each: Step | undefined): boolean => replacesCluster(pictureOf(scene, each));
  if (step !== undefined && hasFigure(step)) return step;
  const distance = (each: Step): number =>
    Math.abs(scene.script.indexOf(each) - scene.script.findIndex((it) => it === step));
  return scene.script.filter(hasFigure).toSorted((a, b) => distance(a) - distance(b))[0];
}

/** The picture of the cluster that stands in for a step's figure. Without a name, the cluster shows its logs and terms. */
export function clusterFor(scene: Scene, step: Step | undefined): Picture | null {
  const picture = pictureOf(scene, step);
  if (!replacesCluster(picture)) return picture;
  return figureOf(picture) === 'logs' ? null : 'regions';
}

/** A step with a picture of its own does not take the parts of the scene's picture. */
export function partsOf(scene: Scene, step: Step | undefined): readonly string[] {
  const picture = pictureOf(scene, step);
  const shown = step?.show ?? (picture === scene.picture ? scene.show : undefined) ?? [];
  return [...shown, ...(named(picture).parts ?? [])];
}

/** A figure is about the first Region that the step highlights, and else about `region`. */
export function askOf(
  show: readonly string[],
  highlight: readonly string[],
  region: RegionId,
): FigureAsk {
  const marked = highlight.map((ref) => /^region:r(\d+)$/.exec(ref)?.[1]).find(Boolean);
  return { region: marked === undefined ? region : Number(marked), show, highlight };
}
