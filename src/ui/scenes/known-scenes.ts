// The scenes that this page can open by their names.

import { useMemo, useState } from 'react';
import type { Scene, SceneSource } from '../../lab/scene-format.ts';
import { problemWords, readScene } from '../../lab/scene-reader.ts';
import { refuse, type Read } from '../../lab/recording-format.ts';
import { CHALLENGES, COURSE, SCENES } from '../../lessons/catalogue.ts';
import { useOwnScenes } from './own-scenes.ts';

/** A scene by its id, read; or which ones there are. */
export function sceneNamed(id: string): Read<{ readonly scene: Scene }> {
  const own = useOwnScenes.getState().scenes.find((scene) => scene.id === id);
  if (own !== undefined) return { ok: true, scene: own };
  const source = [...SCENES, ...CHALLENGES].find((each) => each.id === id);
  if (source !== undefined) return sceneOf(source);
  const known = SCENES.map((each) => each.id).join(', ');
  return refuse(`There is no scene \`${id.slice(0, 40)}\`. Use one of: ${known}.`);
}

function sceneOf(source: SceneSource): Read<{ readonly scene: Scene }> {
  const read = readScene(source);
  return read.ok ? read : refuse(problemWords(read.problem, source));
}

/** All challenges, as a referee takes them. */
export const knownChallenges = (): Scene[] => [
  ...CHALLENGES.map(sceneOf).flatMap((read) => (read.ok ? [read.scene] : [])),
  ...useOwnScenes.getState().scenes.filter(({ challenge }) => challenge !== null),
];

interface Known {
  readonly title: string;
  readonly scenes: readonly Scene[];
}

function builtInGroups(): Known[] {
  const read = (sources: readonly SceneSource[]) =>
    sources.map(sceneOf).flatMap((each) => (each.ok ? [each.scene] : []));
  return [
    ...COURSE.map(({ title, lessons, more }) => ({ title, scenes: read([...lessons, ...more]) })),
    { title: 'Challenges', scenes: read(CHALLENGES) },
  ];
}

/** Everything that can be opened, grouped as in the list of lessons. It follows changes in other tabs. */
export function useKnownGroups(): readonly Known[] {
  const [builtIn] = useState(builtInGroups);
  const scenes = useOwnScenes((own) => own.scenes);
  return useMemo(
    () => (scenes.length === 0 ? builtIn : [...builtIn, { title: 'Your own', scenes }]),
    [builtIn, scenes],
  );
}
