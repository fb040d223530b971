// Runs `--script` alongside a playground's client programs. A playground can end at any time, so this reports how far the
// script got.

import type { Script, ScriptLine } from '../lab/script-runs/script.ts';
import type { PlaygroundConsole } from './playground-console.ts';

export class PlaygroundScript {
  readonly #script: Script;
  readonly #say: (text: string) => void;
  /** The line that is currently running. */
  #line: ScriptLine | null = null;
  #hasFailed = false;

  constructor(script: Script, say: (text: string) => void) {
    this.#script = script;
    this.#say = say;
  }

  async run(console: Pick<PlaygroundConsole, 'run'>): Promise<void> {
    for (const line of this.#script.lines) {
      this.#line = line;
      const refusal = await console.run(line.text, this.#script.waits);
      this.#line = null;
      if (refusal === null) continue;
      this.#hasFailed = true;
      this.#say(`The script stopped at line ${line.number}: ${refusal}`);
      return;
    }
    if (this.#script.lines.length > 0) this.#say('The script has ended.');
  }

  /** Returns the exit code. A script may be meant to outlast the programs, so an unfinished one is not a failure. */
  finish(): number {
    if (this.#line !== null)
      this.#say(`The script did not finish. It was at line ${this.#line.number}.`);
    return Number(this.#hasFailed);
  }
}
