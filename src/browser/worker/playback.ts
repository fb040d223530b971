// Plays a recording back for the user to watch. Each command is issued when time reaches it, at the same position as in a
// full replay, and time stops at the recording's end.

import type { Conductor } from '../../sim/conductor.ts';
import { isBefore } from '../../sim/input-key.ts';
import {
  arriveAt,
  keyAt,
  type DroppedCommand,
  type HistoryPosition,
  type RebaseCheck,
} from '../../sim/rebase.ts';
import type { Recording } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';

/** Called at the end of the recording, with the data needed to check that the replay matched. */
type OnEnd = (result: RebaseCheck) => Promise<void>;

type Played = Pick<Recording, 'commands' | 'end'>;

export class Playback {
  #conductor: Conductor;
  readonly #recording: Played;
  readonly #onEnd: OnEnd | undefined;
  readonly #dropped: DroppedCommand[] = [];
  /** False once the replay has failed to arrive at a recorded position exactly. */
  #fits = true;
  #nextIndex = 0;

  constructor(conductor: Conductor, recording: Played, onEnd?: OnEnd) {
    this.#conductor = conductor;
    this.#recording = recording;
    this.#onEnd = onEnd;
  }

  /** Continues the playback on another copy of the simulation that has reached the same point. */
  attach(conductor: Conductor): void {
    this.#conductor = conductor;
  }

  /** Runs everything up to time `to`, including the recorded commands. Returns true if the recording has ended. */
  async advance(to: Micros): Promise<boolean> {
    for (;;) {
      const next = this.#next();
      if (next === null) return true;
      if (next.at > to) break;
      await this.#conductor.advanceBefore(keyAt(next));
      await this.#issue(next);
    }
    await this.#conductor.advance(to);
    return false;
  }

  /** The time of the next command, or else of the recording's end. Null once the recording has ended. */
  nextAt(): Micros | null {
    return this.#next()?.at ?? null;
  }

  /** Runs one input, or issues one command if that is next. Returns true if the end is reached. */
  async step(): Promise<boolean> {
    const next = this.#next();
    if (next === null) return true;
    const input = this.#conductor.nextKey();
    if (input !== null && isBefore(input, keyAt(next))) await this.#conductor.step();
    else await this.#issue(next);
    return this.#next() === null;
  }

  #next(): HistoryPosition | null {
    const { commands, end } = this.#recording;
    return this.#nextIndex > commands.length ? null : (commands[this.#nextIndex] ?? end);
  }

  /** Issues the next command, or ends the playback. Every input before it has already run. */
  async #issue(position: HistoryPosition): Promise<void> {
    const conductor = this.#conductor;
    if (!arriveAt(conductor, position)) this.#fits = false;
    const index = this.#nextIndex++;
    const { command, mark } = this.#recording.commands[index] ?? {};
    if (command === undefined)
      return this.#onEnd?.({ hash: conductor.hash(), dropped: this.#dropped, fits: this.#fits });
    const result = await conductor.give(command, { mark });
    if (!result.ok)
      this.#dropped.push({ index, at: position.at, command, refusal: result.refusal });
  }
}
