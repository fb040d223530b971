// The interface of a figure, which is a diagram of one subject, such as an election. A figure extracts its data from a
// run, sums that data up in one sentence, and describes it as text. The drawing itself is in `ui`.

import type { TextPart } from '../../../../language/translate.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import type { FigureRun } from './run.ts';

/**
 * The colors of a figure: violet for elections, blue for replication, amber for locks and waits, green for what is safe,
 * and red for faults. `ink` is the text color, and `cloth` is a muted neutral. `term1` to `term3` color Raft terms, from
 * the oldest to the newest.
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

/** A sentence that sums up what a figure currently shows. `hues` gives the colors of its bold parts, in order. */
export interface FigureVerdict {
  readonly parts: readonly TextPart[];
  readonly hues: readonly Hue[];
}

export const verdict = (parts: TextPart[], ...hues: Hue[]): FigureVerdict => ({ parts, hues });

/** Verdicts whose bold part is green, amber or red. */
export const asSuccess = (parts: TextPart[]): FigureVerdict => verdict(parts, 'commit');
export const asWarning = (parts: TextPart[]): FigureVerdict => verdict(parts, 'lock');
export const asFault = (parts: TextPart[]): FigureVerdict => verdict(parts, 'fault');

/** The options that a lesson or the user sets to select what a figure shows. */
export interface FigureOptions {
  readonly region: RegionId;
  /** The optional parts to draw, as listed in the `show` field of a lesson's scene. */
  readonly show: readonly string[];
  /** The elements to highlight, as listed in the `highlight` field of the lesson's step. */
  readonly highlight: readonly string[];
  /** Set if no lesson chose what to draw. The figure then shows the latest activity, which the headline may refer to. */
  readonly isUnscripted?: boolean;
  /** Set if no text beside the figure says what a request returned, so that the verdict has to. */
  readonly standsAlone?: boolean;
}

type Descriptions = Readonly<Record<string, () => string>>;

export interface FigureDef<Facts = unknown> {
  readonly title: () => string;
  /** The figure's optional parts, each with a description. A scene turns a part on by listing its name in `show`. */
  readonly parts: Descriptions;
  /** The elements that a scene can highlight with `mark:name`, each with its color and description. */
  readonly marks: Readonly<Record<string, { readonly hue: Hue; readonly about: () => string }>>;
  /**
   * Describes the places where a scene can put a handle, a control that the student moves. For example, the key `clock`
   * allows a handle with `on: clock:pd2`.
   */
  readonly handles: Descriptions;
  /** The unit of each draggable handle that sits on a time axis. */
  readonly handleUnits?: Readonly<Record<string, 'ms' | 's'>>;
  /** Computes what the figure shows, as plain data without text. It must handle any simulation run. */
  facts(run: FigureRun, options: FigureOptions): Facts;
  verdict(facts: Facts): FigureVerdict;
  /**
   * Describes the figure in sentences, for screen readers, handouts and the console. With `isSecret`, it leaves out
   * anything that would give away the answer to a lesson's question.
   */
  text(facts: Facts, isSecret: boolean): string[];
  /** Returns the hue of each highlight whose color depends on the run, such as `term:7`. */
  hues?(facts: Facts): Readonly<Record<string, Hue>>;
}
