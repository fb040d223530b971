// Records course progress from the open lesson, and keeps its bookmark. Each browser history entry has its own run in
// session storage, so a reload preserves both right and wrong answers. A resumed lesson continues its bookmark's run.

import { create } from 'zustand';
import { placeOf } from '../../../lessons/road.ts';
import { routeNow, useNavigation } from '../../navigation/navigate.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';
import { isAtStart, isIdList } from '../../state/lesson/bookmark.ts';
import {
  isQuestionOpen,
  NO_SCENE,
  setScene,
  useScene,
  type SceneState,
} from '../../state/lesson/scene-store.ts';
import { ownedNow } from '../../state/lesson/task-store.ts';
import { hasReachedEnd, missesOf, NEW_RUN, runAfter, type LessonRun } from './lesson-run.ts';
import { noteAnswer, noteBegun, noteDone, noteMissed } from '../../state/library/progress.ts';
import { removeBookmark, saveBookmark } from '../../state/library/bookmarks.ts';
import { isRecord } from '../../../base/plain.ts';

const KEY = 'runs';
/** Roughly the number of entries that a browser keeps in a tab's history. */
const RUNS_MAX = 50;

/** The open lesson's first answers. It is empty without a bookmark, as in the editor, which asks its questions repeatedly. */
export const useFirstAnswers = create<LessonRun['first']>()(() => NEW_RUN.first);

const isRun = (data: unknown): data is LessonRun =>
  isRecord(data) &&
  isRecord(data['first']) &&
  typeof data['hasWalked'] === 'boolean' &&
  isIdList(data['acted'] ?? []);

function keepBookmark(
  state: SceneState,
  { first, acted, hasWalked, isFinished }: LessonRun,
  hasGoneBack: boolean,
): void {
  const { bookmark: name, steps, answers, phase, predicted } = state;
  if (name === null || !hasWalked || phase === 'coming' || routeNow().present === true) return;
  if (isFinished) return removeBookmark(name);
  const bookmark = {
    steps: steps.map(({ id }) => id),
    asking: isQuestionOpen(state),
    predicted: predicted || phase === 'running',
    acted,
    answers,
    first,
  };
  if (!isAtStart(bookmark)) saveBookmark(name, bookmark);
  // A link to the first step leaves the bookmark alone, unless the reader has gone back there from a later step.
  else if (hasGoneBack) removeBookmark(name);
}

export function followRuns(): void {
  const stored = Object.entries(readLocal('sessionStorage', KEY) ?? {});
  const runs = new Map(stored.map(([key, data]) => [key, isRun(data) ? data : NEW_RUN]));

  function update(now: SceneState, previous: SceneState): void {
    const { scene, handIn, steps, answers, phase, resumed, acted } = now;
    if (scene === null || handIn !== null) return;
    const state = { scene, steps, answers, phase };
    const key = ownedNow(`${useNavigation.getState().visit} ${scene.id}`);
    const before =
      runs.get(key) ??
      (resumed ? { ...NEW_RUN, first: resumed.first, acted: resumed.acted } : NEW_RUN);
    // A lesson that has just opened does not know yet who performed the steps that it replays.
    if (acted === NO_SCENE.acted && before.acted?.length) return setScene({ acted: before.acted });
    const after = runAfter(acted === before.acted ? before : { ...before, acted }, state);
    const isAtEnd = hasReachedEnd(after, state);
    const run: LessonRun = isAtEnd && !after.isFinished ? { ...after, isFinished: true } : after;
    if (run !== before) {
      runs.set(key, run);
      writeLocal('sessionStorage', KEY, Object.fromEntries([...runs].slice(-RUNS_MAX)));
    }
    useFirstAnswers.setState((now.bookmark === null ? NEW_RUN : run).first, true);
    keepBookmark(now, run, steps.length < previous.steps.length);
    if (run.hasWalked && steps.length > 1 && placeOf(scene.id)?.stop) noteBegun(scene.id);
    const misses = missesOf(run, state);
    if (misses !== null) noteMissed(scene.id, misses);
    if (!isAtEnd) return;
    // Record answers only at the end, or the lesson would count as seen as soon as its last question was answered.
    for (const [step, answer] of Object.entries(run.first))
      if (answer !== false) noteAnswer(scene.id, step);
    noteDone(scene.id);
  }

  useScene.subscribe((now, before) => {
    const fields = ['steps', 'answers', 'phase', 'asking', 'predicted', 'acted'] as const;
    if (fields.some((field) => now[field] !== before[field])) update(now, before);
  });
  update(useScene.getState(), useScene.getState());
}
