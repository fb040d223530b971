// `loom site --single`: writes all of Loom as one HTML file, with an assignment or lessons inside.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { classContent, classFile } from '../grading/class-file.ts';
import { builtPage } from '../package/built-page.ts';
import { fileKindOf } from '../lab/files/file-kind.ts';
import { assignmentIn, checkTasks, isAssignment } from './course.ts';
import { ExitError, orExit, usageError } from './exit-error.ts';
import { inputProblem } from './overwrite.ts';
import { say } from './program.ts';
import { sceneNamed } from './scenes.ts';

/** Writes the HTML file. `names` may list one assignment and any number of lessons to embed. */
export async function writeSingleFile(
  file: string,
  names: readonly string[],
  update: boolean,
): Promise<void> {
  await orExit(() => checkTarget(file, update), `Cannot read ${file}`);
  const [assignment = null, another] = names.filter(isAssignment).map(assignmentIn);
  if (another !== undefined)
    throw usageError('A file holds one assignment. Write a file for each.');
  const lessons = names.filter((name) => !isAssignment(name)).map(sceneNamed);
  const problem = existsSync(file) ? inputProblem(file) : null;
  if (problem !== null) throw usageError(`Cannot write ${file}: ${problem}`);
  if (assignment !== null) await checkTasks(assignment, []);
  const page = await orExit(builtPage);
  const content = classContent(assignment, lessons);
  const result = await classFile(content, (path) => readFileSync(join(page, path)));
  if (!result.ok) throw new ExitError(1, result.reason);
  await orExit(() => writeFileSync(file, result.html), `Cannot write ${file}`);
  const size = (result.html.length / 1e6).toFixed(1);
  say(`Wrote ${file} (${size} MB). It opens with a double-click, without a server or a network.`);
}

function checkTarget(file: string, update: boolean): void {
  if (!/\.html?$/i.test(file))
    throw usageError(
      `${file} must end in .html, or a double-click will not open it. Write: loom site --single loom.html [ASSIGNMENT] [LESSON…]`,
    );
  if (!existsSync(file)) return;
  if (fileKindOf(readFileSync(file, 'utf8')) !== 'class-file')
    throw usageError(`${file} exists, and is not a copy of Loom. Name a new file.`);
  if (!update) throw usageError(`${file} is a copy of Loom. To overwrite it, add --update.`);
}
