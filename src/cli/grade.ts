// `loom grade`: what a class has handed in, as a table for a spreadsheet.

import { readdirSync, statSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { plural } from '../projections/state/format.ts';
import { equalRuns, gradeAny, Grader, gradesAsCsv, type Grade } from '../scenes/grade.ts';
import { findHandIns, type FoundHandIn } from '../scenes/hand-in.ts';
import { ExitError } from './exit-error.ts';
import { Progress } from './progress.ts';
import { readLimited } from './read-file.ts';
import { retiredOf, sceneNamed } from './scenes.ts';

const USAGE =
  'Write: grade CHALLENGE FOLDER. The folder has the links and files that learners handed in.';

/** Files that a system puts there by itself. */
const HIDDEN = /^(?:\.|__MACOSX$|Thumbs\.db$)/;

export async function gradeFolder(args: readonly string[]): Promise<void> {
  const [name = '', place = '', more] = args;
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
  const sources: string[] = [];
  const files = filesUnder(place);
  for (const [i, file] of files.entries())
    for (const found of handInsIn(file)) {
      const words = () => `Grading run ${grades.length + 1}, in file ${i + 1} of ${files.length}`;
      progress.show(words);
      grades.push(await gradeAny(found, graders, () => progress.show(words)));
      sources.push(relative(place, file) || basename(file));
    }
  progress.clear();
  if (grades.length === 0) throw new ExitError(2, `${place} is empty.`);
  process.stdout.write(gradesAsCsv(grades, sources));
  process.stderr.write(`${summaryOf(grades)}\n`);
}

function handInsIn(file: string): FoundHandIn[] {
  const read = readLimited(file);
  return read.ok ? findHandIns(read.text, ownerOf(file)) : [{ ...read, by: ownerOf(file) }];
}

function filesUnder(place: string): string[] {
  try {
    if (!statSync(place).isDirectory()) return [place];
    return readdirSync(place)
      .filter((name) => !HIDDEN.test(name))
      .toSorted()
      .flatMap((name) => filesUnder(join(place, name)));
  } catch (error) {
    throw new ExitError(2, `Cannot read ${place}: ${(error as Error).message}`);
  }
}

/** `mia-park.txt` is Mia's; learning platforms name the folder after the learner: `Mia Park_123_onlinetext/text.html`. */
function ownerOf(file: string): string {
  const folder = /(?:^|[/\\])([^/\\]+?)_\d+_[^/\\]*[/\\][^/\\]+$/.exec(file)?.[1];
  return folder ?? basename(file).replace(/(?:\.loom)?\.\w+$/, '');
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
