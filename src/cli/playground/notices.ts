// Prints each notice once, however long a client retries, so that a program cannot flood the terminal.

import { escapeControls } from '../../base/printable.ts';

/** A notice is printed again only if it has not come up for this long. No client waits as long between two attempts. */
const QUIET_MS = 30_000;
/** The maximum number of distinct notices in that time, which exceeds the number of TiKV and PD methods. */
export const NOTICES_MAX = 500;
const TOO_MANY = `There are over ${NOTICES_MAX} different refusals, so the playground prints no more for now.`;

export class Notices {
  readonly #say: (text: string) => void;
  readonly #recent = new Map<string, NodeJS.Timeout>();

  constructor(say: (text: string) => void) {
    this.#say = say;
  }

  add(notice: string): void {
    const text = this.#recent.size < NOTICES_MAX || this.#recent.has(notice) ? notice : TOO_MANY;
    const timer = this.#recent.get(text);
    if (timer !== undefined) return void timer.refresh();
    this.#recent.set(text, setTimeout(() => this.#recent.delete(text), QUIET_MS).unref());
    // The text can quote what a program sent, which must not be able to control the terminal.
    this.#say(escapeControls(text));
  }
}
