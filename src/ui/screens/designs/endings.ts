// Plays a chapter's opening and closing scenes in a background thread to get their final states, even if the student
// skipped the opening.

import { must } from '../../../base/assert.ts';
import { aheadInThread, type RunAhead } from '../../../browser/page/replays.ts';
import type { Read } from '../../../lab/recording/recording-format.ts';
import { chapterSceneId, placeOf, type OpeningOrClosing } from '../../../lessons/road.ts';
import type { SceneEnding } from '../../../scenes/play-scene.ts';
import type { Scene } from '../../../scenes/scene-format.ts';

export type FindScene = (id: string) => Promise<Read<{ readonly scene: Scene }>>;

export type Endings = Readonly<Record<OpeningOrClosing, SceneEnding>>;

const inLibrary: FindScene = async (id) =>
  (await import('../../state/library/known-scenes.ts')).sceneNamed(id);

export async function playBoth(
  closing: Scene,
  ahead: RunAhead,
  find: FindScene = inLibrary,
): Promise<Endings> {
  const chapter = must(placeOf(closing.id)?.chapter, 'the chapter of a closing');
  const found = await find(chapterSceneId(chapter, 'opening'));
  if (!found.ok) throw new Error(found.reason);
  return aheadInThread(
    async (call) => ({
      opening: await call.endingOf(found.scene),
      closing: await call.endingOf(closing),
    }),
    ahead,
  );
}
