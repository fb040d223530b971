// Looks up and lists the scenes (lessons and challenges) that this page can open by id, both built-in and custom.

import { useMemo, useState } from 'react';
import type { Scene } from '../../../scenes/scene-format.ts';
import { SCENE_FILE } from '../../../scenes/scene-reader.ts';
import { readData } from '../../../scenes/file-format.ts';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import { BUILT_IN, SCENE_GROUPS, SCENES } from '../../../lessons/catalogue.ts';
import { readBuiltIn } from '../../../lessons/read-built-in.ts';
import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import type { SelectOption } from '../../components/fields.tsx';
import {
  customLesson,
  lessonTitle,
  listedLessonTitle,
  mistakeWords,
  useCustomScenes,
} from './custom-scenes.ts';

/** Returns the scene with this id, or an error that lists the known ids. */
export function sceneNamed(id: string): Read<{ readonly scene: Scene }> {
  const custom = customLesson(id);
  if (custom?.scene) return { ok: true, scene: custom.scene };
  if (custom !== undefined) return refuse(mistakeWords(lessonTitle(custom)));
  const source = BUILT_IN.find((each) => each.id === id);
  if (source !== undefined) return readData(SCENE_FILE, source);
  const known = series(SCENES.map((each) => each.id));
  return refuse(
    t('There is no scene `{id}`. Use one of: {known}.', { id: id.slice(0, 40), known }),
  );
}

export const builtInChallenges = (): Scene[] =>
  readBuiltIn(BUILT_IN.filter(({ challenge }) => challenge !== undefined));

interface SceneGroup {
  readonly title: string;
  readonly scenes: readonly Scene[];
}

const builtInGroups = (): SceneGroup[] =>
  SCENE_GROUPS.map(({ title, scenes }) => ({ title: title(), scenes: readBuiltIn(scenes) }));

/** All scenes that can be opened, grouped by chapter. The list also reflects changes made in other tabs. */
export function useKnownGroups(): readonly SceneGroup[] {
  const [builtIn] = useState(builtInGroups);
  const scenes = useCustomScenes((state) => state.scenes);
  return useMemo(
    () => (scenes.length === 0 ? builtIn : [...builtIn, { title: t('Your own'), scenes }]),
    [builtIn, scenes],
  );
}

export const sceneOptions = (groups: readonly SceneGroup[]): SelectOption[] =>
  groups.map(({ title, scenes }) => ({
    heading: title,
    options: scenes.map((scene) => [scene.id, listedTitle(scene)]),
  }));

/** A scene's title, which for a custom lesson also says if it is an older version of another. */
export function listedTitle(scene: Scene): string {
  const custom = customLesson(scene.id);
  return custom === undefined ? sceneTitle(scene) : listedLessonTitle(custom);
}
