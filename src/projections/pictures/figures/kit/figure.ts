// What every figure provides apart from its drawing: facts from a run, a verdict on them, and the same facts in words.

import type { Part } from '../../../../language/translate.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import type { FigureRun } from './run.ts';

/**
 * The colors of a figure: violet for elections, blue for replication, amber for locks and waits, green for what is
 * safe, and red for faults. `term1` to `term3` color Raft terms, from the oldest to the newest.
 */
export type Hue =
  | 'ink'
  | 'cloth'
  | 'election'
  | 'replication'
  | 'lock'
  | 'commit'
  | 'fault'
  | 'term1'
  | 'term2'
  | 'term3';

/** One sentence about the current state. Its first bold part gets the first hue, the second the second, and so on. */
export interface FigureVerdict {
  readonly parts: readonly Part[];
  readonly hues: readonly Hue[];
}

export const verdict = (parts: Part[], ...hues: Hue[]): FigureVerdict => ({ parts, hues });

/** What a lesson or a viewer asks of a figure. */
export interface FigureAsk {
  readonly region: RegionId;
  /** The optional parts to draw, as in a scene's `show`. */
  readonly show: readonly string[];
  /** What the step points at, as in its `highlight`. */
  readonly highlight: readonly string[];
  /** True if no lesson has chosen what to draw. The figure must then show anything that the headline may mention. */
  readonly isUnscripted?: boolean;
}

type Described = Readonly<Record<string, () => string>>;

export interface Figure<Facts = unknown> {
  readonly title: () => string;
  /** The words that a scene may put in `show`. */
  readonly parts: Described;
  /** The words that a scene may point at as `mark:word`. */
  readonly marks: Readonly<Record<string, { readonly hue: Hue; readonly about: () => string }>>;
  /** The places where a scene may put a handle. The key is the part of the handle's `on` before the colon. */
  readonly handles: Described;
  /** Derives what the figure shows, as plain data without sentences. It must work for any run. */
  facts(run: FigureRun, ask: FigureAsk): Facts;
  verdict(facts: Facts): FigureVerdict;
  /**
   * Describes the figure in sentences, for screen readers, handouts and the console. With `isSecret`, it leaves out
   * anything that would give away the answer to a lesson's question.
   */
  text(facts: Facts, isSecret: boolean): string[];
  /** Returns the hue of each highlight whose color depends on the run, such as `term:7`. */
  hues?(facts: Facts): Readonly<Record<string, Hue>>;
}
