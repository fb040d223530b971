// Tests a custom rule exercise in an assignment. Students cannot read its answer, yet get the same verdicts as the
// teacher.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { readBody } from '../lab/recording/link-body.ts';
import { readAssignmentBody, writeAssignmentLink } from './assignment-link.ts';
import { readText } from '../scenes/format-text.ts';
import { writeAssignmentText } from './assignment-text.ts';
import { assignmentFormat, withheldProblem, type Library, type RuleTask } from './assignment.ts';
import { compareOnCases, mistakeAt, compileExerciseRule } from '../exercises/cases.ts';
import { checkTask } from './task-judges.ts';
import { exerciseOfTask, exerciseFileOf, readCustomRule } from './custom-rule.ts';
import { playScenario } from '../exercises/play-scenario.ts';
import { scenariosOf } from '../exercises/scenarios.ts';

const ANSWER = 'myTerm <= senderTerm';
const FILE = `format: loom-rule/1
name: mine
title: Whom do I follow?
rule: accept
answer: ${ANSWER}
mistakes:
  - { when: senderTerm < myTerm, cost: An old leader writes., think: Who is newer?, unsafe: true }
  - { when: senderTerm == myTerm, cost: Nothing commits., think: Who leads now? }
right: [senderTerm + 1 > myTerm]
wrong: [senderTerm != myTerm]
`;

const library: Library = {
  sceneIds: [],
  revisions: () => [],
  answerKeys: () => [],
  needFixedSeed: [],
  challengeIds: [],
  rules: [],
  ownRule: readCustomRule,
  experimentIds: [],
  puzzles: [],
  experiment: () => null,
};
const readWith = (file: string | null) =>
  readText(
    assignmentFormat(library, () => file),
    'format: loom-assignment/1\nid: a\ntitle: A\ntasks:\n  - rule: mine.yaml',
  );

function copiesOf(file: string) {
  const read = readWith(file);
  const made = read.ok ? writeAssignmentLink(read.assignment) : read;
  const body = made.ok ? made.fragment.slice(3) : made.reason;
  const opened = readAssignmentBody(body, library);
  if (!read.ok || !opened.ok) throw new Error(body);
  const task = opened.assignment.tasks[0] as RuleTask;
  return { teachers: read.assignment, students: opened.assignment, body, task };
}

const { teachers, students, body, task } = copiesOf(FILE);
const studentsExercise = exerciseOfTask(task);

test('the link omits the teacher’s expressions, and the teacher’s file round-trips', () => {
  const text = JSON.stringify(readBody(body, 'lesson'));
  expect(text).toContain('Whom do I follow?');
  expect(text).not.toMatch(/Term [<=!+]/);
  expect([teachers, students].map(({ tasks }) => withheldProblem(tasks) !== null)).toEqual([
    false,
    true,
  ]);
  expect(readText(assignmentFormat(library), writeAssignmentText(teachers))).toEqual({
    ok: true,
    assignment: teachers,
    cuts: [],
  });
});

test('the students’ copy finds the same cases and mistakes, also with larger numbers', () => {
  const { exercise: full } = exerciseFileOf((teachers.tasks[0] as RuleTask).own?.file);
  for (const text of [ANSWER, 'true', 'senderTerm > myTerm', 'senderTerm == myTerm'])
    expect(compareOnCases(studentsExercise, compileExerciseRule(studentsExercise, text))).toEqual(
      compareOnCases(full, compileExerciseRule(full, text)),
    );
  const costs = [1, 2, 3, 40, 50, 60].map(
    (senderTerm) =>
      mistakeAt(studentsExercise, { senderTerm, myTerm: senderTerm < 9 ? 2 : 50 })?.cost,
  );
  const three = ['An old leader writes.', 'Nothing commits.', undefined];
  expect(costs).toEqual([...three, ...three]);
});

test('beyond its cases, a run on the students’ copy is judged by TiKV’s answers', async () => {
  const facts =
    'facts: { senderTerm: { about: a, values: [90, 91] }, myTerm: { about: b, values: [91] } }';
  const far = exerciseOfTask(copiesOf(`${FILE}${facts}`).task);
  const scenario = must(scenariosOf(far)[2], 'the late leader');
  expect((await playScenario(far, ANSWER, scenario)).witness.wrongDecisions).toEqual([]);
  const { witness, harms } = await playScenario(far, 'true', scenario);
  expect([witness.wrongDecisions[0]?.said, harms.length > 0]).toEqual([true, true]);
});

test('a student’s saved rule survives changes to the wording, but not a changed answer', () => {
  const nameOf = (file: string) => copiesOf(file).task.own?.workName;
  expect(nameOf(`${FILE}hints: [Compare the terms.]`)).toBe(task.own?.workName);
  expect(nameOf(FILE.replace(ANSWER, 'myTerm < senderTerm'))).not.toBe(task.own?.workName);
});

test('a missing file, a mistake in it, and the students’ copy are refused with the reason', async () => {
  const reasonOf = (file: string | null) => {
    const read = readWith(file);
    return read.ok ? '' : read.reason;
  };
  expect(reasonOf(null)).toMatch(/^Line 5, .*no built-in rule exercise or file mine.yaml/);
  expect(reasonOf(FILE.replace(ANSWER, 'myterm < 1'))).toMatch(/mine.yaml: Line 5, .*`myTerm`/);
  expect(reasonOf(FILE.replace(/answer.*/, ''))).toMatch(/answer: is missing/);
  expect(reasonOf(FILE.replace(/answer.*/, 'outcomes: { answers: yn }'))).toMatch(
    /for Loom to write/,
  );
  expect(await checkTask(students, task)).toEqual([
    { ok: false, says: expect.stringContaining('a copy for students') },
  ]);
});
