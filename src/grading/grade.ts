// Grades a challenge run by replaying it from the start, so that the goal checker reaches the same verdict as on the
// student's page. A student can change the name on a submission, but not its result.

import { must } from '../base/assert.ts';
import { digestOf } from '../base/hash.ts';
import { ClusterLab } from '../lab/lab.ts';
import { divergenceOf } from '../lab/recording/divergence.ts';
import type { LinkedMoment } from '../lab/recording/moment-link.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import type { ChallengeAttempt } from '../scenes/attempt.ts';
import { playScene } from '../scenes/play-scene.ts';
import { refereeIn } from '../scenes/referee.ts';
import { dialectOfScene } from '../scenes/scene-dialect.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { actingLinesOf } from '../scenes/step-lines.ts';
import { rebase, type RebaseCheck } from '../sim/rebase.ts';
import type { Recording } from '../sim/recording.ts';
import { FIRST_EDITION } from '../tikv/editions.ts';

export type GradeResult =
  | 'solved'
  | 'not-solved'
  /** The run was recorded before the engine was versioned, and replays differently now. The student is not at fault. */
  | 'other-version'
  /** The replay does not produce the claimed result. Every release replays this run the same way, so it was probably edited. */
  | 'edited'
  /** The run does not start from the challenge's initial state. */
  | 'other-start'
  | 'too-long';

export interface Grade {
  readonly result: GradeResult;
  /** The goal checker's record of the attempt, or null if the replay did not finish. */
  readonly attempt: ChallengeAttempt | null;
  /** A digest of the seed, actions and their times, for finding identical runs. Null if the student did nothing. */
  readonly run: string | null;
}

/** The maximum virtual time that a run may last after the challenge begins: 30 minutes, in microseconds. */
export const RUN_DURATION_MAX = 1_800_000_000;

/** How long a continued run goes on after its recorded end: 30 seconds, in microseconds. */
const CONTINUATION = 30_000_000;

/** Lets time run on after the end of a run, without any further command. The recorded hash then no longer applies. */
export const continued = ({ recording, build }: LinkedMoment): LinkedMoment => ({
  recording: { ...recording, end: { at: (recording.end?.at ?? 0) + CONTINUATION, after: null } },
  hash: '',
  build,
});

interface Replayed extends RebaseCheck {
  readonly attempt: ChallengeAttempt;
}

/** Called between steps of a replay, so that the caller can yield the thread. */
export type YieldHook = () => void | Promise<void>;

/** The build ID of the first release that supported submissions. Its files omit the engine version, which was 1. */
const FIRST_RELEASE = '7ea694736c38cae6';

const unjudged = (result: GradeResult): Grade => ({ result, attempt: null, run: null });

/** Grades the submitted runs of a single challenge, one at a time. */
export class Grader {
  readonly #scene: Scene;
  readonly #build: string;
  /** The recording of the challenge's setup, by edition. Null if the script fails in that edition. */
  readonly #starts = new Map<number, Recording | null>();
  /** Caches replay results, so that an identical run is replayed only once. */
  readonly #replays = new Map<string, Replayed>();

  constructor(scene: Scene, build: string) {
    this.#scene = scene;
    this.#build = build;
  }

  async grade(moment: LinkedMoment, onYield: YieldHook): Promise<Grade> {
    const { recording, hash } = moment;
    const start = await this.#setupRecording(recording.edition);
    const isEarly = this.#mayPredateEditions(moment);
    if (start === null || !beginsWith(recording, start))
      return unjudged(isEarly ? 'other-version' : 'other-start');
    if ((recording.end?.at ?? 0) > (start.end?.at ?? 0) + RUN_DURATION_MAX)
      return unjudged('too-long');
    const diverged = isEarly ? 'other-version' : 'edited';
    const replayed = await this.#replayed(recording, start, onYield).catch(() => null);
    if (replayed === null) return unjudged(diverged);
    const { attempt } = replayed;
    const added = recording.commands.slice(start.commands.length);
    const run = added.length === 0 ? null : digestOf([recording.seed, canonicalJson(added)]);
    if (divergenceOf(replayed, hash === '' ? null : hash) !== null)
      return { result: diverged, attempt, run };
    return { result: attempt.solvedAt === null ? 'not-solved' : 'solved', attempt, run };
  }

  /** Checks whether the run may predate engine versioning, in which case it is not guaranteed to replay identically. */
  #mayPredateEditions({ recording, build }: LinkedMoment): boolean {
    return recording.edition === FIRST_EDITION && build !== FIRST_RELEASE && build !== this.#build;
  }

  /**
   * Returns a cached recording of the challenge's opening script, played with the given engine version. Returns null if
   * the script stops early, because a hand-in could otherwise name that version to begin in the middle of the script.
   */
  async #setupRecording(edition: number): Promise<Recording | null> {
    const cached = this.#starts.get(edition);
    if (cached !== undefined) return cached;
    // Expectations and questions are not part of the revision, so one that was added later must not affect a grade.
    const script = this.#scene.script.map((step) => ({
      ...step,
      do: actingLinesOf(step),
      expect: [],
      ask: null,
    }));
    const { lab, referee } = await playScene({ ...this.#scene, script }, { edition });
    const start = referee?.hasBegun === true ? lab.conductor.recording() : null;
    this.#starts.set(edition, start);
    return start;
  }

  async #replayed(recording: Recording, start: Recording, onYield: YieldHook): Promise<Replayed> {
    const key = canonicalJson(recording);
    const cached = this.#replays.get(key);
    if (cached !== undefined) return cached;
    const lab = new ClusterLab({
      loom: 'grade',
      build: this.#build,
      dialect: dialectOfScene(this.#scene),
    });
    const referee = must(refereeIn(lab, this.#scene, start.commands.length), 'a referee');
    const { hash, dropped, fits } = await rebase(recording, null, {
      onRecords: (records) => lab.take(records),
      onProgress: onYield,
    });
    const replayed = { attempt: referee.attempt, hash, dropped, fits };
    this.#replays.set(key, replayed);
    return replayed;
  }
}

/** Whether the run has the challenge's seed, cluster and scripted commands, and no other command until the script ends. */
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
