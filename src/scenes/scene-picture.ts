// Which picture a step has, and what it asks of a figure.

import type { FigureAsk } from '../projections/figures/kit/figure.ts';
import type { RegionId } from '../tikv/ids.ts';
import { named, type Picture } from '../projections/views/names.ts';
import type { Scene, Step } from './scene-format.ts';

export const pictureOf = (scene: Scene, step: Step | undefined): Picture | null =>
  step?.picture ?? scene.picture;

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
