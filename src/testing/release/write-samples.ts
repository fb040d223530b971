// Creates a small sample of each storage format, using the same code as the page and the command line.

import { must } from '../../base/assert.ts';
import { EXPERIMENT_FILE } from '../../experiments/experiment-file.ts';
import { readData } from '../../scenes/file-format.ts';
import { writeExperimentLink } from '../../experiments/experiment-link.ts';
import { writeExperimentText } from '../../experiments/experiment-text.ts';
import { writeAssignmentLink } from '../../grading/assignment-link.ts';
import { writeAssignmentText } from '../../grading/assignment-text.ts';
import { assignmentData } from '../../grading/assignment.ts';
import { revisionOf } from '../../grading/challenge-revision.ts';
import { handInQuery, writeHandIn } from '../../grading/hand-in.ts';
import { emptySheet, packSheet } from '../../grading/score-sheet.ts';
import { writeWork } from '../../grading/work.ts';
import { startInMemory } from '../../lab/in-memory/in-memory.ts';
import { linkToNow } from '../../lab/core/create-link.ts';
import { readLink } from '../../lab/recording/moment-link.ts';
import { LIBRARY } from '../../lessons/library.ts';
import { meetingNamed, MEETINGS } from '../../lessons/plans.ts';
import { assignmentOf } from '../../lessons/schedule.ts';
import { playScene } from '../../scenes/play-scene.ts';
import { writeSceneLink } from '../../scenes/scene-link.ts';
import { readSceneText, writeSceneText } from '../../scenes/scene-yaml.ts';
import { recordingOfScript } from '../../scenes/script-recording.ts';
import { puzzleFragment, writePuzzleText } from '../../puzzles/read-puzzle.ts';
import { scheduleFragment } from '../../schedules/schedule-link.ts';
import { operationHistoryOf, operationHistoryText } from '../../sim/judges/operation-history.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { assignmentWith, linkOf, Players } from '../fixtures/class.ts';
import { CUSTOM_EXPERIMENT } from '../fixtures/custom-experiment.ts';
import { CUSTOM_PUZZLE, puzzleWith } from '../fixtures/custom-puzzle.ts';
import { firstVisit } from '../harness/drivers/new-user.ts';
import { CHALLENGE_LESSON, EXERCISE, FIGURE_LESSON, LESSON, SCRIPT, STORY } from './authored.ts';
import { writeCheckpoint, writeDatabases, writeTraffic } from './stored-cluster.ts';
import { writeDemo } from './stored-demo.ts';
import { accepted, type Samples } from './testdata.ts';

const STUDENT = 'Zoë 李';

const RUN = [
  'put ann 43',
  'wait 3s',
  'split m',
  'begin',
  'txn-put bob 1',
  'txn-put zoe 2',
  'commit',
  'wait 2s',
  "kill {leader('r1')}",
  'cas ann 43 44',
  'wait 5s',
  'get ann',
  'wait 1s',
  "cut {leader('r1')} c1",
  "disk {leader('r1')} full",
  'put zoe 45',
  'wait 12s',
];

/** Steps of the Transactions tab: a formula, several isolation modes, and a commit that is held while another client reads. */
const STEPS = [
  'try step read ann --mode pessimistic',
  'try step write ann +10',
  'try step commit --step',
  'continue',
  'c2: try step read ann --mode read-committed',
  'continue',
  'c2: try step commit',
  'c2: try step read bob --mode lock-reads',
  'wait 2s',
];

const SCHEDULE = {
  text: 'r1(x) r2(x) w1(x) w2(x) c1 c2',
  mode: 'pessimistic',
  edition: NEWEST_EDITION,
} as const;

const TASKS = [
  { challenge: 'two-leaders' },
  { lesson: 'who-can-win' },
  { rule: 'vote' },
  { experiment: 'replicas' },
];

export async function writeSamples(): Promise<Samples> {
  const files = {
    ...(await runSamples()),
    ...(await firstVisitSamples()),
    'steps-recording.json': await stepsRecording(),
    ...lessonSamples(),
    ...experimentSamples(),
    ...(await challengeSamples()),
    ...(await exerciseSamples()),
    ...(await homeworkSamples()),
    'plans.json': JSON.stringify(MEETINGS.map((meeting) => assignmentData(assignmentOf(meeting)))),
    'databases.json': await writeDatabases(),
    'traffic-databases.json': await writeTraffic(),
    'checkpoint-databases.json': await writeCheckpoint(),
    'schedule-link.txt': scheduleFragment(SCHEDULE),
    'puzzle.yaml': writePuzzleText(puzzleWith()),
    'puzzle-link.txt': puzzleFragment(puzzleWith()),
    ...(await puzzleHomeworkSamples()),
    'script.txt': SCRIPT,
    'story.txt': STORY,
    'story-link.txt': accepted(writeSceneLink(accepted(readSceneText(STORY)).scene)).fragment,
    'busy-recording.json': accepted(await recordingOfScript(SCRIPT)).recording,
    'plan-work.json': await planWork(),
  };
  const { keepSchedule, studyLesson } = await import('./stored-library.ts');
  studyLesson(accepted(readSceneText(LESSON)).scene);
  keepSchedule(SCHEDULE);
  return { ...files, 'local-storage.json': JSON.stringify(localStorage, null, 1) };
}

async function runSamples(): Promise<Samples> {
  const lab = await startInMemory({ seed: 7 });
  for (const line of RUN) accepted(await lab.run(line));
  return {
    'recording.json': lab.export(),
    'moment-link.txt': accepted(linkToNow(lab)).fragment,
    'operation-history.json': operationHistoryText(operationHistoryOf(lab.journal.since(0))),
  };
}

/**
 * Records a first visit with a transfer. The transfer first makes the sample keys transactional, so the run has every
 * kind of command annotation.
 */
async function firstVisitSamples(): Promise<Samples> {
  const lab = await firstVisit(7);
  for (const line of ['try move 30 ann bob', 'wait 1s']) accepted(await lab.run(line));
  return { 'marked-recording.json': lab.export(), 'demo.txt': await writeDemo(lab) };
}

async function stepsRecording(): Promise<string> {
  const lab = await firstVisit(7);
  for (const line of STEPS) accepted(await lab.run(line));
  return lab.export();
}

function lessonSamples(): Samples {
  const { scene } = accepted(readSceneText(LESSON));
  return {
    'lesson.yaml': writeSceneText(scene),
    'lesson-link.txt': accepted(writeSceneLink(scene)).fragment,
    // Store these lessons verbatim, because serializing them would expand their shorthand.
    'figure-lesson.yaml': FIGURE_LESSON,
    'challenge-lesson.yaml': CHALLENGE_LESSON,
    'figure-lesson-link.txt': accepted(writeSceneLink(accepted(readSceneText(FIGURE_LESSON)).scene))
      .fragment,
  };
}

function experimentSamples(): Samples {
  const { experiment } = accepted(readData(EXPERIMENT_FILE, CUSTOM_EXPERIMENT));
  return {
    'experiment.yaml': writeExperimentText(experiment),
    'experiment-link.txt': accepted(writeExperimentLink(experiment)).fragment,
  };
}

async function challengeSamples(): Promise<Samples> {
  const scene = must(LIBRARY.revisions('two-leaders').at(-1), 'the challenge');
  const { lab } = await playScene(scene);
  for (const line of must(scene.challenge?.solution[0], 'a solution'))
    accepted(await lab.run(line));
  await lab.run('wait 3s');
  const { fragment } = accepted(linkToNow(lab));
  const fields = { challenge: scene.id, revision: revisionOf(scene), by: STUDENT, hints: 1 };
  return {
    'challenge.json': writeHandIn({ ...fields, moment: accepted(readLink(fragment)).moment }),
    'challenge-link.txt': location.href + handInQuery(fields) + fragment,
  };
}

async function exerciseSamples(): Promise<Samples> {
  const { shareExercise } = await import('./stored-library.ts');
  return { 'exercise.yaml': EXERCISE, 'exercise-link.txt': shareExercise(EXERCISE) };
}

async function planWork(): Promise<string> {
  const plan = assignmentOf(must(meetingNamed('raft-90'), 'the plan'));
  // Include a wrong prediction and unfinished tasks, so that the score depends on the plan's credit rule and points.
  const { work } = await new Players({ ...plan, tasks: plan.tasks.slice(0, 3) }).workOf(STUDENT, 6);
  return writeWork({ ...emptySheet(plan, STUDENT).work, tasks: work.tasks });
}

async function homeworkSamples(): Promise<Samples> {
  const { doHomework } = await import('./stored-library.ts');
  const assignment = assignmentWith(TASKS);
  // Use student 5, who gets one lesson question wrong, so that the sample does not have a perfect score.
  const { work, solved } = await new Players(assignment).workOf(STUDENT, 5);
  return {
    'assignment.yaml': writeAssignmentText(assignment),
    'assignment-link.txt': accepted(writeAssignmentLink(assignment)).fragment,
    'work.json': writeWork(work),
    'work-link.txt': linkOf(work),
    'revised-assignment.yaml': writeAssignmentText({ ...assignment, revision: 2 }),
    'revised-work.json': writeWork({ ...work, revision: 2 }),
    'scorm-state.txt': packSheet(doHomework(assignment, work, solved), Infinity),
  };
}

async function puzzleHomeworkSamples(): Promise<Samples> {
  const assignment = assignmentWith([{ puzzle: 'last-seat' }, { puzzle: CUSTOM_PUZZLE }]);
  // Student 5 breaks both puzzles but fixes only the first, so that the sample has partial credit.
  const { work } = await new Players(assignment).workOf(STUDENT, 5);
  return {
    'puzzle-assignment.yaml': writeAssignmentText(assignment),
    'puzzle-work.json': writeWork(work),
  };
}
