// Opens a release's sample files and returns the results. Each release stores these results, and later releases must
// reproduce them. A result may gain fields, but never lose any.

import { must } from '../../base/assert.ts';
import { EXPERIMENT_FILE } from '../../experiments/experiment-file.ts';
import { PUZZLE_FILE } from '../../puzzles/read-puzzle.ts';
import { EXERCISE_FILE } from '../../exercises/exercise-file.ts';
import { readFileLink } from '../../scenes/format-link.ts';
import { readText } from '../../scenes/format-text.ts';
import { readData } from '../../scenes/file-format.ts';
import type { Exercise } from '../../exercises/exercise.ts';
import type { Experiment } from '../../experiments/experiment.ts';
import { readAssignmentBody } from '../../grading/assignment-link.ts';
import {
  assignmentFormat,
  keyOf,
  revisionNumber,
  type Assignment,
} from '../../grading/assignment.ts';
import { creditIn, scoreIn } from '../../grading/gradebook.ts';
import { judgesOf } from '../../grading/task-judges.ts';
import { WorkGrader, type TaskJudges } from '../../grading/work-grader.ts';
import { scoreOf, unpackSheet } from '../../grading/score-sheet.ts';
import { writeWork, type StudentWork } from '../../grading/work.ts';
import { readLink } from '../../lab/recording/moment-link.ts';
import { readRecording } from '../../lab/recording/recording-format.ts';
import { LIBRARY } from '../../lessons/library.ts';
import { plannedRevisions } from '../../lessons/schedule.ts';
import { runExperiment } from '../../package/experiments.ts';
import { readSceneLink } from '../../scenes/scene-link.ts';
import { readSceneText } from '../../scenes/scene-yaml.ts';
import { recordingOfScript } from '../../scenes/script-recording.ts';
import { checkPuzzle } from '../../puzzles/judge-puzzle.ts';
import { endValues, playToEnd } from '../../schedules/runs/outcome.ts';
import { planFrom, readScheduleLink } from '../../schedules/schedule-link.ts';
import { checkLinearizable } from '../../sim/judges/linearizable.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { Recording } from '../../sim/recording.ts';
import { replay } from '../../sim/replay.ts';
import { challengesNamed, graded } from '../fixtures/graded.ts';
import { openCheckpoint, openDatabases, openTraffic } from './stored-cluster.ts';
import { openDemo } from './stored-demo.ts';
import { openLesson } from './stored-lesson.ts';
import { accepted, type Samples } from './testdata.ts';

/** Matches a format name or a link's fragment prefix. */
export const KIND = /loom(?:-[a-z-]+)?\/\d+|#[a-z]=/;

type Opener = (text: string, samples: Samples) => object | Promise<object>;

/** How to open each sample. Samples are looked up by file name first, and then by format or link prefix. */
const OPENERS: Readonly<Record<string, Opener>> = {
  'loom-recording/1': (text) => replayResult(accepted(readRecording(text)).recording),
  '#m=': (text) =>
    text.includes('challenge=')
      ? challengeMarks(text)
      : replayResult(accepted(readLink(text)).moment.recording),
  'loom-history/1': (text) => checkLinearizable(JSON.parse(text).entries),
  'loom-databases/1': openDatabases,
  'loom/1': (text) => openLesson(accepted(readSceneText(text)).scene),
  'loom/2': (text) => openLesson(accepted(readSceneText(text)).scene),
  '#s=': (text) => openLesson(accepted(readSceneLink(text)).scene),
  'loom-rule/1': (text) => exerciseFields(accepted(readText(EXERCISE_FILE, text)).exercise),
  '#x=': openExerciseLink,
  'loom-experiment/1': (text) =>
    experimentResult(accepted(readText(EXPERIMENT_FILE, text)).experiment),
  '#e=': (text) => experimentResult(accepted(readFileLink(EXPERIMENT_FILE, text)).experiment),
  '#t=': openScheduleLink,
  'loom-puzzle/1': (text) => checkPuzzle(accepted(readText(PUZZLE_FILE, text)).puzzle),
  '#p=': (text) => checkPuzzle(accepted(readFileLink(PUZZLE_FILE, text)).puzzle),
  'loom-hand-in/1': challengeMarks,
  'loom-assignment/1': (text) => tasksOf(assignmentIn(text)),
  '#a=': (text) =>
    tasksOf(accepted(readAssignmentBody(text.slice('#a='.length), LIBRARY)).assignment),
  'loom-work/1': (text, samples) => marks(assignmentIn(samples['assignment.yaml']), text),
  'loom-work/2': (text, samples) => marks(assignmentIn(samples['revised-assignment.yaml']), text),
  '#w=': (text, samples) => marks(assignmentIn(samples['assignment.yaml']), text),
  'plan-work.json': openPlanWork,
  'puzzle-work.json': (text, samples) =>
    marks(assignmentIn(samples['puzzle-assignment.yaml']), text),
  'traffic-databases.json': (text, samples) => openTraffic(text, editionOf(samples)),
  'checkpoint-databases.json': openCheckpoint,
  'script.txt': openScript,
  'story.txt': async (text) => ({
    script: await openScript(text),
    lesson: await openLesson(accepted(readSceneText(text)).scene),
  }),
  'demo.txt': openDemo,
  'scorm-state.txt': openScormState,
  'plans.json': (text) => JSON.parse(text).map(openPlan),
  'local-storage.json': async () => (await import('./stored-library.ts')).openLibrary(),
};

export const kindOf = (name: string, text: string): string =>
  name in OPENERS ? name : must(KIND.exec(text)?.[0], `a format in ${name}`);

/** `localStorage` must already hold the items of `local-storage.json`. */
export async function openSamples(samples: Samples): Promise<Record<string, object>> {
  const results: Record<string, object> = {};
  // Open `local-storage.json` first. Opening a link stores its exercise, which would mask a failure to load the stored
  // one.
  for (const name of new Set(['local-storage.json', ...Object.keys(samples)])) {
    const text = must(samples[name], name);
    const open = must(OPENERS[kindOf(name, text)], `a way to open ${name}`);
    results[name] = await open(text, samples);
  }
  return results;
}

/** Replays a recording. Returns its hash and, separately, the commands' annotations (marks), which the hash does not cover. */
async function replayResult(recording: Recording): Promise<object> {
  const conductor = await replay(recording, { hosts: memoryHosts() });
  return { hash: conductor.hash(), marks: conductor.commands.map(({ mark }) => mark ?? null) };
}

async function openScript(text: string): Promise<object> {
  return { hash: JSON.parse(accepted(await recordingOfScript(text)).recording).hash };
}

/**
 * Returns the engine version that the release used. The traffic sample must be opened with it, or restarting its load
 * would upgrade the cluster and change its hash.
 */
const editionOf = (samples: Samples): number =>
  accepted(readRecording(samples['recording.json'])).recording.edition;

const exerciseFields = ({ name, title, rule, answer }: Exercise): object => ({
  name,
  title,
  rule,
  answer,
});

async function openExerciseLink(link: string): Promise<object> {
  const { exerciseAt } = await import('../../ui/state/library/custom-exercises.ts');
  const { searchParams, hash } = new URL(link);
  return exerciseFields(accepted(await exerciseAt(searchParams.get('rule') ?? '', hash)).exercise);
}

async function experimentResult({ file }: Experiment): Promise<object> {
  return { rows: (await runExperiment(file, { seeds: 1 })).rows };
}

async function openScheduleLink(link: string): Promise<object> {
  const { player, outcome } = await playToEnd(accepted(planFrom(readScheduleLink(link))).plan);
  return { outcome, values: endValues(player), hash: player.lab.hash() };
}

const assignmentIn = (text = ''): Assignment =>
  accepted(readText(assignmentFormat(LIBRARY), text)).assignment;

const tasksOf = ({ id, tasks }: Assignment): object => ({ id, tasks: tasks.map(keyOf).join(' ') });

const verdicts = new Map<string, ReturnType<TaskJudges['rule']>>();

/** Caches verdicts, because checking a correct rule takes seconds and many samples contain the same rule. */
const judgeOnce: TaskJudges['rule'] = (task, text) => {
  const key = `${task.id} ${text}`;
  const verdict = verdicts.get(key) ?? judgesOf(__BUILD_ID__).rule(task, text);
  verdicts.set(key, verdict);
  return verdict;
};

async function marks(assignment: Assignment, text: string): Promise<object> {
  const marker = new WorkGrader(assignment, LIBRARY, {
    ...judgesOf(__BUILD_ID__),
    rule: judgeOnce,
  });
  const { rows } = await graded(marker, { text });
  const row = must(rows[0], 'a student');
  return { name: row.name, credits: row.cells.map(creditIn), grade: scoreIn(row) };
}

function openPlanWork(text: string): Promise<object> {
  const { assignment, revision = 1 } = JSON.parse(text) as StudentWork;
  return marks(
    must(plannedRevisions(assignment ?? '')[revision - 1], `the plan ${assignment}`),
    text,
  );
}

function challengeMarks(text: string): Promise<object> {
  return marks(challengesNamed('two-leaders'), text);
}

async function openScormState(text: string, samples: Samples): Promise<object> {
  const assignment = assignmentIn(samples['assignment.yaml']);
  const sheet = must(unpackSheet(text, null), 'a sheet');
  return { score: scoreOf(assignment, sheet), ...(await marks(assignment, writeWork(sheet.work))) };
}

/**
 * Opens the built-in plan at this revision. Submissions record only the plan's id and revision, so its tasks must never
 * change.
 */
function openPlan(data: unknown): object {
  const { assignment } = accepted(readData(assignmentFormat(LIBRARY), data));
  const planned = plannedRevisions(assignment.id)[revisionNumber(assignment) - 1];
  return tasksOf(must(planned, `the plan ${assignment.id}`));
}
