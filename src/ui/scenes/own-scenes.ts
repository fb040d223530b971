// Lessons and challenges that came by link, by file, or from what the visitor did. They are kept in this browser.

import { create } from 'zustand';
import type { Scene } from '../../lab/scene-format.ts';
import { readScene, writeScene } from '../../lab/scene-reader.ts';
import { CHALLENGES, SCENES } from '../../lessons/catalogue.ts';
import { recall, remember } from '../session/memory.ts';

const KEPT_MAX = 60;

function kept(): readonly Scene[] {
  const found = recall('localStorage', 'scenes')?.['scenes'];
  if (!Array.isArray(found)) return [];
  return found.map((each) => readScene(each)).flatMap((read) => (read.ok ? [read.scene] : []));
}

interface OwnScenes {
  readonly scenes: readonly Scene[];
  /** They are there again after a reload. */
  readonly stored: boolean;
}

export const useOwnScenes = create<OwnScenes>()(() => ({ scenes: kept(), stored: true }));

useOwnScenes.subscribe(({ scenes, stored }) => {
  const now = remember('localStorage', 'scenes', { scenes });
  if (now !== stored) useOwnScenes.setState({ stored: now });
});

/** Keeps it in place of an older one with its id. One that comes with Loom is not kept; a changed copy gets an id of its own. */
export function keepScene(given: Scene): Scene {
  const ours = [...SCENES, ...CHALLENGES].find(({ id }) => id === given.id);
  if (ours !== undefined && sameScene(readScene(ours), given)) return given;
  const scene = ours === undefined ? given : { ...given, id: `my-${given.id}`.slice(0, 40) };
  useOwnScenes.setState(({ scenes }) => ({
    scenes: [scene, ...scenes.filter(({ id }) => id !== scene.id)].slice(0, KEPT_MAX),
  }));
  return scene;
}

const sameScene = (read: ReturnType<typeof readScene>, scene: Scene): boolean =>
  read.ok && writeScene(read.scene) === writeScene(scene);

/** Another one is kept under its id. */
export const wouldReplace = (given: Scene): boolean =>
  useOwnScenes
    .getState()
    .scenes.some((scene) => scene.id === given.id && writeScene(scene) !== writeScene(given));

/** The answer brings it back. */
export function removeScene(id: string): () => void {
  const { scenes } = useOwnScenes.getState();
  useOwnScenes.setState({ scenes: scenes.filter((scene) => scene.id !== id) });
  return () => useOwnScenes.setState({ scenes });
}

/** Whether this browser knows it only because it was opened here. */
export const isOwn = (id: string): boolean =>
  useOwnScenes.getState().scenes.some((scene) => scene.id === id);
