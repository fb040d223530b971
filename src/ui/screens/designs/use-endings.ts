// Plays a chapter's opening and closing scenes in a background thread to get their final states, even if the student
// skipped the opening.

import { useEffect, useState } from 'react';
import { must } from '../../../base/assert.ts';
import { startReplays } from '../../../browser/page/replays.ts';
import type { Read } from '../../../lab/recording/recording-format.ts';
import { chapterSceneId, placeOf, type OpeningOrClosing } from '../../../lessons/road.ts';
import type { SceneEnding } from '../../../scenes/play-scene.ts';
import type { Scene } from '../../../scenes/scene-format.ts';

export type FindScene = (id: string) => Promise<Read<{ readonly scene: Scene }>>;

type Endings = Readonly<Record<OpeningOrClosing, SceneEnding>>;

const inLibrary: FindScene = async (id) =>
  (await import('../../state/library/known-scenes.ts')).sceneNamed(id);

const played = new WeakMap<Scene, Endings>();

async function playBoth(closing: Scene, find: FindScene): Promise<void> {
  const chapter = must(placeOf(closing.id)?.chapter, 'the chapter of a closing');
  const found = await find(chapterSceneId(chapter, 'opening'));
  if (!found.ok) throw new Error(found.reason);
  const { call, end } = await startReplays();
  try {
    const opening = await call.endingOf(found.scene);
    played.set(closing, { opening, closing: await call.endingOf(closing) });
  } finally {
    end();
  }
}

/** The final states of both scenes, or undefined while they play. Errors are thrown to the nearest `Loading` boundary. */
export function useEndings(closing: Scene, find: FindScene = inLibrary): Endings | undefined {
  const [result, setResult] = useState<{ readonly error?: Error }>({});
  useEffect(() => {
    if (played.has(closing)) return;
    playBoth(closing, find).then(
      () => setResult({}),
      (error: Error) => setResult({ error }),
    );
  }, [closing, find]);
  if (result.error !== undefined) throw result.error;
  return played.get(closing);
}
