// The props that every figure's drawing receives. A drawing unit is one pixel in a lesson, and larger on a projector.

import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Size } from '../../../components/use-size.ts';
import type { HandlePlacement, HandleState } from '../../../drawing/handle.tsx';

/** A value that the user can change by dragging part of a figure. */
export interface HandleRef extends HandleState<HandleValue> {
  readonly name: string;
  /** What the handle is attached to. If the lesson says `on: timer:s1`, then `place` is `timer` and `of` is `s1`. */
  readonly place: string | null;
  readonly of: string | null;
  /** The time at which a run changed by this handle diverges from the lesson's original run. */
  readonly fork: Micros;
}

export type FigureHandle = HandlePlacement<HandleValue>;

export interface DrawingProps<Facts> {
  readonly facts: Facts;
  /** The size to fill. A drawing that needs more height grows and scrolls. */
  readonly space: Size;
  /** Whether the space is as narrow as a phone, where the font size may drop from 14 to 12. */
  readonly narrow: boolean;
  /** Whether the step highlights this entity, which is then drawn largest. */
  readonly isMarked: (ref: string) => boolean;
  /** Whether a question is open, in which case nothing may give away its answer. */
  readonly isSecret: boolean;
  /** The handles that are drawn inside this figure. There are none while a question is open. */
  readonly handles: readonly HandleRef[];
}

export const minFontSize = (narrow: boolean): number => (narrow ? 12 : 14);

/** Converts a handle's value, in milliseconds after its `fork` time, to an absolute time. */
export const instantOf = ({ fork }: HandleRef, value: HandleValue | null): Micros =>
  fork + 1000 * Number(value);

/** The first and last index of each run of true values. */
export function runsOf(flags: readonly boolean[]): (readonly [number, number])[] {
  return flags.flatMap((flag, first) => {
    if (!flag || flags[first - 1] === true) return [];
    const after = flags.indexOf(false, first);
    return [[first, (after < 0 ? flags.length : after) - 1] as const];
  });
}
