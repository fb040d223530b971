// Validates the placeholders and highlight links in each translation of a scene (a lesson or challenge). `readData`
// checks only the main language, so that a bad translation cannot prevent a lesson from opening.

import type { FieldProblem } from '../lab/syntax/field-path.ts';
import { inLanguage, languagesOf } from '../language/authored.ts';
import { t } from '../language/translate.ts';
import { figureProblem } from './validate-figures.ts';
import type { Scene } from './scene-format.ts';
import { semanticProblem } from './validate-scene.ts';
import { textsOfScene, withTexts } from './scene-texts.ts';

/** Returns the first problem in each language. */
export const translationProblems = (scene: Scene): FieldProblem[] =>
  languagesOf(textsOfScene(scene)).flatMap((language) => {
    const translated = withTexts(scene, (text) => inLanguage(text, language));
    const found = semanticProblem(translated) ?? figureProblem(translated);
    if (found === null) return [];
    const problem = found.message;
    const message = t('In the language {language}: {problem}', { language, problem });
    return [{ ...found, message }];
  });
