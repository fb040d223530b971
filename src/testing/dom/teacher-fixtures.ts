// Fixtures for the DOM tests of the teacher screens: a custom lesson, challenge and class that run in a few milliseconds.

import { strToU8 } from 'fflate';
import {
  assignmentData,
  storageNameOf,
  type Assignment,
  type ChallengeTask,
} from '../../grading/assignment.ts';
import type { LessonWork } from '../../grading/work.ts';
import type { DomPage, ElementRef } from './dom-page.ts';
import { assignmentWith } from '../fixtures/class.ts';
import { CUSTOM_EXPERIMENT } from '../fixtures/custom-experiment.ts';
import { handInFile, playedRun } from '../fixtures/workshop-class.ts';

const START = { id: 'start', until: '100ms', say: 'All are up.' };
const SCENE = { format: 'loom/1', minutes: 2, seed: 1, cluster: { stores: 3 }, script: [START] };
const options = [
  { id: 'yes', text: 'Yes' },
  { id: 'no', text: 'No' },
];

/** A lesson with two questions, whose correct answers are No and Yes. */
export const QUIZ = {
  ...SCENE,
  id: 'quiz',
  title: 'Quiz',
  script: [
    START,
    {
      id: 'kill',
      ask: {
        question: 'Will S3 stay?',
        options,
        answer: "store('s3').up ? 'yes' : 'no'",
        rule: 'Stores can fail.',
      },
      do: 'kill s3',
      until: '1ms',
      say: 'S3 is down.',
    },
    {
      id: 'restart',
      ask: { question: 'Will S3 return?', options, answer: "store('s3').up ? 'yes' : 'no'" },
      do: 'restart s3',
      until: "store('s3').up",
      say: 'S3 is back.',
    },
  ],
};

export const OUTAGE = {
  ...SCENE,
  id: 'outage',
  title: 'Outage',
  challenge: {
    task: 'Stop S1 and S2.',
    solved: 'Both are down.',
    because: 'Nothing restarts them.',
    // Require `now > 50`, because a store also counts as down before it has started, which would meet the goal at once.
    goals: [
      { text: 'S1 is down', when: "now > 50 && !store('s1').up" },
      { text: 'S2 is down', when: "now > 50 && !store('s2').up" },
    ],
    allow: ['kill'],
    solution: [['kill s1', 'kill s2']],
  },
};

export const WEEK = assignmentWith([
  { lesson: QUIZ, points: 2 },
  { challenge: OUTAGE, points: 5, seed: 'fixed' },
  { experiment: CUSTOM_EXPERIMENT, points: 2 },
  { rule: 'vote' },
]);

export const quizWork = (answers: LessonWork['answers']) =>
  ({ 'lesson:quiz': { kind: 'lesson', answers } }) as const;

export const outageWork = async (...lines: string[]) => ({
  'challenge:outage': await playedRun(WEEK, WEEK.tasks[1] as ChallengeTask, '', lines),
});

/** Two students' submissions. Ann earns 9 of the 10 points, and Bo earns 1. */
export const handIns = async () => ({
  'a.json': handInFile(WEEK, 'Ann Lee', {
    ...quizWork({ kill: 'no', restart: 'yes' }),
    ...(await outageWork('wait 100ms', 'kill s2', 'wait 100ms', 'kill s1')),
    'experiment:voters': { kind: 'experiment', guess: [2, 7], answer: 'all' },
    'rule:vote': { kind: 'rule', text: 'term >', tries: 4 },
  }),
  'b.json': handInFile(WEEK, 'Bo Kim', {
    ...quizWork({ kill: 'yes', restart: 'yes' }),
    ...(await outageWork('kill s1')),
  }),
});

/**
 * Returns `openPage` options that preload local storage with the custom lesson and challenge, these assignments and this
 * roster.
 */
export const teacherOptions = (assignments: readonly Assignment[] = [], roster?: string) => ({
  localStorage: {
    'loom.scene.1': JSON.stringify(OUTAGE),
    'loom.scene.2': JSON.stringify(QUIZ),
    'loom.gradebook': JSON.stringify({ assignment: assignments[0]?.id, roster }),
    ...Object.fromEntries(
      assignments.map((each) => [
        `loom.assignment.${storageNameOf(each)}`,
        JSON.stringify(assignmentData(each)),
      ]),
    ),
  },
});

export async function addFiles(
  page: DomPage,
  files: Record<string, BlobPart>,
  button: ElementRef = 'Choose files',
): Promise<void> {
  await page.click(button);
  await page.chooseFiles(files);
}

/** Clicks a button and returns the file that it downloads. Throws if there is none. */
export async function savedBy(
  page: DomPage,
  button: ElementRef,
): Promise<{ name: string; text: string }> {
  const { length } = page.downloads;
  await page.click(button);
  const file = page.downloads[length];
  if (file === undefined) throw new Error(`Nothing was saved: ${page.text()}`);
  return { name: file.name, text: await file.text() };
}

/** Like `savedBy`, but for a download that embeds all of Loom. These tests have no build, so an empty page stands in for it. */
export async function packedBy(page: DomPage, button: ElementRef): ReturnType<typeof savedBy> {
  const read = (path: string) =>
    strToU8(path === 'files.json' ? '["assets/single-file-0.html"]' : '<head></head>');
  Reflect.set(page.window, 'loomFile', { read });
  const file = await savedBy(page, button);
  Reflect.deleteProperty(page.window, 'loomFile');
  return file;
}
