// Runs a scene's console lines. Unless the scene's time is manual, each line takes effect before the next, as in a script.

import { WITHIN } from '../lab/conditions/goal.ts';
import type { LineWait, Pause } from '../lab/script-runs/line-wait.ts';
import type { RunAnswer } from '../lab/verbs/answers.ts';
import { lineRefused, type Refused } from '../lab/verbs/refusals.ts';
import { paragraph, t } from '../language/translate.ts';
import { duration } from '../projections/state/format.ts';
import type { Micros } from '../tikv/ids.ts';
import type { SceneLab } from './step-parts.ts';

export interface SceneLineOptions {
  /** Set for a `setup` line. The scene's own setup is the opening. */
  readonly setup?: 'opening' | 'step';
  /** Whether the next line follows at once, because the step's `until` says when it ends. */
  readonly isRacing?: boolean;
  readonly within?: Micros;
  /** Whether a viewer sees the time pass if the line is a wait. */
  readonly isWatched?: boolean;
  /** Called with the operations that the line waited for, and that are still open. */
  readonly onOpen?: (ops: readonly number[]) => void;
}

export class SceneLines {
  readonly #lab: SceneLab;
  readonly #waits: boolean;
  /** Operations from lines that ended in `&` or timed out. Later lines do not wait for them. */
  #background: readonly number[] = [];

  constructor(lab: SceneLab, waits: boolean) {
    this.#lab = lab;
    this.#waits = waits;
  }

  /** Returns a copy that continues on a fork of the cluster. */
  on(lab: SceneLab): SceneLines {
    const copy = new SceneLines(lab, this.#waits);
    copy.#background = this.#background;
    return copy;
  }

  /** Waits for startup. If the cluster cannot start, the first line that needs it reports the error. */
  async ready(): Promise<void> {
    if (this.#waits) await this.#lab.awaitLine({ for: 'cluster', within: WITHIN, background: [] });
  }

  /** A line that does not take effect in time is refused as `timed-out`, although its command has been issued. */
  async run(line: string, options: SceneLineOptions = {}): Promise<RunAnswer> {
    const lab = this.#lab;
    const { setup, isRacing = false, isWatched = false, within = WITHIN, onOpen } = options;
    const give = async (): Promise<RunAnswer> =>
      setup === undefined ? lab.run(line) : lab.runSetup(line, setup === 'opening');
    if (!this.#waits && !isWatched) return give();
    const limits: Omit<LineWait, 'for'> = {
      within: isRacing || !this.#waits ? 0 : within,
      background: this.#background,
    };
    const before = await lab.awaitLine({ for: 'client', line, ...limits });
    const { start, pause } = before;
    if (isWatched && pause !== undefined) return this.#watch(pause);
    const answer = await give();
    if (!answer.ok || start === null || !this.#waits) return answer;
    const { end, why, open } = await lab.awaitLine({
      for: 'effect',
      start,
      ...limits,
      ...(start.isBackground && { within: 0 }),
    });
    const begun = open.filter((op) => !before.open.includes(op));
    if (start.isBackground) this.#background = [...this.#background, ...begun];
    if (start.isBackground || isRacing) return answer;
    onOpen?.(begun);
    if (end === 'done') return answer;
    if (end === 'canceled')
      return lineRefused({ kind: end, reason: t('You stopped waiting.') }, await lab.now());
    this.#background = open;
    const reason = paragraph([
      t('This line did not take effect within {time}.', { time: duration(within) }),
      why,
      t('To go on at once, end the line with &.'),
    ]);
    return lineRefused({ kind: end, reason }, await lab.now());
  }

  /** Plays a wait at the viewer's speed. Run as a console line, it would be over at once. */
  async #watch(pause: Pause): Promise<RunAnswer> {
    const refused = await this.#pass(pause);
    const at = await this.#lab.now();
    return refused === null ? { ok: true, kind: 'time', at } : lineRefused(refused, at);
  }

  async #pass(pause: Pause): Promise<Pick<Refused, 'kind' | 'reason'> | null> {
    const lab = this.#lab;
    if (pause.type === 'wait') {
      await lab.pass(pause.for);
      return null;
    }
    const within = pause.within ?? WITHIN;
    if (pause.type === 'until') {
      const answer = await lab.until(pause.expression, { within: within / 1000 });
      return answer.met ? null : { kind: answer.kind, reason: answer.why };
    }
    const { end, why } = await lab.awaitLine({ for: 'settle', within, background: [] });
    if (end === 'done') return null;
    const timeout = t('This did not happen within {time}.', { time: duration(within) });
    const reason = end === 'canceled' ? t('You stopped waiting.') : paragraph([timeout, why]);
    return { kind: end, reason };
  }
}
