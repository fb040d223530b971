// Tests that a run of a built-in challenge may gain from a later revision's goals, and never loses.

// @ci
import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { LIBRARY } from '../lessons/library.ts';
import { plannedRevisions } from '../lessons/schedule.ts';
import { playScene } from '../scenes/play-scene.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { graded, markerOf } from '../testing/fixtures/graded.ts';
import { keyOf, type Assignment, type ChallengeTask } from './assignment.ts';
import { revisionOf } from './challenge-revision.ts';
import { noteWords } from './diagnosis-words.ts';
import { seededScene } from './names.ts';
import { emptySheet } from './score-sheet.ts';
import { writeWork, type RunWork } from './work.ts';

/** The revisions of 1.1.0. */
const RELEASED = { 'leave-a-lock': '2dc63633', 'read-old': '6c0d309c' };
type ChallengeId = keyof typeof RELEASED;

/** Plays the released revision as Ann, and returns how today's gradebook grades her hand-in. */
async function regraded(
  assignment: Assignment,
  id: ChallengeId,
  lines: string,
  edit = (run: RunWork): RunWork => run,
): Promise<{ kind: string; note: string; flags: number }> {
  const task = assignment.tasks.find((each) => each.id === id) as ChallengeTask;
  const revision = RELEASED[id];
  const released = LIBRARY.revisions(id).find((scene) => revisionOf(scene) === revision);
  const { lab } = await playScene(seededScene(assignment, task, 'Ann', must(released, revision)));
  for (const line of lines.split(' / ')) await lab.run(line);
  const moment = { recording: lab.conductor.recording(), hash: lab.hash(), build: '1.1.0' };
  const tasks = { [keyOf(task)]: edit({ kind: 'challenge', revision, hints: 0, moment }) };
  const file = writeWork({ ...emptySheet(assignment, 'Ann').work, tasks });
  const { outcomes, reviewItems } = await graded(markerOf(assignment), { 'ann.json': file });
  const { diagnosis } = must(outcomes[0], 'an outcome');
  return { kind: diagnosis.kind, note: noteWords(diagnosis), flags: reviewItems.length };
}

const WEEK = assignmentWith([
  { challenge: 'leave-a-lock' },
  { challenge: 'read-old', seed: 'fixed' },
]);
const C2_DIES = 'kill c2 at before-primary-commit / c2: move 30 ann bob / wait 5s';
const C1_CLEANS_UP = `${C2_DIES} / c1: read ann bob`;

test('a correct run that the earlier goals rejected is solved, in an assignment and in a plan', async () => {
  const plan = must(plannedRevisions('tikv-90').at(-1), 'a plan');
  for (const assignment of [WEEK, plan])
    expect(await regraded(assignment, 'leave-a-lock', `${C1_CLEANS_UP} / wait 3s`)).toEqual({
      kind: 'solved',
      note: '',
      flags: 0,
    });
});

test('a run that the page saved at its last action gets the time that it needs', async () => {
  expect(await regraded(WEEK, 'leave-a-lock', C1_CLEANS_UP)).toEqual({
    kind: 'solved',
    note: expect.stringContaining('let time run on'),
    flags: 0,
  });
  expect(await regraded(WEEK, 'leave-a-lock', C2_DIES)).toMatchObject({ kind: 'not-solved' });
});

test('an edited run gains nothing', async () => {
  const edit = (run: RunWork): RunWork => ({
    ...run,
    moment: { ...run.moment, hash: '0'.repeat(16) },
  });
  expect(await regraded(WEEK, 'leave-a-lock', C1_CLEANS_UP, edit)).toMatchObject({
    kind: 'edited',
  });
});

test.each([
  ['leave-a-lock', `${C2_DIES} / restart c2 / c2: read ann bob / wait 3s`],
  ['read-old', 'c2: put ann 100 / wait 1s / c1: get ann / wait 1s'],
] as const)('a run that only the earlier goals of %s accept stays solved', async (id, lines) => {
  const unnamed = (run: RunWork): RunWork => ({ ...run, revision: null });
  for (const edit of [undefined, unnamed])
    expect(await regraded(WEEK, id, lines, edit)).toEqual({
      kind: 'solved',
      note: 'It was made with an earlier revision of the challenge.',
      flags: 0,
    });
});
