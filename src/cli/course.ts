// Implements the assignment commands: `loom assign`, `loom scorm`, and `loom check` and `loom grade` for an assignment.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { checkTask, judgesOf } from '../grading/task-judges.ts';
import { collect } from '../grading/files/collect.ts';
import { FILE_BYTES_MAX, SCENE_BYTES_MAX } from '../lab/recording/limits.ts';
import { LIBRARY } from '../lessons/library.ts';
import { hasTestedSeeds } from '../lessons/plan-copies.ts';
import { meetingNamed, PLAN_IDS, type Meeting } from '../lessons/plans.ts';
import { assignmentOf, plannedRevisions } from '../lessons/schedule.ts';
import { builtPage } from '../package/built-page.ts';
import { plural, withPeriod } from '../projections/state/format.ts';
import { writeAssignmentLink } from '../grading/assignment-link.ts';
import { readText } from '../scenes/format-text.ts';
import {
  assignmentFormat,
  assignmentOfChallenges,
  assignmentTitle,
  fileNameOf,
  withheldProblem,
  type Assignment,
} from '../grading/assignment.ts';
import { readClassAssignment } from '../grading/class-assignment.ts';
import type { GradeEntry } from '../grading/entry.ts';
import { gradebookOf, type Gradebook } from '../grading/gradebook.ts';
import { WorkGrader } from '../grading/work-grader.ts';
import { readRosterFile } from '../grading/roster-file.ts';
import { isSummary, type Student } from '../grading/roster.ts';
import { scormPackage } from '../grading/scorm.ts';
import { listCsv, listSpreadsheet } from '../grading/hand-in-list.ts';
import { gradebookCsv, resultsCsv } from '../grading/tables.ts';
import { fileKindOf } from '../lab/files/file-kind.ts';
import { ExitError, orExit, readOptions, usageError } from './exit-error.ts';
import { parseGiveOptions } from './give-option.ts';
import { listSummary, reviewSummary } from './grade-summary.ts';
import { say } from './program.ts';
import { TerminalProgress } from './progress.ts';
import { readLimited, type Decode, peekAt, rejectOtherKind } from './read-file.ts';
import { parseRoster, prepareReturn, type ParsedRoster } from './roster.ts';
import { checkFiles, labelOf, sceneNamed } from './scenes.ts';
import { encodingOfHandIn, sourcesUnder } from './submission-files.ts';
import { ensureWritable, writeOut } from './write-file.ts';

function textOf(file: string, max?: number, decode?: Decode): string {
  let read: ReturnType<typeof readLimited>;
  try {
    read = readLimited(file, max, decode);
  } catch (error) {
    throw usageError(`Cannot read ${file}: ${(error as Error).message}`);
  }
  if (!read.ok) throw usageError(`${file}: ${read.reason}`);
  return read.text;
}

const isFile = (name: string): boolean => existsSync(name) && statSync(name).isFile();

/** Checks whether `name` is an assignment file or a built-in class plan. Pipes are skipped, as they can be read only once. */
export function isAssignment(name: string): boolean {
  if (!isFile(name)) return meetingNamed(name) !== undefined;
  return ['assignment', 'class-file'].includes(fileKindOf(peekAt(name)));
}

/** Looks up a built-in class plan, unless a file has the same name. */
const planNamed = (name: string): Meeting | undefined =>
  isFile(name) ? undefined : meetingNamed(name);

/** Loads an assignment from a file, or from the current revision of the built-in class plan with that name. */
export function assignmentIn(file: string): Assignment {
  const meeting = planNamed(file);
  if (meeting !== undefined) return assignmentOf(meeting);
  if (file !== '-' && !existsSync(file))
    throw usageError(`Cannot read ${file}: there is no such file or plan. Plans: ${PLAN_IDS}.`);
  if (!isAssignment(file)) rejectOtherKind(file, peekAt(file), ['assignment']);
  const text = textOf(file, isAssignment(file) ? FILE_BYTES_MAX : SCENE_BYTES_MAX);
  const read =
    fileKindOf(text) === 'class-file'
      ? readClassAssignment(text, LIBRARY)
      : readText(
          assignmentFormat(LIBRARY, (name) => {
            const path = resolve(dirname(file), name);
            return existsSync(path) ? textOf(path, SCENE_BYTES_MAX) : null;
          }),
          text,
        );
  if (!read.ok) throw usageError(`${file}: ${read.reason}`);
  const withheld = withheldProblem(read.assignment.tasks);
  if (withheld !== null) throw usageError(`${file}: ${withheld}`);
  return read.assignment;
}

function rosterIn(file: string | undefined, names?: string, headings?: string): ParsedRoster {
  if (file !== undefined)
    return parseRoster(file, textOf(file, FILE_BYTES_MAX, readRosterFile), names, headings);
  if ((names ?? headings) !== undefined)
    throw usageError('--names and --headings need --roster FILE.');
  return { students: [], table: null };
}

/** Exits if a task is not ready to be assigned. `print` receives every finding. */
export async function checkTasks(
  assignment: Assignment,
  roster: readonly Student[],
  print?: (line: string) => void,
): Promise<void> {
  const progress = new TerminalProgress();
  const names = roster.filter((row) => !isSummary(row)).map(({ name }) => name);
  const problems: string[] = [];
  for (const task of assignment.tasks) {
    if (print === undefined && names.length === 0 && hasTestedSeeds(assignment, task)) continue;
    progress.show(() => `Checking ${task.id}`);
    const findings = await checkTask(assignment, task, names);
    progress.clear();
    for (const finding of findings) {
      const { ok, needsFixedSeed } = finding;
      const message = needsFixedSeed
        ? `${finding.says}. Add \`seed: fixed\` to the task`
        : finding.says;
      print?.(`  ${labelOf(finding)} ${task.id}: ${message}`);
      if (finding.isAdvice && !print) process.stderr.write(`${task.id}: ${message}\n`);
      if (!ok) problems.push(`${task.id}: ${withPeriod(message)}`);
    }
  }
  if (problems.length === 0) return;
  throw new ExitError(
    1,
    print ? `${plural(problems.length, 'thing is', 'things are')} wrong.` : problems.join('\n'),
  );
}

/** Implements `loom check` for any mix of assignments, lessons and challenges. */
export async function checkAny(names: readonly string[]): Promise<void> {
  const files = names.filter(isAssignment);
  const others = names.filter((name) => !files.includes(name));
  if (others.length > 0 || files.length === 0) await checkFiles(others);
  for (const assignment of files.map(assignmentIn)) {
    say(`${assignmentTitle(assignment)} (${assignment.id})`);
    await checkTasks(assignment, [], say);
  }
}

export const ASSIGN_USAGE = `loom assign ASSIGNMENT [--page ADDRESS] [--roster FILE] [--names COLUMNS]

  ASSIGNMENT      a YAML file that lists the tasks, or a plan such as raft-90
  --page ADDRESS  where your students reach Loom; without it, only the link’s ending is printed
  --roster FILE   tries the solutions with the seeds of exactly these students
  --names         the roster’s columns with the names, as for loom grade
  --headings      yes or no: whether the roster’s first row has headings`;

const ROSTER_OPTIONS = {
  roster: { type: 'string' },
  names: { type: 'string' },
  headings: { type: 'string' },
} as const;
const ASSIGN_OPTIONS = { page: { type: 'string' }, ...ROSTER_OPTIONS } as const;
const SCORM_OPTIONS = { out: { type: 'string' } } as const;
const NO_ASSIGNMENT = 'The assignment is missing.';

export async function printLink(args: readonly string[]): Promise<void> {
  const options = readOptions(args, ASSIGN_OPTIONS, ASSIGN_USAGE, NO_ASSIGNMENT);
  const { name, page = '', roster, names, headings } = options;
  if (page !== '' && !/^https?:\/\/[^\s#]+$/.test(page))
    throw usageError(`${page} is not the address of a page. Try https://example.org/loom/.`);
  const assignment = assignmentIn(name);
  await checkTasks(assignment, rosterIn(roster, names, headings).students);
  const link = writeAssignmentLink(assignment);
  if (!link.ok) throw new ExitError(1, link.reason);
  say(`${page}${link.fragment}`);
}

export const SCORM_USAGE = `loom scorm ASSIGNMENT [--out FILE]

  ASSIGNMENT  a YAML file that lists the tasks, or a plan such as raft-90
  --out FILE  the zip to write; without it, the assignment’s title names it`;

export async function writeScorm(args: readonly string[]): Promise<void> {
  const { name, out } = readOptions(args, SCORM_OPTIONS, SCORM_USAGE, NO_ASSIGNMENT);
  const assignment = assignmentIn(name);
  const file = out ?? `${fileNameOf(assignment)}.zip`;
  ensureWritable(file);
  await checkTasks(assignment, []);
  const page = await orExit(builtPage);
  const zip = await scormPackage(assignment, (path) => readFileSync(join(page, path)));
  writeOut(file, zip);
  say(`Wrote ${file}. Upload it to your course as a SCORM 1.2 package.`);
}

/** Grades all submissions under `path`. Only the grades are kept, so that a large class needs little memory. */
export async function gradeClass(
  assignment: Assignment,
  path: string,
  roster: readonly Student[],
  { given = [], earlier = [] }: { given?: readonly string[]; earlier?: readonly Assignment[] } = {},
): Promise<Gradebook> {
  const progress = new TerminalProgress();
  const entries: GradeEntry[] = [];
  const showProgress = () => progress.show(() => `Checking hand-in ${entries.length + 1}`);
  const grader = new WorkGrader(assignment, LIBRARY, judgesOf(__BUILD_ID__, showProgress), earlier);
  for await (const submission of collect(sourcesUnder(path), encodingOfHandIn)) {
    showProgress();
    entries.push({ ...(await grader.check(submission)), work: null });
  }
  progress.clear('Checked every hand-in.');
  if (entries.length === 0) throw usageError(`${path} is empty.`);
  const book = gradebookOf(assignment, entries, roster);
  if (given.length === 0) return book;
  return gradebookOf(assignment, entries, roster, parseGiveOptions(given, book));
}

const GRADE_OPTIONS = {
  out: { type: 'string' },
  ...ROSTER_OPTIONS,
  return: { type: 'string' },
  into: { type: 'string' },
  'out-of': { type: 'string' },
  replace: { type: 'boolean' },
  give: { type: 'string', multiple: true },
} as const;

type GradeFlags = Partial<
  Record<Exclude<keyof typeof GRADE_OPTIONS, 'give' | 'replace'>, string>
> & { replace?: boolean };

const LIST_USAGE =
  'Write: grade CHALLENGE FOLDER [--out FILE]. The folder has the links and files that learners handed in.';
const GRADEBOOK_USAGE =
  'Write: grade ASSIGNMENT PATH [--roster FILE] [--out FILE] [--give FILE=STUDENT] [--names COLUMNS] [--headings yes|no] [--return FILE] [--into COLUMN] [--out-of NUMBER] [--replace]';

/** Implements `loom grade`. For a single challenge without a roster, it lists the runs instead of building a gradebook. */
export async function gradeAnything(args: string[]): Promise<void> {
  const loose = parseArgs({ args, options: GRADE_OPTIONS, allowPositionals: true, strict: false });
  const [name = '', path = '', extra] = loose.positionals;
  const { give = [], ...values } = loose.values;
  const isList = !isAssignment(name) && values.roster === undefined;
  const hasBadFlag = Object.entries(values).some(
    ([flag, value]) =>
      !Object.hasOwn(GRADE_OPTIONS, flag) ||
      (flag === 'replace' ? value !== true : typeof value !== 'string'),
  );
  if (path === '' || extra !== undefined || hasBadFlag || give.includes(true))
    throw usageError(isList ? LIST_USAGE : GRADEBOOK_USAGE);
  const flags = values as GradeFlags;
  const { out, return: returnFile } = flags;
  const assignment = isAssignment(name) ? assignmentIn(name) : singleChallenge(name);
  checkReturnOptions(flags);
  const roster = rosterIn(flags.roster, flags.names, flags.headings);
  ensureWritable(out, returnFile);
  const fillReturnFile =
    returnFile === undefined
      ? null
      : prepareReturn(roster.table, assignmentTitle(assignment), flags);
  // Accept earlier revisions only for a built-in class plan. A file may have been edited, so they may not apply to it.
  const earlier = planNamed(name) === undefined ? [] : plannedRevisions(name).slice(0, -1);
  const book = await gradeClass(assignment, path, roster.students, {
    given: give.map(String),
    earlier,
  });
  if (!isList) process.stdout.write(resultsCsv(book));
  else if (out === undefined) process.stdout.write(listCsv(book));
  process.stderr.write(`${isList ? listSummary(book) : reviewSummary(book)}\n`);
  if (out !== undefined) writeOut(out, isList ? listSpreadsheet(book) : gradebookCsv(book));
  if (returnFile === undefined || fillReturnFile === null) return;
  const { csv, notes } = fillReturnFile(book);
  writeOut(returnFile, csv);
  process.stderr.write(`Wrote ${returnFile}. ${notes.join('\n')}\n`);
}

function checkReturnOptions(flags: GradeFlags): void {
  const { roster, return: returnFile } = flags;
  if (returnFile === undefined) {
    if ((flags.into ?? flags['out-of'] ?? flags.replace) === undefined) return;
    throw usageError('--into, --out-of and --replace need --return FILE.');
  }
  if (roster === undefined)
    throw usageError(
      '--return names the file to write. Give your platform’s table with --roster FILE.',
    );
}

function singleChallenge(name: string): Assignment {
  const scene = sceneNamed(name);
  if (scene.challenge === null)
    throw usageError(
      `${scene.id} is a lesson without a challenge. To grade its questions, put it in an assignment.`,
    );
  return assignmentOfChallenges([{ scene, isOwn: !LIBRARY.sceneIds.includes(name) }]);
}
