// Tests the class review of real submissions: what it selects, what it replays, and what it must never reveal.

import { describe, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import {
  keyOf,
  sceneTask,
  type Assignment,
  type ChallengeTask,
  type LessonTask,
} from '../grading/assignment.ts';
import { gradebookOf } from '../grading/gradebook.ts';
import { judgesOf } from '../grading/task-judges.ts';
import { lessonRevisionOf, revisionOfQuestions } from '../grading/lesson-revision.ts';
import { WorkGrader, questionsOf, type PlayedQuestion } from '../grading/work-grader.ts';
import { filmOf } from '../grading/review-film.ts';
import { questionWords } from '../grading/review-questions.ts';
import type { ReviewedRun } from '../grading/review-runs.ts';
import { reviewOf, type Review } from '../grading/review.ts';
import { readRoster } from '../grading/roster.ts';
import { forClass } from '../scenes/for-students.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { entriesOf, markerOf, type Files } from '../testing/fixtures/graded.ts';
import {
  handInFile,
  PARTICIPANTS,
  playedRun,
  workshopHandIns,
} from '../testing/fixtures/workshop-class.ts';
import { everyNth } from '../testing/harness/whole-matrix.ts';
import { LIBRARY } from './library.ts';
import { meetingNamed } from './plans.ts';
import { assignmentOf } from './schedule.ts';

const NAMES = new RegExp(PARTICIPANTS.join(' ').replaceAll(' ', '|'), 'i');
const nameOf = (seat: number): string => must(PARTICIPANTS[seat], 'a name');

async function reviewFiles(grader: WorkGrader, files: Files, roster = ''): Promise<Review> {
  const entries = await entriesOf(grader, files);
  const played = new Map<string, readonly PlayedQuestion[]>();
  for (const task of grader.revisions.flatMap(({ tasks }) => tasks))
    if (task.kind === 'lesson') played.set(task.id, await grader.questions(task.scene));
  return reviewOf(gradebookOf(grader.assignment, entries, readRoster(roster)), played);
}

const filesOf = (texts: readonly string[]): Files =>
  Object.fromEntries(texts.map((text, i) => [`${i}.json`, text]));

/** Builds a review in which each participant plays one of these attempts, given as semicolon-separated console lines. */
async function reviewOfRuns(challenge: string, attempts: readonly string[]): Promise<Review> {
  const assignment = assignmentWith([{ challenge }]);
  const task = assignment.tasks[0] as ChallengeTask;
  const texts: string[] = [];
  for (const [seat, lines] of attempts.entries()) {
    const run = await playedRun(assignment, task, nameOf(seat), lines.split('; '));
    texts.push(handInFile(assignment, nameOf(seat), { [keyOf(task)]: run }));
  }
  return reviewFiles(markerOf(assignment), filesOf(texts));
}

const summaryOf = ({ replays }: Review): string[] =>
  replays.map(({ kind, people }) => `${kind} ${people}`);

function replayFilm(replay: ReviewedRun | undefined): ReturnType<typeof filmOf> {
  const { run, task } = must(replay, 'a replay');
  return filmOf(run?.scene ?? task.scene, run);
}

describe('questions', async () => {
  const week = assignmentWith([{ lesson: 'txn-client-dies' }], { predictions: 'made' });
  const task = week.tasks[0] as LessonTask;
  const questions = await questionsOf(task.scene);
  const [first, second] = questions as [PlayedQuestion, PlayedQuestion];
  const wrongIn = ({ options, right }: PlayedQuestion): string =>
    must(
      options.find((id) => id !== right),
      'an option',
    );
  const fileOf = (
    seat: number,
    given: readonly (string | null)[],
    { assignment = week, revision = lessonRevisionOf(task.scene) } = {},
  ): string => {
    const answers = Object.fromEntries(given.map((answer, i) => [questions[i]?.id, answer]));
    return handInFile(assignment, nameOf(seat), {
      [keyOf(task)]: { kind: 'lesson', revision, answers },
    });
  };
  const missesIn = (review: Review) =>
    review.questions.map(({ played, missed, answers }) => [played?.id, missed, answers.length]);

  test('misses are counted per person, including those who got credit or are not on the roster', async () => {
    const repeated = fileOf(0, [wrongIn(first), second.right]);
    const files = filesOf([
      repeated,
      repeated,
      repeated,
      fileOf(1, [first.right, wrongIn(second)]),
      fileOf(2, [first.right, null]),
      fileOf(3, [first.right]),
      fileOf(4, [nameOf(4)]),
      fileOf(5, [null], { assignment: { ...week, id: 'week-2' } }),
      fileOf(6, [null]).slice(0, 90),
    ]);
    for (const roster of ['', `${nameOf(1)}\n${nameOf(9)}`]) {
      const review = await reviewFiles(markerOf(week), files, roster);
      expect(missesIn(review)).toEqual([
        [second.id, 2, 3],
        [first.id, 1, 4],
      ]);
      expect(review).toMatchObject({ people: 5, leftOut: { otherAssignment: 1, unreadable: 1 } });
      expect(JSON.stringify(review)).not.toMatch(NAMES);
      const { lines } = questionWords(must(review.questions[0], 'a question'));
      expect(lines.at(-1)).toMatchObject({ text: 'Show me the answer', count: 1 });
    }
  });

  test('an answer that was right in an earlier revision of the lesson is not a miss', async () => {
    const key = [{ ...first, right: wrongIn(first) }];
    const grader = markerOf(week, { ...LIBRARY, answerKeys: () => [key] });
    const old = fileOf(0, [wrongIn(first)], { revision: revisionOfQuestions(key) });
    const review = await reviewFiles(grader, filesOf([old, fileOf(1, [first.right])]));
    expect(review).toMatchObject({ people: 2, answered: 1, questions: [] });
  });

  test('a mixed batch is reviewed against the revision that most people used', async () => {
    const next = assignmentWith([{ challenge: 'stop-writes' }, { lesson: task.id }], {
      revision: 2,
    });
    const grader = new WorkGrader(next, LIBRARY, judgesOf(''), [week]);
    const pileOf = (...used: Assignment[]): Files =>
      filesOf(used.map((assignment, seat) => fileOf(seat, [null], { assignment })));
    const older = await reviewFiles(grader, pileOf(week, week, next));
    expect([missesIn(older), summaryOf(older)]).toEqual([[[first.id, 3, 3]], []]);
    expect(summaryOf(await reviewFiles(grader, pileOf(week, next, next)))).toEqual(['sample 0']);
  });

  test('an explanation uses the values bound by its own step', async () => {
    const script = task.scene.script.map((step) =>
      step.id === first.id
        ? {
            ...step,
            bind: { ...step.bind, $count: 'stores().length' },
            title: null,
            say: '{{$count}} stores.',
          }
        : step,
    );
    const scene = { ...task.scene, script };
    const [played = null] = await questionsOf(scene);
    const words = questionWords({ task: sceneTask(scene, true), played, answers: [], missed: 0 });
    expect(words.explanation).toBe('3 stores.');
  });
});

describe('replays', () => {
  test('solutions are grouped by approach, and typed text never appears in a frame', async () => {
    const review = await reviewOfRuns('stop-writes', [
      'isolate s1; isolate s2; isolate s3; put Amara 20270042',
      'kill s1; kill s2; kill s3; put Bertil 1',
      'wait 3s; kill s5; wait 1s; kill s4; kill s2; put joe 30',
      'kill s3; kill s4; kill s5; put bob 30',
      'kill s1; put bob 30',
      'kill s4; wait 2s; put bob 30',
      'kill s1; kill s2; put bob 30',
    ]);
    expect(summaryOf(review)).toEqual(['failure 2', 'solution 3', 'solution 1']);
    expect(review.replays.map(({ run }) => run?.hasStandIns)).toEqual([false, false, true]);
    const [failure, kills, cuts] = await Promise.all(review.replays.map(replayFilm));
    expect(failure?.frames.at(-1)?.attempt.solvedAt).toBeNull();
    const deadIn = kills?.frames.map(
      ({ world }) => Object.values(world.nodes).filter(({ status }) => status !== 'up').length,
    );
    expect(deadIn?.slice(0, 5)).toEqual([0, 1, 2, 3, 3]);
    expect(cuts?.frames.at(-1)?.attempt.solvedAt).toBeGreaterThan(0);
    const shown = JSON.stringify([review, cuts]);
    expect(shown).toContain('"x1"');
    expect([NAMES.exec(shown)?.[0], shown.includes('20270042')]).toEqual([undefined, false]);
  });

  test('the most common run represents its group, and generated transaction names are kept', async () => {
    const usual =
      'kill c1 at before-primary-commit; c1: move 30 ann bob; wait 5s; c2: read ann bob';
    const careful = `c2: read ann bob; wait 1s; ${usual}`;
    const { replays } = await reviewOfRuns('leave-a-lock', [usual, careful, careful]);
    expect(replays).toMatchObject([
      { people: 3, run: { hasStandIns: false, attempt: { actions: 4 } } },
    ]);
  });

  test('a run whose result depends on typed text is not replayed', async () => {
    const review = await reviewOfRuns('keep-up', ['split kobayashi']);
    expect(summaryOf(review)).toEqual(['solution 1']);
    expect(JSON.stringify(review)).not.toMatch(NAMES);
    expect(await replayFilm(review.replays[0])).toBeNull();
  });

  test('if nobody solved a challenge, the sample solution is shown, but not one person’s mistake', async () => {
    const review = await reviewOfRuns('stop-writes', ['kill s1; put bob 30']);
    expect(summaryOf(review)).toEqual(['sample 1']);
    const { scene } = must(review.replays[0], 'a replay').task;
    expect(await filmOf(forClass(scene), null)).toBeNull();
  });

  const challenges = LIBRARY.sceneIds
    .flatMap((id) => LIBRARY.revisions(id).slice(-1))
    .filter(({ challenge }) => challenge !== null);

  test.each(everyNth(5, challenges))(
    'the sample solution for $id plays through to a win',
    async (scene) => {
      const { frames, actions } = must(await filmOf(scene, null), 'a film');
      expect(frames[0]?.attempt).toMatchObject({ actions: 0, solvedAt: null });
      expect(frames.at(-1)?.actions).toBe(actions.length);
      expect(frames.at(-1)?.attempt.solvedAt).toBeGreaterThan(0);
    },
  );
});

test('a workshop review covers every challenge, fits its time slot, and names nobody', async () => {
  const plan = assignmentOf(must(meetingNamed('raft-90'), 'a plan'));
  const review = await reviewFiles(
    markerOf(plan),
    await workshopHandIns(plan, PARTICIPANTS.slice(0, 6)),
  );
  expect([review.people, review.questions.length, review.replays.length]).toEqual([6, 3, 8]);
  expect([...new Set(review.replays.map(({ task }) => task))]).toEqual(
    plan.tasks.filter(({ kind }) => kind === 'challenge'),
  );
  expect(JSON.stringify(review)).not.toMatch(NAMES);
  for (const replay of review.replays) expect(await replayFilm(replay)).not.toBeNull();
});
