// Tests the checks that all of the teachers' formats share.

import { describe, expect, test } from 'vitest';
import { EXERCISE_FILE } from '../exercises/exercise-file.ts';
import { EXPERIMENT_FILE } from '../experiments/experiment-file.ts';
import { assignmentFormat } from '../grading/assignment.ts';
import { PUZZLE_FILE } from '../puzzles/read-puzzle.ts';
import { readData, type FileFormat } from '../scenes/file-format.ts';
import { readText } from '../scenes/format-text.ts';
import { SCENE_FILE } from '../scenes/scene-reader.ts';
import { LIBRARY } from './library.ts';

function describeFormat<Fields, Value>(format: FileFormat<Fields, Value>): void {
  const newest = format.names.at(-1) ?? '';
  const refusal = (words: string | RegExp) => ({ reason: expect.stringMatching(words) });

  describe(`the format ${newest}`, () => {
    test('a newer version is refused at its place, before any field that it may have added', () => {
      const text = `added: true\nformat: ${newest.replace(/\d+$/, '99')}`;
      expect(readText(format, text)).toMatchObject(refusal(/^Line 2, column 9: .*newer version/));
    });

    test('data with no format, or another one, is told which to write', () => {
      for (const data of [null, [], {}, { format: 1 }, { format: 'loom-work/99' }])
        expect(readData(format, data)).toMatchObject(refusal(`begins with format: ${newest}$`));
    });

    test('a misspelled `format` is reported as such', () => {
      expect(readData(format, { fromat: newest })).toMatchObject(refusal(/^fromat: .*`format`\?/));
    });

    test('an unknown field is reported at its name', () => {
      const fields = Object.keys(format.schema.entries);
      const text = `format: ${newest}\n${fields[1]}x:\n  - a`;
      expect(readText(format, text)).toMatchObject(refusal(/^Line 2, column 1: .*Did you mean/));
    });

    test('a file of another kind is told where it goes', () => {
      expect(readText(format, 'format: loom-work/1')).toMatchObject(refusal('`loom grade`'));
    });
  });
}

describeFormat(SCENE_FILE);
describeFormat(EXERCISE_FILE);
describeFormat(EXPERIMENT_FILE);
describeFormat(PUZZLE_FILE);
describeFormat(assignmentFormat(LIBRARY));
