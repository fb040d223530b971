// The `format` lines of the files that people write by hand. They are here, below their readers, so that any refusal can
// name the line that a file lacks.

export const PUZZLE_FORMAT = 'loom-puzzle/1';
export const EXPERIMENT_FORMAT = 'loom-experiment/1';
export const EXERCISE_FORMAT = 'loom-rule/1';
export const ASSIGNMENT_FORMAT = 'loom-assignment/1';
