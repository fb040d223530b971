// Reads a teacher's exercise from YAML. Each error has its line.

import { refuse } from '../lab/recording/recording-format.ts';
import { LONGEST } from '../scenes/scene-text.ts';
import { readYaml, type YamlRead } from '../scenes/yaml-text.ts';
import { readExercise, type ExerciseFile } from './exercise-file.ts';

/** Whether a text means to be an exercise, as against a scene. */
export const isExerciseText = (text: string): boolean =>
  /format"?\s*:\s*["']?loom-rule\//i.test(text);

/** Never throws for what is in the text. */
export function readExerciseText(text: string): YamlRead<ExerciseFile> {
  if (text.length > LONGEST)
    return refuse(`The exercise has ${text.length} characters, and Loom reads at most ${LONGEST}.`);
  return readYaml<ExerciseFile>(text, 'An exercise', readExercise, 20);
}
