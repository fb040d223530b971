// Gives a component the open scene's text in the reader's language.

import type { LocalizedText } from '../../../language/authored.ts';
import { sceneText } from '../../../scenes/scene-words.ts';
import { useScene } from './scene-store.ts';

export function useSceneText(): (text: LocalizedText) => string {
  const id = useScene(({ scene }) => scene?.id ?? '');
  return (text) => sceneText({ id }, text);
}
