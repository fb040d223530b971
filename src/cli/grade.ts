// `loom grade`: what a class has handed in, as a table for a spreadsheet.

import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { collect } from '../grading/files/collect.ts';
import { plural } from '../projections/state/format.ts';
import {
  equalRuns,
  gradeAny,
  Grader,
  gradesAsCsv,
  gradesAsSpreadsheet,
  type Grade,
} from '../grading/grade.ts';
import { handInOf } from '../grading/submission.ts';
import { ExitError, orExit } from './exit-error.ts';
import { Progress } from './progress.ts';
import { retiredOf, sceneNamed } from './scenes.ts';
import { sourcesUnder } from './sources.ts';

const USAGE =
  'Write: grade CHALLENGE FOLDER [--out FILE]. The folder has the links and files that learners handed in.';

export async function gradeFolder(args: readonly string[]): Promise<void> {
  const options = { out: { type: 'string' } } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const [name = '', place = '', more] = positionals;
  if (place === '' || more !== undefined) throw new ExitError(2, USAGE);
  const scene = sceneNamed(name);
  if (scene.challenge === null)
    throw new ExitError(
      2,
      `${scene.id} is a lesson without a challenge, so there is nothing to grade.`,
    );
  const graders = [...retiredOf(name), scene].map((each) => new Grader(each, __BUILD_ID__));
  const progress = new Progress();
  const grades: Grade[] = [];
  for await (const submission of collect(sourcesUnder(place))) {
    const words = () => `Grading run ${grades.length + 1}`;
    progress.show(words);
    grades.push(await gradeAny(handInOf(submission), graders, () => progress.show(words)));
  }
  progress.clear();
  if (grades.length === 0) throw new ExitError(2, `${place} is empty.`);
  const { out } = values;
  if (out === undefined) process.stdout.write(gradesAsCsv(grades));
  else await orExit(() => writeFileSync(out, gradesAsSpreadsheet(grades)), `Cannot write ${out}`);
  process.stderr.write(`${summaryOf(grades)}\n`);
}

function summaryOf(grades: readonly Grade[]): string {
  const count = (...results: readonly Grade['result'][]) =>
    grades.filter(({ result }) => results.includes(result)).length;
  const equal = equalRuns(grades).filter((names) => names.length > 0).length;
  const parts = [
    `${plural(grades.length, 'run')}: ${count('solved')} solved`,
    `${count('not-solved')} not solved`,
    `${count('edited')} edited`,
    `${count('other-version')} made with another version of Loom`,
    `${count('other-challenge', 'unreadable')} not readable or of another challenge`,
    `${equal} equal to another learner’s`,
  ];
  return `${parts.join(', ')}.`;
}
