// Records course progress from the open lesson. Each browser history entry has its own run in session storage, so a
// reload preserves both right and wrong answers. Reopening the lesson starts a new run.

import { placeOf } from '../../../lessons/road.ts';
import { useNavigation } from '../../navigation/navigate.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';
import { useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { hasReachedEnd, missesOf, NEW_RUN, runAfter, type LessonRun } from './lesson-run.ts';
import { noteAnswer, noteBegun, noteDone, noteMissed } from '../../state/library/progress.ts';
import { isRecord } from '../../../base/plain.ts';

const KEY = 'runs';
/** Roughly the number of entries that a browser keeps in a tab's history. */
const RUNS_MAX = 50;

const isRun = (data: unknown): data is LessonRun =>
  isRecord(data) && isRecord(data['first']) && typeof data['hasWalked'] === 'boolean';

export function followRuns(): void {
  const stored = Object.entries(readLocal('sessionStorage', KEY) ?? {});
  const runs = new Map(stored.map(([key, data]) => [key, isRun(data) ? data : NEW_RUN]));

  function update({ scene, handIn, steps, answers, phase }: SceneState): void {
    if (scene === null || handIn !== null) return;
    const state = { scene, steps, answers, phase };
    const key = `${useNavigation.getState().visit} ${scene.id}`;
    const before = runs.get(key) ?? NEW_RUN;
    const run = runAfter(before, state);
    if (run !== before) {
      runs.set(key, run);
      writeLocal('sessionStorage', KEY, Object.fromEntries([...runs].slice(-RUNS_MAX)));
    }
    if (run.hasWalked && steps.length > 1 && placeOf(scene.id)?.stop) noteBegun(scene.id);
    const misses = missesOf(run, state);
    if (misses !== null) noteMissed(scene.id, misses);
    if (!hasReachedEnd(run, state)) return;
    // Record answers only at the end, or the lesson would count as seen as soon as its last question was answered.
    for (const [step, answer] of Object.entries(run.first))
      if (answer !== false) noteAnswer(scene.id, step);
    noteDone(scene.id);
  }

  useScene.subscribe((now, before) => {
    const fields = ['steps', 'answers', 'phase'] as const;
    if (fields.some((field) => now[field] !== before[field])) update(now);
  });
  update(useScene.getState());
}
