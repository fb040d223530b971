// Runs console commands from standard input and `--script` in a playground (a cluster that serves real TiKV clients).
// Time follows the wall clock here, so a waiting command sleeps instead of advancing time.

import { setTimeout as sleep } from 'node:timers/promises';
import { isTrue } from '../base/expression-interpreter.ts';
import { WITHIN } from '../lab/conditions/goal.ts';
import { readLine } from '../lab/console/console.ts';
import { InOrder } from '../lab/script-runs/in-order.ts';
import { storyLineOf } from '../lab/syntax/story-line.ts';
import { storyLineFailure } from '../lab/script-runs/story-rules.ts';
import type { LineAction } from '../lab/verbs/verb.ts';
import { notSettledWords } from '../projections/explanations/narrator/unsettled.ts';
import { isSettled } from '../projections/topics/clients/client-status.ts';
import type { Micros } from '../tikv/ids.ts';
import { operation } from '../projections/topics/cluster/selectors.ts';
import { clock } from '../projections/state/format.ts';
import { operationLine } from './operation-log.ts';
import type { Playground } from './playground/playground.ts';
import { say } from './program.ts';

export interface ConsoleActions {
  readonly quit: () => void;
  readonly save: (file: string) => Promise<unknown>;
}

const POLL_MS = 10;

async function pollUntil(isMet: () => boolean): Promise<void> {
  while (!isMet()) await sleep(POLL_MS, null, { ref: false });
}

export class PlaygroundConsole {
  readonly #playground: Playground;
  readonly #actions: ConsoleActions;
  readonly #order = new InOrder((isDone) => this.#waitFor(isDone, WITHIN));

  constructor(playground: Playground, actions: ConsoleActions) {
    this.#playground = playground;
    this.#actions = actions;
  }

  /** Runs one line and prints its result. Returns why it was refused, or null. */
  async run(line: string, isInOrder = false): Promise<string | null> {
    const [, verb, rest = ''] =
      /^\s*(quit|exit|save)(?:\s+(.*?))?\s*$/.exec(line.slice(0, 4096)) ?? [];
    if (verb === 'save' && rest === '') return 'Name a file: save run.json';
    if (verb === 'save') await this.#actions.save(rest);
    else if (verb !== undefined) this.#actions.quit();
    if (verb !== undefined) return null;
    const { lab } = this.#playground;
    const story = storyLineOf(line);
    if (story?.word === 'say' || story?.word === 'title') say(story.rest);
    if (story !== null) return storyLineFailure(story, lab);
    const read = readLine(line, lab.names());
    if (!read.ok) return read.reason;
    const { action } = read;
    const { live } = this.#playground;
    if (action.type === 'pace') {
      if (action.pace.type === 'speed') return 'A playground runs at the speed of the wall clock.';
      live.setPaused(action.pace.type === 'stop');
      say(live.isPaused ? 'Time is paused. Your program may time out meanwhile.' : 'Time runs.');
      return null;
    }
    if (action.type === 'step' && !live.isPaused) return 'Pause time first, with: stop';
    if (action.type === 'until') return this.#waitUntil(action);
    if (action.type === 'settle') return this.#settle(action.within ?? WITHIN);
    if (action.type !== 'wait') return isInOrder ? this.#forwardInOrder(line) : this.#forward(line);
    await sleep(action.for / 1000, null, { ref: false });
    return null;
  }

  async #waitUntil({ expression, within }: LineAction & { type: 'until' }): Promise<string | null> {
    const end = performance.now() + (within ?? WITHIN) / 1000;
    for (;;) {
      const found = this.#playground.lab.evaluate(expression);
      if (!found.ok) return found.reason;
      if (isTrue(found.value)) return null;
      if (performance.now() > end) return `${expression} did not become true in time.`;
      await sleep(POLL_MS, null, { ref: false });
    }
  }

  /** Waits for `isDone`, but stops early if time is paused or the playground restarts its cluster for a new recording. */
  async #waitFor(isDone: () => boolean, within: Micros): Promise<boolean> {
    const playground = this.#playground;
    const { lab } = playground;
    const end = performance.now() + within / 1000;
    const isOver = (): boolean => isDone() || playground.live.isPaused || lab !== playground.lab;
    await pollUntil(() => isOver() || performance.now() > end);
    return isOver();
  }

  async #settle(within: Micros): Promise<string | null> {
    const { lab, live } = this.#playground;
    if (live.isPaused) return 'Let time run first, with: run';
    const hasSettled = await this.#waitFor(() => isSettled(lab.world), within);
    return hasSettled ? null : notSettledWords(lab.world, within);
  }

  async #forwardInOrder(line: string): Promise<string | null> {
    const awaitEffect = this.#order.follow(this.#playground.lab, line);
    // Do not wait for the response, because the request may be blocked on a lock that only a later line releases.
    const refusal = await this.#forward(line, false);
    const warning = refusal === null ? await awaitEffect() : null;
    if (warning !== null) say(warning);
    return refusal;
  }

  async #forward(line: string, awaitsAnswer = true): Promise<string | null> {
    const playground = this.#playground;
    const answer = await playground.run(line);
    if (!answer.ok) return answer.reason;
    if (answer.kind === 'text') say(answer.text);
    if (answer.kind === 'link') say(answer.fragment);
    if (answer.kind !== 'command') return null;
    say(`${clock(answer.at * 1000).padStart(9)}  ${answer.line}`);
    if (answer.note !== undefined) say(answer.note);
    if (answer.op === null) return null;
    const reported = this.#report(answer.op);
    if (awaitsAnswer && answer.background !== true && !playground.live.isPaused) await reported;
    return null;
  }

  async #report(op: number): Promise<void> {
    const { lab } = this.#playground;
    const hasEnded = (): boolean => {
      const found = operation(lab.world, op);
      return found === null || found.outcome !== null || found.abandoned;
    };
    await pollUntil(() => hasEnded() || lab !== this.#playground.lab);
    const found = operation(lab.world, op);
    if (found !== null) say(operationLine(found));
  }
}
