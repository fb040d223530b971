// The fictional class in the gradebook's screenshot. Its hand-ins have real runs, rules and answers, which the page grades.

import { must } from '../../base/assert.ts';
import { readData } from '../../scenes/file-format.ts';
import { assignmentFormat, keyOf, type Assignment, type Task } from '../../grading/assignment.ts';
import { writeAssignmentText } from '../../grading/assignment-text.ts';
import { revisionOf } from '../../grading/challenge-revision.ts';
import { lessonRevisionOf } from '../../grading/lesson-revision.ts';
import { seededScene } from '../../grading/names.ts';
import { questionsOf } from '../../grading/work-grader.ts';
import { writeWork, type TaskWork } from '../../grading/work.ts';
import { LIBRARY } from '../../lessons/library.ts';
import { playScene } from '../../scenes/play-scene.ts';

/** The assignment that the examples in homework.md and grading.md create. */
const WEEK = {
  format: 'loom-assignment/1',
  id: 'week-1',
  title: 'Week 1',
  tasks: [{ lesson: 'who-can-win' }, { rule: 'vote' }, { challenge: 'two-leaders' }],
};

export const RIGHT_VOTE = 'term > myTerm || (term == myTerm && index >= myIndex)';
export const WRONG_VOTE = 'index >= myIndex';

interface Student {
  readonly name: string;
  readonly rule?: string;
  /** How many of the lesson's questions the student gets wrong. Absent if the student skips the lesson. */
  readonly mistakes?: number;
  /** The name whose seed the challenge is played with. A classmate's name makes the run a copy. */
  readonly runOf?: string;
}

const STUDENTS: readonly Student[] = [
  { name: 'Ada Example', rule: RIGHT_VOTE },
  { name: 'Ben Sample' },
  { name: 'Cleo Specimen', rule: RIGHT_VOTE, mistakes: 0, runOf: 'Cleo Specimen' },
  { name: 'Dev Placeholder', rule: WRONG_VOTE, mistakes: 1, runOf: 'Dev Placeholder' },
  { name: 'Eli Fictional', rule: RIGHT_VOTE, mistakes: 0, runOf: 'Cleo Specimen' },
];

export const ROSTER = STUDENTS.map(({ name }) => name).join('\n');

/** A file in the form that Playwright gives to a file input. */
export interface SampleFile {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}

const fileOf = (name: string, text: string): SampleFile => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
});

function sampleAssignment(): Assignment {
  const read = readData(assignmentFormat(LIBRARY), WEEK);
  if (!read.ok) throw new Error(read.reason);
  return read.assignment;
}

export const assignmentFile = (): SampleFile =>
  fileOf('week-1.yaml', writeAssignmentText(sampleAssignment()));

async function workOn(
  assignment: Assignment,
  task: Task,
  { rule, mistakes, runOf }: Student,
): Promise<TaskWork | null> {
  if (task.kind === 'rule' && rule !== undefined) return { kind: 'rule', text: rule, tries: 1 };
  if (task.kind === 'lesson' && mistakes !== undefined) {
    const answers = (await questionsOf(task.scene)).map(({ id, right, options }, index) => [
      id,
      index < mistakes ? options.find((option) => option !== right) : right,
    ]);
    const revision = lessonRevisionOf(task.scene);
    return { kind: 'lesson', revision, answers: Object.fromEntries(answers) };
  }
  if (task.kind !== 'challenge' || runOf === undefined) return null;
  const { lab } = await playScene(seededScene(assignment, task, runOf));
  const [solution = []] = must(task.scene.challenge, 'a challenge').solution;
  for (const line of [...solution, 'wait 3s']) await lab.run(line);
  const moment = { recording: lab.conductor.recording(), hash: lab.hash(), build: 'sample' };
  return { kind: 'challenge', revision: revisionOf(task.scene), hints: 0, moment };
}

/** One file for each student who did any task. */
export async function handInFiles(): Promise<SampleFile[]> {
  const assignment = sampleAssignment();
  const files: SampleFile[] = [];
  for (const student of STUDENTS) {
    const tasks: Record<string, TaskWork> = {};
    for (const task of assignment.tasks) {
      const work = await workOn(assignment, task, student);
      if (work !== null) tasks[keyOf(task)] = work;
    }
    if (Object.keys(tasks).length === 0) continue;
    const text = writeWork({ assignment: assignment.id, by: student.name, tasks });
    files.push(fileOf(`${student.name}.loom.json`, text));
  }
  return files;
}
