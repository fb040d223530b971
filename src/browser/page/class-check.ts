// Grades a class's submissions for one assignment, several at a time, and reports the results in submission order.

import type { Assignment, Library } from '../../grading/assignment.ts';
import type { GradeEntry } from '../../grading/entry.ts';
import type { Submission } from '../../grading/files/collect.ts';
import { WorkGrader, type PlayedQuestion } from '../../grading/work-grader.ts';
import { startJudges } from './judge-pool.ts';

export interface ClassCheckState {
  /** The results so far, in submission order and without gaps. */
  readonly entries: readonly GradeEntry[];
  /** The grading progress, or null if nothing is being graded. */
  readonly progress: { readonly done: number; readonly of: number } | null;
  /** The questions, by lesson id. */
  readonly questions: ReadonlyMap<string, readonly PlayedQuestion[]>;
}

/** The interval between result updates. It is long because each update rebuilds the gradebook. */
const BATCH_MS = 1500;

export class ClassCheck {
  readonly assignment: Assignment;
  readonly #report: (change: Partial<ClassCheckState>) => void;
  readonly #pool = startJudges();
  readonly #grader: WorkGrader;
  readonly #submissions: Submission[] = [];
  /** This list has gaps when a later submission finishes before an earlier one. */
  readonly #entries: (GradeEntry | undefined)[] = [];
  #started = 0;
  #done = 0;
  /** The number of `#work` loops that are running. */
  #loops = 0;
  #reportedMs = performance.now();
  #isStopped = false;

  constructor(
    assignment: Assignment,
    library: Library,
    report: (change: Partial<ClassCheckState>) => void,
    otherRevisions: readonly Assignment[] = [],
  ) {
    this.assignment = assignment;
    this.#grader = new WorkGrader(assignment, library, this.#pool.judges, otherRevisions);
    this.#report = (change) => {
      if (!this.#isStopped) report(change);
    };
  }

  async add(submissions: readonly Submission[]): Promise<void> {
    if (submissions.length === 0) return;
    for (const submission of submissions) this.#submissions.push(submission);
    this.#reportProgress();
    await Promise.all(Array.from({ length: this.#pool.size - this.#loops }, () => this.#work()));
  }

  /** Stops grading. Nothing is reported afterward. */
  stop(): void {
    this.#isStopped = true;
    this.#pool.end();
  }

  /** Grades queued submissions until none are left. Several of these loops run at once, and the last one wraps up. */
  async #work(): Promise<void> {
    this.#loops++;
    try {
      while (!this.#isStopped) {
        const index = this.#started;
        const submission = this.#submissions[index];
        if (submission === undefined) break;
        this.#started++;
        this.#entries[index] = await this.#grader.check(submission);
        this.#done++;
        this.#reportProgress();
        if (performance.now() - this.#reportedMs > BATCH_MS) this.#reportEntries();
      }
    } finally {
      this.#loops--;
    }
    if (this.#loops === 0) await this.#finish();
  }

  async #finish(): Promise<void> {
    const questions = new Map<string, readonly PlayedQuestion[]>();
    const used = new Set([
      this.assignment,
      ...this.#entries.flatMap((entry) => entry?.gradedBy ?? []),
    ]);
    for (const task of [...used].flatMap(({ tasks }) => tasks))
      if (task.kind === 'lesson' && !questions.has(task.id))
        questions.set(task.id, await this.#grader.questions(task.scene).catch(() => []));
    // Grading may have restarted for new submissions while the questions were loading.
    if (this.#loops > 0) return;
    this.#pool.endIdle();
    this.#reportEntries();
    this.#report({ progress: null, questions });
  }

  #reportProgress(): void {
    this.#report({ progress: { done: this.#done, of: this.#submissions.length } });
  }

  #reportEntries(): void {
    const gap = this.#entries.findIndex((entry) => entry === undefined);
    this.#report({ entries: this.#entries.slice(0, gap < 0 ? undefined : gap) as GradeEntry[] });
    this.#reportedMs = performance.now();
  }
}
