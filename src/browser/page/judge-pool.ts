// A pool of threads that grade the tasks of an assignment. Threads start on demand, and one that crashes is replaced.

import { t } from '../../language/translate.ts';
import type { TaskJudges } from '../../grading/work-grader.ts';
import { startReplays } from './replays.ts';

type Thread = Awaited<ReturnType<typeof startReplays>>;

/** More workers would use more memory without being faster, because phones and laptops have only a few fast cores. */
const WORKERS_MAX = 4;

interface JudgePool {
  readonly judges: TaskJudges;
  /** The recommended number of concurrent calls. Each call gets its own thread. */
  readonly size: number;
  /** Ends the idle threads. New ones start when they are needed. */
  readonly endIdle: () => void;
  readonly end: () => void;
}

export function startJudges(): JudgePool {
  const all = new Set<Thread>();
  const idle: Thread[] = [];
  let isEnded = false;
  async function inThread<T>(work: (call: Thread['call']) => Promise<T>): Promise<T> {
    if (isEnded) throw new Error(t('Grading was stopped.'));
    const thread = idle.pop() ?? (await startReplays());
    all.add(thread);
    try {
      const result = await work(thread.call);
      if (isEnded) thread.end();
      idle.push(thread);
      return result;
    } catch (error) {
      thread.end();
      throw error;
    }
  }
  return {
    judges: {
      run: (scene, moment) => inThread((call) => call.gradeRun(scene, moment)),
      rule: (task, text) => inThread((call) => call.markRule(task, text)),
      puzzle: (puzzle, answer) => inThread((call) => call.markPuzzle(puzzle, answer)),
      questions: (scene) => inThread((call) => call.questionsOf(scene)),
      isSolvable: (scene) => inThread((call) => call.isSolvable(scene)),
    },
    size: Math.min(WORKERS_MAX, Math.max(1, navigator.hardwareConcurrency - 1)),
    endIdle() {
      for (const thread of idle.splice(0)) {
        all.delete(thread);
        thread.end();
      }
    },
    end() {
      isEnded = true;
      for (const thread of all) thread.end();
    },
  };
}
