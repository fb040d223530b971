// Reads a teacher's exercise from YAML, and reports errors with their line numbers.

import { refuse } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { SCENE_LENGTH_MAX } from '../scenes/scene-yaml.ts';
import { readYaml, type YamlRead } from '../scenes/yaml-text.ts';
import { readExercise, type ExerciseFile } from './exercise-file.ts';

/** Checks whether the text's `format` field marks it as a rule exercise. */
export const isExerciseText = (text: string): boolean =>
  /format"?\s*:\s*["']?loom-rule\//i.test(text);

/** Parses and validates an exercise. Invalid text gives an error result, never an exception. */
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
