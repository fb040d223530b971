// Reads a teacher's exercise from YAML. Each error has its line.

import { refuse } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { SCENE_LENGTH_MAX } from '../scenes/scene-yaml.ts';
import { readYaml, type YamlRead } from '../scenes/yaml-text.ts';
import { readExercise, type ExerciseFile } from './exercise-file.ts';

/** Whether a text claims to be an exercise rather than a scene. */
export const isExerciseText = (text: string): boolean =>
  /format"?\s*:\s*["']?loom-rule\//i.test(text);

/** Never throws on invalid text. */
export function readExerciseText(text: string): YamlRead<ExerciseFile> {
  if (text.length > SCENE_LENGTH_MAX)
    return refuse(
      t('The exercise has {length} characters, and Loom reads at most {most}.', {
        length: text.length,
        most: SCENE_LENGTH_MAX,
      }),
    );
  return readYaml<ExerciseFile>(text, t('An exercise'), readExercise, 20);
}
