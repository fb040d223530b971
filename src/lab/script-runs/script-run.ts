// Runs a script's console lines on a simulated cluster, in virtual time.

import type { Micros } from '../../tikv/ids.ts';
import { readLine } from '../console/console.ts';
import type { LabCore } from '../core/lab-core.ts';
import { beginSettle } from '../core/settle.ts';
import { quotesNote } from '../syntax/curly-quotes.ts';
import type { RunAnswer } from '../verbs/answers.ts';
import { lineRefused } from '../verbs/refusals.ts';
import { clientWait, InOrder } from './in-order.ts';
import { inLine } from './in-line.ts';
import type { Script, ScriptLine } from './script.ts';
import type { StoryLine } from '../syntax/story-line.ts';
import { storyLineFailure } from './story-rules.ts';
import { AwaitedRequests } from './unanswered.ts';

type ScriptLab = LabCore & { run(line: string): Promise<RunAnswer> };

export interface RanLine extends ScriptLine {
  /** When the line began. */
  readonly at: Micros;
  readonly answer: RunAnswer;
  /** Warnings that the line may not do what it appears to do. */
  readonly warnings: readonly string[];
}

export class ScriptRun {
  readonly #lab: ScriptLab;
  readonly #script: Script;
  readonly #awaited = new AwaitedRequests();

  constructor(lab: ScriptLab, script: Script) {
    this.#lab = lab;
    this.#script = script;
  }

  /** Runs the lines in turn, yielding each result when the next line may start. Stops after a rejected line. */
  async *lines(onBegin?: (line: ScriptLine) => void): AsyncGenerator<RanLine> {
    const lab = this.#lab;
    const { lines, waits, needsAnswers } = this.#script;
    const order = waits ? new InOrder((isDone) => this.#waitFor(isDone)) : null;
    await order?.ready(lab);
    let isHidden = false;
    for (const line of lines) {
      onBegin?.(line);
      if (line.story !== undefined) {
        const { word } = line.story;
        if (word === 'hide' || word === 'show') isHidden = word === 'hide';
        const answer = this.#tell(line.story);
        yield { ...line, at: lab.conductor.now, answer, warnings: [] };
        if (!answer.ok) return;
        continue;
      }
      const read = needsAnswers ? readLine(line.text, lab.names()) : null;
      if (read !== null)
        await this.#waitFor(clientWait(lab.world, read, (op) => this.#awaited.has(op)));
      const at = lab.conductor.now;
      const awaitEffect = order?.follow(lab, line.text);
      const run = (): Promise<RunAnswer> => lab.run(line.text);
      const answer = await (isHidden ? lab.asHiddenWork(run) : run());
      const notes = answer.ok ? [quotesNote(line.text), await awaitEffect?.()] : [];
      if (read?.ok === true) this.#awaited.note(lab.world, line.number, !read.background);
      const warnings = notes.flatMap((note) => (note ? inLine(line.number, note) : []));
      yield { ...line, at, answer, warnings };
      if (!answer.ok) return;
    }
  }

  /** There is no picture here, so a story's words are printed and its `expect` lines checked. */
  #tell(story: StoryLine): RunAnswer {
    const { word, rest } = story;
    const at = this.#lab.now();
    const reason = storyLineFailure(story, this.#lab);
    if (reason !== null) return lineRefused({ kind: 'bad-line', reason }, at);
    return ['say', 'title', 'expect'].includes(word)
      ? { ok: true, kind: 'text', text: `${word} ${rest}`, at }
      : { ok: true, kind: 'nothing', at };
  }

  /** Call this after the last line. Returns why the script fails for lack of an answer, or null if it does not. */
  async finish(): Promise<string | null> {
    const { world } = this.#lab;
    await this.#waitFor(() => !this.#awaited.mayEndAlone(world));
    return this.#awaited.problem(world, this.#script.mayEndBlocked);
  }

  /** Advances virtual time until `isDone` holds. Resolves to false if it times out first. */
  #waitFor(isDone: () => boolean): Promise<boolean> {
    const lab = this.#lab;
    return lab.waits.finish(() => beginSettle(lab, { isDone }, (end) => end === 'done'));
  }
}
