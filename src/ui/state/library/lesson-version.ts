// Defines what is stored of a custom lesson, and reads its id and title even while its text has a mistake.

import { BUILT_IN } from '../../../lessons/catalogue.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { readSceneText } from '../../../scenes/scene-yaml.ts';

export interface LessonVersion {
  /** The text as its author wrote it, with its comments and any mistakes. */
  readonly text: string;
  /** The id under which the lesson is listed. It stays as it was while the text has no id. */
  readonly id: string;
  /** When the text was stored. Of several lessons with one id, the newest one keeps it. */
  readonly changed: number;
  /** Whether the text came from an address and has not been edited here, so that a newer link may supersede it. */
  readonly isLinked: boolean;
}

export interface ParsedVersion extends LessonVersion {
  /** Null if the text has a mistake that keeps it from being read. */
  readonly scene: Scene | null;
}

/** The id of a lesson whose text has never had one. */
export const NO_ID = 'lesson';

let lastParsed: { readonly text: string; readonly scene: Scene | null } | null = null;

/** Returns null if the text has a mistake. The last result is cached, because each keystroke needs it several times. */
export function sceneIn(text: string): Scene | null {
  if (lastParsed?.text !== text) {
    const read = readSceneText(text);
    lastParsed = { text, scene: read.ok ? read.scene : null };
  }
  return lastParsed.scene;
}

export const idIn = (text: string): string | undefined =>
  sceneIn(text)?.id ?? /^id: *["']?([\w-]{1,40})/m.exec(text)?.[1];

/** The title of a text that cannot be parsed. */
export const titleIn = (text: string): string | undefined =>
  /^title[: ] *["']?(.+?)["']? *$/m.exec(text)?.[1]?.slice(0, 80);

export const withId = (scene: Scene, id: string): Scene =>
  scene.id === id ? scene : { ...scene, id };

/** Renames a copy of a built-in scene, so that it is not mistaken for the original. */
export const customIdFor = (id: string): string =>
  BUILT_IN.some((scene) => scene.id === id) ? `my-${id}`.slice(0, 40) : id;
