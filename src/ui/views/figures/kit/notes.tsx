// Places and draws a figure's notes, which are labels that are positioned automatically so that they do not overlap.

import type { ReactNode } from 'react';
import { textWidth } from '../../../../language/text-width.ts';
import type { Hue } from '../../../../projections/pictures/figures/kit/figure.ts';
import type { Box } from '../../../drawing/geometry.ts';
import type { Placer, Positions } from '../../../drawing/placer.ts';
import { minFontSize } from './drawing.ts';
import { Label, Markable } from './primitives.tsx';

interface TextStyle {
  /** The text's color, which is muted by default. Every color except the neutral `cloth` also makes it bold. */
  readonly hue?: Hue;
  readonly refs?: readonly string[];
  /** A note that the lesson highlights is placed first, and shortened before its font shrinks. */
  readonly isMarked?: boolean;
  readonly isCentered?: boolean;
  /** Whether the text sits on a solid tile of the same hue. */
  readonly isOnSolid?: boolean;
}

export interface NoteRequest extends TextStyle {
  /** Alternative wordings, from longest to shortest. Text after a line break uses the regular font. */
  readonly texts: readonly string[];
  /** Font sizes from largest to smallest, to override the defaults. */
  readonly sizes?: readonly number[];
  readonly spots: Positions;
  /** Used if no wording fits. */
  readonly otherwise?: Note | null;
}

export interface Note extends TextStyle, Box {
  readonly lines: readonly { readonly text: string; readonly size: number }[];
}

const LEADING = 1.25;

export const largeSizes = (narrow: boolean): number[] => (narrow ? [18, 16] : [26, 22, 18]);

export const sizesOf = (narrow: boolean, isMarked = false): number[] => [
  ...(isMarked ? largeSizes(narrow) : []),
  minFontSize(narrow) + 2,
  minFontSize(narrow),
];

const weightOf = ({ hue, isMarked }: TextStyle): 400 | 600 | 700 =>
  isMarked ? 700 : hue === undefined || hue === 'cloth' ? 400 : 600;

export function placeNote(placer: Placer, request: NoteRequest, narrow: boolean): Note | null {
  const { texts, sizes = sizesOf(narrow, request.isMarked), spots, otherwise, ...style } = request;
  const choiceOf = (wording: string, first: number) => {
    const rest = Math.min(first, minFontSize(narrow) + 1);
    const lines = wording.split('\n').map((text, i) => ({ text, size: i === 0 ? first : rest }));
    const width = Math.max(
      ...lines.map(({ text, size }, i) => textWidth(text, size, i === 0 && weightOf(style) > 400)),
    );
    return { ...style, lines, width, height: LEADING * (first + rest * (lines.length - 1)) };
  };
  const choices = request.isMarked
    ? sizes.flatMap((size) => texts.map((text) => choiceOf(text, size)))
    : texts.flatMap((text) => sizes.map((size) => choiceOf(text, size)));
  return placer.place(choices, spots) ?? otherwise ?? null;
}

export const placeNotes = (
  placer: Placer,
  requests: readonly NoteRequest[],
  narrow: boolean,
): Note[] =>
  requests
    .toSorted((a, b) => Number(b.isMarked ?? false) - Number(a.isMarked ?? false))
    .flatMap((request) => placeNote(placer, request, narrow) ?? []);

export function Notes({ notes }: { notes: readonly Note[] }): ReactNode {
  return notes.map((note, key) => {
    const { x, y, width, height, lines, hue, refs = [], isCentered, isOnSolid } = note;
    const drawn = lines.map(({ text, size }, i) => (
      <Label
        key={i}
        x={isCentered ? x + width / 2 : x}
        y={
          i === 0
            ? y + (size * LEADING) / 2
            : y + height - (lines.length - i - 0.5) * size * LEADING
        }
        size={size}
        weight={i === 0 ? weightOf(note) : 400}
        anchor={isCentered ? 'middle' : 'start'}
        hue={hue}
        ink={isOnSolid ? 'on' : hue === undefined ? 'muted' : undefined}
        text={text}
      />
    ));
    // A note with no highlight names (`refs`) lets pointer events through to the entity below it.
    return refs.length === 0 ? (
      <g key={key} pointerEvents="none">
        {drawn}
      </g>
    ) : (
      <Markable key={key} refs={refs}>
        {drawn}
      </Markable>
    );
  });
}
