// What a figure's drawing is given. It draws in units that are pixels in a lesson, and larger on a projector.

import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Size } from '../../../components/use-size.ts';
import type { HandlePlacement, HandleState } from '../../../drawing/handle.tsx';

export interface Held extends HandleState<HandleValue> {
  readonly name: string;
  /** The two halves of the handle's `on`: `timer:s1` is the place `timer` of `s1`. */
  readonly place: string | null;
  readonly of: string | null;
  /** The instant at which the try leaves the lesson's history. */
  readonly fork: Micros;
}

export type FigureHandle = HandlePlacement<HandleValue>;

export interface DrawingProps<Facts> {
  readonly facts: Facts;
  /** A drawing fills this room. If it needs more height, it takes it and scrolls. */
  readonly room: Size;
  /** The room is as narrow as a phone, so type may go down from 14 to 12. */
  readonly narrow: boolean;
  /** Whether the step highlights this thing, which is then the largest in the picture. */
  readonly isMarked: (ref: string) => boolean;
  /** A question is open, so nothing may give its answer away. */
  readonly isSecret: boolean;
  /** The handles that have a place in this figure. There are none while a question is open. */
  readonly handles: readonly Held[];
}

export const leastType = (narrow: boolean): number => (narrow ? 12 : 14);

/** The instant that a handle sets, if its values are milliseconds after its fork. */
export const instantOf = ({ fork }: Held, value: HandleValue | null): Micros =>
  fork + 1000 * Number(value);

/** The first and the last place of each unbroken run of true values. */
export function runsOf(flags: readonly boolean[]): (readonly [number, number])[] {
  return flags.flatMap((flag, first) => {
    if (!flag || flags[first - 1] === true) return [];
    const after = flags.indexOf(false, first);
    return [[first, (after < 0 ? flags.length : after) - 1] as const];
  });
}
