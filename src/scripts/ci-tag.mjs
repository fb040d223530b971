// Finds the slow tests that have opted in to the default run of `.ci/run`. (testing.md#what-runs-for-each-change)
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './project.mjs';
import { filesUnder } from './listing.mjs';

/**
 * Uses a comment as the tag, because Vitest's own tags would load every file, and many build fixtures as they load.
 * @returns {string[]} The Node test files, relative to `src`, that lack the line `// @ci`.
 */
export const untaggedTestFiles = () =>
  filesUnder(join(root, 'src')).filter(
    (path) =>
      /\.test\.tsx?$/.test(path) &&
      !/^\/\/ @ci$/m.test(readFileSync(join(root, 'src', path), 'utf8')),
  );
