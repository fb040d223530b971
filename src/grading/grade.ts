// Grades a challenge run by replaying it from the start, so that the referee (goal checker) judges it as it did on the
// student's page. A student can change the name on a hand-in, but not its result.

import { must } from '../base/assert.ts';
import { digestOf } from '../base/hash.ts';
import { ClusterLab } from '../lab/lab.ts';
import { divergenceOf } from '../lab/recording/divergence.ts';
import type { LinkedMoment } from '../lab/recording/moment-link.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import type { ChallengeAttempt } from '../scenes/attempt.ts';
import { playScene } from '../scenes/play-scene.ts';
import { refereeIn } from '../scenes/referee.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { rebase, type RebaseCheck } from '../sim/rebase.ts';
import type { Recording } from '../sim/recording.ts';
import { FIRST_EDITION } from '../tikv/editions.ts';

export type GradeResult =
  | 'solved'
  | 'not-solved'
  /** A build from before editions made it, and this one replays it differently. That is nobody's failure. */
  | 'other-version'
  /** The run does not lead to the result that it claims, although every release replays it the same way. */
  | 'edited'
  /** The run does not begin as the challenge does. */
  | 'other-start'
  | 'too-long';

export interface Grade {
  readonly result: GradeResult;
  /** The referee's record of the attempt, or null if the run was not replayed to its end. */
  readonly attempt: ChallengeAttempt | null;
  /** A digest of the seed, actions and their times, for finding identical runs. Null if the student did nothing. */
  readonly run: string | null;
}

/** The maximum virtual time that a run may last after the challenge begins. */
export const RUN_DURATION_MAX = 1_800_000_000;

interface Replayed extends RebaseCheck {
  readonly attempt: ChallengeAttempt;
}

/** Called between steps of a replay, so that the caller can yield the thread. */
export type YieldHook = () => void | Promise<void>;

/** The build of the first release with hand-ins. It is edition 1, although its files do not say so. */
const FIRST_RELEASE = '7ea694736c38cae6';

const unjudged = (result: GradeResult): Grade => ({ result, attempt: null, run: null });

/** Grades runs of one challenge, one after the other. */
export class Grader {
  readonly #scene: Scene;
  readonly #build: string;
  readonly #starts = new Map<number, Recording>();
  readonly #known = new Map<string, Replayed>();

  constructor(scene: Scene, build: string) {
    this.#scene = scene;
    this.#build = build;
  }

  async grade(moment: LinkedMoment, onYield: YieldHook): Promise<Grade> {
    const { recording, hash } = moment;
    const start = await this.#begin(recording.edition);
    const isEarly = this.#isEarly(moment);
    if (!beginsWith(recording, start)) return unjudged(isEarly ? 'other-version' : 'other-start');
    if ((recording.end?.at ?? 0) > (start.end?.at ?? 0) + RUN_DURATION_MAX)
      return unjudged('too-long');
    const diverged = isEarly ? 'other-version' : 'edited';
    const replayed = await this.#replayed(recording, onYield).catch(() => null);
    if (replayed === null) return unjudged(diverged);
    const { attempt } = replayed;
    const own = recording.commands.slice(start.commands.length);
    const run = own.length === 0 ? null : digestOf([recording.seed, canonicalJson(own)]);
    if (divergenceOf(replayed, hash === '' ? null : hash) !== null)
      return { result: diverged, attempt, run };
    return { result: attempt.solvedAt === null ? 'not-solved' : 'solved', attempt, run };
  }

  /** Whether the run may come from a build that predates editions, whose journals are not guaranteed to replay. */
  #isEarly({ recording, build }: LinkedMoment): boolean {
    return recording.edition === FIRST_EDITION && build !== FIRST_RELEASE && build !== this.#build;
  }

  /** Records the challenge's script as played by this edition of the engine. */
  async #begin(edition: number): Promise<Recording> {
    const start =
      this.#starts.get(edition) ??
      (await playScene(this.#scene, { edition })).lab.conductor.recording();
    this.#starts.set(edition, start);
    return start;
  }

  /** Caches replays, so that identical runs are replayed only once. */
  async #replayed(recording: Recording, onYield: YieldHook): Promise<Replayed> {
    const key = canonicalJson(recording);
    const known = this.#known.get(key) ?? (await this.#replay(recording, onYield));
    this.#known.set(key, known);
    return known;
  }

  async #replay(recording: Recording, onYield: YieldHook): Promise<Replayed> {
    const lab = new ClusterLab({ loom: 'grade', build: this.#build });
    const referee = must(refereeIn(lab, this.#scene), 'a referee');
    const { hash, dropped, fits } = await rebase(recording, null, {
      onRecords: (records) => lab.take(records),
      onProgress: onYield,
    });
    return { attempt: referee.attempt, hash, dropped, fits };
  }
}

/** Whether the run has the same seed, cluster and script commands, and no other command before the script ends. */
function beginsWith(run: Recording, start: Recording): boolean {
  const { length } = start.commands;
  const next = run.commands[length];
  return (
    run.seed === start.seed &&
    run.base === undefined &&
    canonicalJson(run.cluster) === canonicalJson(start.cluster) &&
    canonicalJson(run.commands.slice(0, length)) === canonicalJson(start.commands) &&
    (next === undefined || next.at >= (start.end?.at ?? 0))
  );
}
