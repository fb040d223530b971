// Determines which view a lesson step shows and, if it is a figure (a teaching diagram), which parts and Region it draws.

import type { FigureOptions } from '../projections/pictures/figures/kit/figure.ts';
import type { RegionId } from '../tikv/ids.ts';
import {
  figureOf,
  resolveView,
  replacesCluster,
  type Picture,
} from '../projections/pictures/views/names.ts';
import type { Scene, SceneStep } from './scene-format.ts';

export const pictureOf = (
  scene: Pick<Scene, 'picture'>,
  step: Pick<SceneStep, 'picture' | 'schedule'> | undefined,
): Picture | null => (step?.schedule === undefined ? (step?.picture ?? scene.picture) : 'schedule');

/** Returns this step if it has a figure, or else the nearest step that does. Ties go to the earlier step. */
export function figureStepFor(scene: Scene, step: SceneStep | undefined): SceneStep | undefined {
  const hasFigure = (each: SceneStep | undefined): boolean =>
    replacesCluster(pictureOf(scene, each));
  if (step !== undefined && hasFigure(step)) return step;
  const distance = (each: SceneStep): number =>
    Math.abs(scene.script.indexOf(each) - scene.script.findIndex((other) => other === step));
  return scene.script.filter(hasFigure).toSorted((a, b) => distance(a) - distance(b))[0];
}

/** Returns the cluster view that replaces a step's diagram. Null means the default, which shows logs and terms. */
export function clusterFor(scene: Scene, step: SceneStep | undefined): Picture | null {
  const picture = pictureOf(scene, step);
  if (!replacesCluster(picture)) return picture;
  return figureOf(picture) === 'logs' ? null : 'regions';
}

/** Returns the optional diagram parts to draw. A step with its own picture does not inherit the scene's `show` list. */
export function shownParts(scene: Scene, step: SceneStep | undefined): readonly string[] {
  const picture = pictureOf(scene, step);
  const shown = step?.show ?? (picture === scene.picture ? scene.show : undefined) ?? [];
  return [...shown, ...(resolveView(picture).parts ?? [])];
}

/** Builds the options for drawing a diagram. It shows the first highlighted Region, or `region` if there is none. */
export function figureRequestOf(
  show: readonly string[],
  highlight: readonly string[],
  region: RegionId,
): FigureOptions {
  const marked = highlight.map((ref) => /^region:r(\d+)$/.exec(ref)?.[1]).find(Boolean);
  return { region: marked === undefined ? region : Number(marked), show, highlight };
}
