// Opens an assignment's task on its usual screen, and records the student's work there on the worksheet.

import { must } from '../../../base/assert.ts';
import { equalPlain } from '../../../base/plain.ts';
import { startJudges } from '../../../browser/page/judge-pool.ts';
import { readRecording } from '../../../lab/recording/recording-format.ts';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { blocksOf } from '../../../grading/blocks.ts';
import { revisionOf } from '../../../grading/challenge-revision.ts';
import {
  answerKeysFor,
  isOnlyPlayed,
  keyOf,
  questionCount,
  type Assignment,
  type ChallengeTask,
  type LessonTask,
  type RuleTask,
  type Task,
} from '../../../grading/assignment.ts';
import { creditedAnswers, questionsSoFar } from '../../../grading/lesson-credit.ts';
import { earlierKeyOf, withAnswers } from '../../../grading/lesson-revision.ts';
import type { PlayedQuestion } from '../../../grading/work-grader.ts';
import { seededScene } from '../../../grading/names.ts';
import { ruleSubmission, taskTitle } from '../../../grading/custom-rule.ts';
import { isSolved, type ScoreSheet } from '../../../grading/score-sheet.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import type { RouteTo } from '../../navigation/route.ts';
import {
  isCurrent,
  navigate,
  openList,
  redirect,
  useNavigation,
} from '../../navigation/navigate.ts';
import { refuseAddress } from '../../actions/cluster-screen.ts';
import { hasThread } from '../../actions/lesson/scene-threads.ts';
import { registerExercise } from '../../state/library/custom-exercises.ts';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { useRuleWork, workOn } from '../../state/library/rule-work.ts';
import { resumeScene } from '../../actions/lesson/resume-lesson.ts';
import { isChallengeOpen, useScene } from '../../state/lesson/scene-store.ts';
import { useOpenTask, type OpenTask } from '../../state/lesson/task-store.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { hintsOf, useProgress } from '../../state/library/progress.ts';
import { ownedName } from '../../state/lesson/owners.ts';
import { saveWork, loadHomework, useHomework } from './homework-store.ts';
import { recheckPuzzle } from './puzzle-progress.ts';
import { bookmarkNameOf } from './task-drafts.ts';
import { freePredictions, isBlockDone, taskAfter } from './task-progress.ts';

/**
 * The student and scene of each browser history entry, so that Back cannot add one student's run to another's
 * worksheet.
 */
const opened = new Map<string, { assignment: Assignment; by: string; scene: Scene }>();

export const openTask = (task: Task): void =>
  navigate({ screen: 'task', body: useHomework.getState().body, task: keyOf(task) });

/** Loads the assignment that the route names, and starts its task. */
export async function followHomework(
  route: RouteTo<'assignment' | 'task'>,
  visit: string,
): Promise<void> {
  const loaded = loadHomework(route.body);
  if (!loaded.ok) return refuseAddress(t('this assignment'), loaded.reason);
  const { assignment, sheet, owner, platform } = useHomework.getState();
  const tasks = assignment?.tasks ?? [];
  if (route.screen === 'assignment') {
    // Grade any saved answers now, in case the page was closed before they were graded.
    for (const task of tasks) if (task.kind === 'lesson') gradeAnswers(task);
    for (const task of tasks) if (task.kind === 'puzzle') void recheckPuzzle(task);
    return;
  }
  const task = tasks.find((each) => keyOf(each) === route.task);
  if (assignment === null || sheet === null || task === undefined || platform === 'finished')
    return redirect({ screen: 'assignment', body: route.body });
  stopOnLeaving(visit, describeTask(assignment, task));
  // Experiment and puzzle screens report the student's work themselves.
  if (task.kind === 'experiment' || task.kind === 'puzzle') return;
  if (task.kind === 'rule')
    return stopOnLeaving(visit, watchRule(task, ownedName(owner, registerExercise(task))));
  const { by } = sheet.work;
  const before = opened.get(visit);
  const isResumed = before?.assignment === assignment && before.by === by && hasThread(visit);
  const fresh = task.kind === 'lesson' ? task.scene : seededScene(assignment, task, by);
  const scene = isResumed ? before.scene : fresh;
  opened.set(visit, { assignment, by, scene });
  stopOnLeaving(
    visit,
    task.kind === 'lesson' ? watchLesson(assignment, task) : watchRuns(task, scene, owner),
  );
  if (isResumed) return;
  const saved = sheet.work.tasks[keyOf(task)];
  await resumeScene(scene, {
    name: bookmarkNameOf(owner, task),
    // Restore only answers that the worksheet already has, so that resuming never adds one.
    counts: (step) => saved?.kind === 'lesson' && Object.hasOwn(saved.answers, step),
  });
}

/** Keeps `useOpenTask` up to date until the returned function is called. */
function describeTask(assignment: Assignment, task: Task): () => void {
  const stop = useHomework.subscribe(({ sheet, owner }) =>
    useOpenTask.setState(sheet && { owner, ...descriptionOf(assignment, task, sheet) }, true),
  );
  useHomework.setState({ lastOpened: task });
  return () => {
    stop();
    useOpenTask.setState(null, true);
  };
}

function descriptionOf(
  assignment: Assignment,
  task: Task,
  sheet: ScoreSheet,
): Omit<OpenTask, 'owner'> {
  const blocks = blocksOf(assignment);
  const places = blocks.flatMap((block) => block.tasks.map((each) => ({ ...each, block })));
  const { number, block } = must(
    places.find((each) => each.task === task),
    'the open task',
  );
  const next = taskAfter(block, number, sheet);
  const endsBlock = blocks.length > 1 && isBlockDone(block, sheet);
  const listWords = (): string =>
    endsBlock ? t('Finish block {number}', { number: block.number }) : t('All tasks');
  const onward: OpenTask['onward'] =
    next === undefined
      ? { words: listWords, nextTitle: null, go: openList }
      : { words: () => t('Next task'), nextTitle: () => taskTitle(next), go: () => openTask(next) };
  const work = sheet.work.tasks[keyOf(task)];
  const answers = work?.kind === 'lesson' ? work.answers : {};
  return { number, freePredictions: freePredictions(assignment, task), answers, onward };
}

/** Stops watching when the student navigates away, so that later work does not count toward this task. */
function stopOnLeaving(visit: string, stopWatching: () => void): void {
  const stop = useNavigation.subscribe(() => {
    if (isCurrent(visit)) return;
    stop();
    stopWatching();
  });
}

const questionCache = new WeakMap<Scene, Promise<readonly PlayedQuestion[]>>();

function questionsIn(scene: Scene): Promise<readonly PlayedQuestion[]> {
  const known = questionCache.get(scene);
  if (known !== undefined) return known;
  const { judges, end } = startJudges();
  const questions = judges.questions(scene).finally(end);
  questionCache.set(scene, questions);
  return questions;
}

/** The saved answers, if some have not earned credit yet. `standings` holds each task's `[reached, total]` progress. */
function uncreditedAnswers(task: LessonTask) {
  const { assignment, sheet } = useHomework.getState();
  const work = sheet?.work.tasks[keyOf(task)];
  const [reached = 0] = sheet?.standings[keyOf(task)] ?? [];
  const hasUncredited = work?.kind === 'lesson' && Object.keys(work.answers).length > reached;
  return hasUncredited && assignment?.tasks.includes(task) ? { assignment, work, reached } : null;
}

/**
 * Grades the answers by running the lesson in a worker, as the gradebook does, so that an answer counts even if the
 * student leaves before seeing the result.
 */
function gradeAnswers(task: LessonTask): void {
  if (task.answers === 'hidden' || uncreditedAnswers(task) === null) return;
  const grade = (questions: readonly PlayedQuestion[]): void => {
    const latest = uncreditedAnswers(task);
    if (latest === null) return;
    const answerKey =
      earlierKeyOf(latest.work, task.scene, answerKeysFor(task, LIBRARY)) ?? questions;
    const credited = creditedAnswers(latest.assignment, task, answerKey, latest.work.answers);
    if (credited > latest.reached) saveWork(task, latest.work, [credited, answerKey.length]);
  };
  // If the worker fails, clear the cache so that the next answer or visit retries. Answers already revealed on screen
  // still count.
  questionsIn(task.scene).then(grade, () => questionCache.delete(task.scene));
}

function saveRule(task: RuleTask, name: string): void {
  const { solved, tested, tries } = workOn(name);
  const text = solved ?? tested?.text;
  const { sheet } = useHomework.getState();
  const saved = sheet?.work.tasks[keyOf(task)];
  const isNewlySolved = solved !== null && !isSolved(sheet?.standings[keyOf(task)]);
  // This runs on every keystroke, so skip an unchanged rule. Once it is solved, further tests must not count as tries.
  const isUnchanged = saved?.kind === 'rule' && saved.text === text && !isNewlySolved;
  if (text !== undefined && !isUnchanged)
    saveWork(task, ruleSubmission(task, text, tries), [Number(solved !== null), 1]);
}

function watchRule(task: RuleTask, name: string): () => void {
  saveRule(task, name);
  return useRuleWork.subscribe((works, before) => {
    if (!equalPlain(works[name], before[name])) saveRule(task, name);
  });
}

/** Saves a lesson's answers as they are given. Only first answers count, because the lesson then reveals the right one. */
function watchLesson(assignment: Assignment, task: LessonTask): () => void {
  const answerKeys = answerKeysFor(task, LIBRARY);
  return useScene.subscribe(({ scene, steps, answers: given }, before) => {
    if (scene !== task.scene || (steps === before.steps && given === before.answers)) return;
    const { sheet } = useHomework.getState();
    const stored = sheet?.work.tasks[keyOf(task)];
    const saved = stored?.kind === 'lesson' ? stored : null;
    const work = withAnswers(saved, given, scene, answerKeys);
    const { answers } = work;
    const { length: answered } = Object.keys(answers);
    if (isOnlyPlayed(task) && steps.length === scene.script.length)
      return saveWork(task, work, [1, 1]);
    if (answered === 0) return;
    // Work that was begun on an older revision of the lesson is graded by that revision's answer key.
    const olderAnswerKey = earlierKeyOf(work, scene, answerKeys);
    if (olderAnswerKey !== null)
      return saveWork(task, work, [
        creditedAnswers(assignment, task, olderAnswerKey, answers),
        olderAnswerKey.length,
      ]);
    const credited = creditedAnswers(assignment, task, questionsSoFar(task, steps), answers);
    // Progress from an earlier revision may include questions that were removed, so `gradeAnswers` recounts it.
    const hasChangedRevision = saved !== null && earlierKeyOf(saved, scene, answerKeys) !== null;
    const [savedProgress = 0] = hasChangedRevision ? [] : (sheet?.standings[keyOf(task)] ?? []);
    const reached = Math.max(task.answers === 'hidden' ? answered : credited, savedProgress);
    saveWork(task, work, [reached, questionCount(scene)]);
    gradeAnswers(task);
  });
}

/** Saves every change to the attempt immediately, so that nothing is lost if the student leaves the page. */
function watchRuns(task: ChallengeTask, scene: Scene, owner: string): () => void {
  return useAttempt.subscribe(({ attempt }) => {
    const state = useScene.getState();
    if (state.scene !== scene || !isChallengeOpen(state) || attempt === null) return;
    const isWon = attempt.solvedAt !== null;
    if (attempt.actions === 0 && !isWon) return;
    const met = attempt.goals.filter((at) => at !== null).length;
    const save = (exported: string): void => {
      const read = readRecording(exported);
      if (!read.ok || useHomework.getState().owner !== owner) return;
      const moment = { recording: read.recording, hash: read.hash ?? '', build: __BUILD_ID__ };
      const hints = hintsOf(useProgress.getState(), ownedName(owner, task.id));
      const run = { kind: 'challenge', revision: revisionOf(task.scene), hints, moment } as const;
      // Solving counts as one more goal, because all goals can be met briefly without solving the challenge.
      saveWork(task, run, [met + Number(isWon), attempt.goals.length + 1]);
    };
    state.live?.session
      .exportRecording()
      .then(save, (error: unknown) => useScene.getState().scene === scene && reportFailure(error));
  });
}
