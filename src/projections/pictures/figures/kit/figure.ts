// What every figure provides apart from its drawing: facts from a run, a verdict on them, and the same facts in words.

import type { Part } from '../../../../language/translate.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import type { FigureRun } from './run.ts';

/** Violet elects, blue copies, amber locks or waits, green is safe, and red fails. Terms go from the oldest to the newest. */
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

/** One sentence about what is true now. Its strong parts take the hues in order. */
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
  /** No lesson has chosen its parts, so it has to show whatever the headline may name. */
  readonly isUnscripted?: boolean;
}

type Described = Readonly<Record<string, () => string>>;

export interface Figure<Facts = unknown> {
  readonly title: () => string;
  /** The words that a scene may put in `show`. */
  readonly parts: Described;
  /** The words that a scene may point at as `mark:word`. */
  readonly marks: Readonly<Record<string, { readonly hue: Hue; readonly about: () => string }>>;
  /** The places for a handle, by the word before the colon in its `on`. */
  readonly handles: Described;
  /** The facts are plain data without sentences, and exist for any run. */
  facts(run: FigureRun, ask: FigureAsk): Facts;
  verdict(facts: Facts): FigureVerdict;
  /** Whole sentences for screen readers, handouts and the console. With `isSecret`, none of them answers a question. */
  text(facts: Facts, isSecret: boolean): string[];
  /** The hues that depend on the run, by highlight, such as that of `term:7`. */
  hues?(facts: Facts): Readonly<Record<string, Hue>>;
}
