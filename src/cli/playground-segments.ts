// Checks invariants for each segment of a playground's run, and saves finished segments or keeps them in memory. A long
// run is recorded as a series of segments to limit its size.

import { format, parse } from 'node:path';
import type { ClusterLab } from '../lab/lab.ts';
import { canonicalPieces } from '../lab/recording/recording-format.ts';
import { clock } from '../projections/state/format.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { Recording } from '../sim/recording.ts';
import { RunChecker } from './run-checker.ts';
import { SEGMENTS_KEPT } from './playground/limits.ts';
import { finishInTurns } from './playground/turns.ts';
import { say } from './program.ts';
import { summaryInSteps, runSummaryOf } from './run-summary.ts';
import { cannotWrite, writeChunks } from './write-file.ts';

interface EndedSegment {
  readonly number: number;
  readonly recording: Recording;
  readonly hash: string;
}

/** Adds a segment number to a file name, so that `run.json` becomes `run.3.json`. */
function numbered(file: string, number: number): string {
  const { dir, name, ext } = parse(file);
  return format({ dir, name: `${name}.${number}`, ext });
}

type Saved = Omit<EndedSegment, 'number'>;

/** Files are written in chunks of this size, so that sockets can be serviced between chunks. */
const CHUNK_CHARACTERS = 128 * 1024;

function* chunksOf({ recording, hash }: Saved): Generator<string> {
  let chunk = '';
  for (const piece of canonicalPieces({ ...recording, hash })) {
    chunk += piece;
    if (chunk.length < CHUNK_CHARACTERS) continue;
    yield chunk;
    chunk = '';
  }
  yield `${chunk}\n`;
}

/** Saves a segment. A failure is only reported, because a full disk must not stop the playground. */
async function write(file: string, saved: Saved): Promise<boolean> {
  try {
    await writeChunks(file, chunksOf(saved));
    say(`Saved ${file}.`);
    return true;
  } catch (error) {
    say(cannotWrite(file, error));
    return false;
  }
}

const snapshotOf = (lab: ClusterLab): Saved => ({
  recording: lab.conductor.recording(),
  hash: lab.hash(),
});

export class PlaygroundSegments {
  /** The file that `--save` writes. */
  readonly #file: string | undefined;
  readonly #kept: EndedSegment[] = [];
  readonly #failed: number[] = [];
  #checker = new RunChecker();
  #number = 1;
  /** A background queue that runs invariant checks and saves one at a time. */
  #background: Promise<unknown> = Promise.resolve();

  constructor(file: string | undefined) {
    this.#file = file;
  }

  take(records: readonly JournalRecord[]): void {
    this.#checker.take(records);
  }

  #inBackground<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#background.then(work);
    this.#background = done;
    return done;
  }

  /** Ends a segment and checks it in the background. Waits for earlier checks first, so that they cannot pile up. */
  async end(lab: ClusterLab): Promise<void> {
    const checker = this.#checker;
    this.#checker = new RunChecker();
    await this.#background;
    void this.#inBackground(() => this.#checkAndKeep(lab, checker));
  }

  async #checkAndKeep(lab: ClusterLab, checker: RunChecker): Promise<void> {
    const ended = { number: this.#number++, ...snapshotOf(lab) };
    const { verdict, isFine } = await finishInTurns(summaryInSteps(lab, checker));
    const at = `Segment ${ended.number} ended at ${clock(lab.conductor.now)} s`;
    say(
      `${at}, and the cluster goes on from its disks.${isFine ? ' Every safety check passed.' : ''}`,
    );
    if (!isFine) {
      this.#failed.push(ended.number);
      say(verdict.join('\n'));
    }
    if (this.#file !== undefined && (await write(numbered(this.#file, ended.number), ended)))
      return;
    this.#kept.push(ended);
    if (this.#kept.length > SEGMENTS_KEPT)
      say(
        `Segment ${this.#kept.shift()?.number} was dropped. Only ${SEGMENTS_KEPT} earlier ones stay in memory. To keep them all, use --save.`,
      );
  }

  /** Writes the live segment to the file, and the earlier segments that are still in memory to numbered files next to it. */
  save(lab: ClusterLab, file: string): Promise<boolean> {
    const live = snapshotOf(lab);
    return this.#inBackground(async () => {
      const earlier: boolean[] = [];
      for (const each of this.#kept) earlier.push(await write(numbered(file, each.number), each));
      return (await write(file, live)) && !earlier.includes(false);
    });
  }

  /** Saves and prints the summary. Returns the exit code. */
  async finish(lab: ClusterLab): Promise<number> {
    await this.#background;
    const isSaved = this.#file === undefined || (await this.save(lab, this.#file));
    const { regions, verdict, isFine } = runSummaryOf(lab, this.#checker);
    const earlier = this.#failed.map((number) => `A safety check failed in segment ${number}.`);
    const scope = this.#number === 1 ? [] : [`In segment ${this.#number}, the last one:`];
    say(['', ...regions, ...earlier, ...scope, ...verdict].join('\n'));
    return isSaved && isFine && earlier.length === 0 ? 0 : 1;
  }
}
