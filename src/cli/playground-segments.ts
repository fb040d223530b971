// Judges each segment of a playground, and saves or keeps those that have ended.

import { writeFileSync } from 'node:fs';
import { format, parse } from 'node:path';
import type { Lab } from '../lab/lab.ts';
import { writeRecording } from '../lab/recording/recording-format.ts';
import { clock } from '../projections/state/format.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { Recording } from '../sim/recording.ts';
import { Judged } from './judged.ts';
import { SEGMENTS_KEPT } from './playground/limits.ts';
import { say } from './program.ts';
import { summaryOf } from './summary.ts';

interface Ended {
  readonly number: number;
  readonly recording: Recording;
  readonly hash: string;
}

/** `run.json` becomes `run.3.json`. */
function numbered(file: string, number: number): string {
  const { dir, name, ext } = parse(file);
  return format({ dir, name: `${name}.${number}`, ext });
}

/** A full disk must not end the playground, so a failure is only reported. */
function write(file: string, { recording, hash }: Omit<Ended, 'number'>): boolean {
  try {
    writeFileSync(file, `${writeRecording(recording, hash)}\n`);
    say(`Saved ${file}.`);
    return true;
  } catch (error) {
    say(`Cannot write ${file}: ${(error as Error).message}`);
    return false;
  }
}

const stateOf = (lab: Lab) => ({ recording: lab.conductor.recording(), hash: lab.hash() });

export class PlaygroundSegments {
  /** Where `--save` writes. */
  readonly #file: string | undefined;
  readonly #kept: Ended[] = [];
  readonly #brokenIn: number[] = [];
  #judged = new Judged();
  #number = 1;

  constructor(file: string | undefined) {
    this.#file = file;
  }

  take(records: readonly JournalRecord[]): void {
    this.#judged.take(records);
  }

  end(lab: Lab): void {
    const ended = { number: this.#number++, ...stateOf(lab) };
    const { verdict, isFine } = summaryOf(lab, this.#judged);
    this.#judged = new Judged();
    const at = `Segment ${ended.number} ended at ${clock(lab.conductor.now)} s`;
    say(`${at}, and the cluster goes on from its disks.${isFine ? ' Every rule held.' : ''}`);
    if (!isFine) {
      this.#brokenIn.push(ended.number);
      say(verdict.join('\n'));
    }
    if (this.#file !== undefined && write(numbered(this.#file, ended.number), ended)) return;
    this.#kept.push(ended);
    if (this.#kept.length > SEGMENTS_KEPT)
      say(`Segment ${this.#kept.shift()?.number} was dropped. To keep them all, use --save.`);
  }

  /** Writes the live segment to the file, and those that are still in memory beside it. */
  save(lab: Lab, file: string): boolean {
    const earlier = this.#kept.map((each) => write(numbered(file, each.number), each));
    return write(file, stateOf(lab)) && !earlier.includes(false);
  }

  /** Saves and prints the summary. Returns the exit code. */
  finish(lab: Lab): number {
    const isSaved = this.#file === undefined || this.save(lab, this.#file);
    const { regions, verdict, isFine } = summaryOf(lab, this.#judged);
    const earlier = this.#brokenIn.map((number) => `A rule was broken in segment ${number}.`);
    say(['', ...regions, ...earlier, ...verdict].join('\n'));
    return isSaved && isFine && earlier.length === 0 ? 0 : 1;
  }
}
