// Lists the built-in scenes (lessons, challenges and the like), in the order that `road.ts` defines.

import { t } from '../language/translate.ts';
import type { SceneSource } from '../scenes/scene-format.ts';
import * as challenges from './challenges/all.ts';
import { OPENINGS } from './openings/all.ts';
import { OPERATIONS } from './operations/all.ts';
import { CHAPTERS, familyOf, ITEMS, placeOf, type Chapter, type ItemKind } from './road.ts';
import * as lessons from './scenes/all.ts';
import { STORIES } from './stories/all.ts';

const SOURCES: readonly SceneSource[] = [
  ...Object.values(lessons),
  ...Object.values(challenges).flat(),
  ...OPENINGS,
  ...OPERATIONS,
  ...STORIES.map(({ scene }) => scene),
];

const ORDER: readonly string[] = ITEMS.filter((item) => familyOf(item) === 'scene').map(
  ({ id }) => id,
);

/** Every scene that can be opened by its id. */
export const BUILT_IN: readonly SceneSource[] = SOURCES.toSorted(
  (a, b) => ORDER.indexOf(a.id) - ORDER.indexOf(b.id),
);

const ofKinds = (...kinds: ItemKind[]): SceneSource[] =>
  BUILT_IN.filter(({ id }) => kinds.some((kind) => kind === placeOf(id)?.kind));

/** All lessons, both on the main course path and under “Go deeper”. */
export const SCENES: readonly SceneSource[] = ofKinds('lesson');

/** Goals that users try to reach on their own. Loom checks whether they succeed. */
export const CHALLENGES: readonly SceneSource[] = ofKinds('challenge');

/** The scenes that run to the end without user input. Each is covered by a golden test. */
export const SCRIPTED: readonly SceneSource[] = ofKinds(
  'lesson',
  'story',
  'drill',
  'opening',
  'closing',
);

export interface SceneGroup {
  readonly title: () => string;
  readonly scenes: readonly SceneSource[];
}

const scenesIn = (chapter: Chapter | null): SceneSource[] =>
  BUILT_IN.filter(({ id }) => placeOf(id)?.chapter === chapter).filter(
    (scene) => !OPENINGS.includes(scene),
  );

/** The scenes that teachers can choose from, by chapter, then the operator drills. Openings and closings are left out. */
export const SCENE_GROUPS: readonly SceneGroup[] = [
  ...CHAPTERS.map((chapter) => ({ title: chapter.title, scenes: scenesIn(chapter) })),
  { title: () => t('For operators'), scenes: scenesIn(null) },
];
