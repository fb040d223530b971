// Talks to the learning platform (LMS) that hosts a SCORM 1.2 package. The platform supplies the student's name, stores
// the worksheet, and receives the status and score.

import { keyOf, type Assignment } from '../../../grading/assignment.ts';
import {
  fittedSheet,
  isSolved,
  packSheet,
  scoreOf,
  unpackSheet,
  type ScoreSheet,
} from '../../../grading/score-sheet.ts';
import { wallClock } from '../../clock/wall-clock.ts';

/** Every argument and every result is a string. */
export interface ScormApi {
  LMSInitialize(empty: ''): string;
  LMSGetValue(name: string): string;
  LMSSetValue(name: string, value: string): string;
  LMSCommit(empty: ''): string;
  LMSFinish(empty: ''): string;
}

/** The number of characters that SCORM 1.2 guarantees to store in `cmi.suspend_data`. */
const SUSPEND_MAX = 4096;

/** Searches for the platform's API in the ancestors of this window and of its opener. */
export function findApi(): ScormApi | null {
  for (const start of [window, window.top?.opener as Window | null | undefined]) {
    for (let win = start ?? null; win !== null; win = win.parent === win ? null : win.parent) {
      try {
        const api = (win as { API?: ScormApi }).API;
        if (api) return api;
      } catch {
        // A cross-origin window cannot be read, but its parent may be same-origin.
      }
    }
  }
  return null;
}

/** Checks the result of an API call. Some platforms return a boolean instead of the string that SCORM specifies. */
const isTrue = (answer: unknown): boolean => String(answer) === 'true';

export class Lms {
  /** The student's name as the platform reports it, such as `Lee, Ann`. */
  readonly student: string;
  /** The platform's id for the student, which tells namesakes apart. It may be empty. */
  readonly studentId: string;
  /** The packed worksheet that the platform stored in an earlier session (`cmi.suspend_data`). */
  readonly suspended: string;
  readonly #api: ScormApi;
  readonly #beganMs = wallClock.now();
  /** Remembers that the assignment was finished, so that viewing it again does not reset its status to incomplete. */
  #wasFinished: boolean;
  #isOpen = true;

  /** Returns null if the platform refuses the connection. */
  static open(api: ScormApi | null): Lms | null {
    return api !== null && isTrue(api.LMSInitialize('')) ? new Lms(api) : null;
  }

  private constructor(api: ScormApi) {
    this.#api = api;
    this.studentId = api.LMSGetValue('cmi.core.student_id');
    this.student = api.LMSGetValue('cmi.core.student_name') || this.studentId;
    this.suspended = api.LMSGetValue('cmi.suspend_data');
    this.#wasFinished = /^(?:passed|failed|completed)$/.test(
      api.LMSGetValue('cmi.core.lesson_status'),
    );
  }

  /**
   * Returns the worksheet that the platform stored, or null if it has none. If the teacher has replaced the package with
   * another revision, the student keeps the work and the score. `local` is this browser's copy.
   */
  resume(assignment: Assignment, local: ScoreSheet | null): ScoreSheet | null {
    const stored = unpackSheet(this.suspended, local);
    if (stored === null) return null;
    const sheet = fittedSheet(assignment, stored);
    if (stored.work.revision === assignment.revision) return sheet;
    const earlierScore = Number(this.#api.LMSGetValue('cmi.core.score.raw'));
    return earlierScore > 0 ? { ...sheet, earlierScore } : sheet;
  }

  /** Reports the worksheet, status and score. Returns whether the platform accepted every value. */
  report(assignment: Assignment, sheet: ScoreSheet, finishes = false): boolean {
    if (!this.#isOpen) return false;
    const score = scoreOf(assignment, sheet);
    const { pass, tasks } = assignment;
    this.#wasFinished ||= finishes;
    const isDone =
      this.#wasFinished || tasks.every((task) => isSolved(sheet.standings[keyOf(task)]));
    const notPassed = isDone ? 'failed' : 'incomplete';
    const graded = pass !== null && score >= pass ? 'passed' : notPassed;
    const values = {
      'cmi.suspend_data': packSheet(sheet, SUSPEND_MAX),
      'cmi.core.score.min': '0',
      'cmi.core.score.max': '100',
      'cmi.core.score.raw': `${score}`,
      'cmi.core.lesson_status': pass === null && isDone ? 'completed' : graded,
      'cmi.core.session_time': timeSpan(wallClock.now() - this.#beganMs),
      // Report `suspend` until the student finishes, so that they can resume if the tab closes without warning.
      'cmi.core.exit': finishes ? '' : 'suspend',
    };
    const results = Object.entries(values).map(([name, value]) =>
      this.#api.LMSSetValue(name, value),
    );
    return [...results, this.#api.LMSCommit('')].every(isTrue);
  }

  close(): void {
    if (this.#isOpen) this.#api.LMSFinish('');
    this.#isOpen = false;
  }
}

/** Formats a duration like `0001:05:09`. */
function timeSpan(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60];
  return parts.map((part, i) => `${Math.floor(part)}`.padStart(i === 0 ? 4 : 2, '0')).join(':');
}
