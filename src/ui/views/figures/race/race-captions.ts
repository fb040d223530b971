// Places the words that lie outside bars: the captions below a client's lane, and the values along a key's.

import { t } from '../../../../language/translate.ts';
import type { Hue } from '../../../../projections/figures/kit/figure.ts';
import type { KeyLane } from '../../../../projections/figures/race/rounds.ts';
import { valueWords } from '../../../../projections/figures/race/stage-words.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType } from '../kit/drawing.ts';
import type { PlacedBar, PlacedLane } from '../kit/lanes-layout.ts';
import type { Note } from './race-bars.ts';

export interface Words {
  readonly text: string;
  /** Its middle. */
  readonly x: number;
  readonly y: number;
  readonly size: number;
}

export interface Caption {
  readonly words: Words | null;
  readonly frame: Box | null;
  readonly hue: Hue;
  readonly refs: readonly string[];
  readonly isMarked: boolean;
}

export interface Room {
  readonly x: (at: Micros) => number;
  readonly left: number;
  readonly right: number;
  readonly narrow: boolean;
  /** The largest type that the figure has room for. */
  readonly large: number;
}

const SPACE = 6;
/** A frame stands this far off its bars. */
const FRAME = 4;

const halfOf = ({ text, size }: Pick<Words, 'text' | 'size'>): number =>
  textWidth(text, size, true) / 2;

const collide = (a: Words, b: Words): boolean =>
  Math.abs(a.x - b.x) < halfOf(a) + halfOf(b) + SPACE &&
  Math.abs(a.y - b.y) < 0.62 * (a.size + b.size);

const crosses = (words: Words, frame: Box): boolean =>
  words.y - words.size / 2 < frame.y + frame.height &&
  [frame.x, frame.x + frame.width].some((edge) => Math.abs(words.x - edge) < halfOf(words) + 3);

/** A marked bar that is too short for large type has its words below it. */
function noteOfBar(bar: PlacedBar, room: Room): Omit<Note, 'from' | 'to'> | null {
  const isLarge = bar.label?.isInside === true && bar.label.size >= Math.min(18, room.large);
  if (bar.isMarked !== true || isLarge) return null;
  const labels = bar.labels.slice(-2);
  return { hue: bar.hue, labels, ref: bar.refs?.[0] ?? '', isFramed: false, isMarked: true };
}

/** The lane loses those labels below its bars that a caption needs the room of. */
export function withCaptions(lane: PlacedLane, notes: readonly Note[], room: Room) {
  const wanted = [
    ...notes.map((note) => ({ ...note, left: room.x(note.from), right: room.x(note.to) })),
    ...lane.bars.flatMap((bar) => {
      const note = noteOfBar(bar, room);
      return note === null ? [] : [{ ...note, left: bar.box.x, right: bar.box.x + bar.box.width }];
    }),
  ].toSorted((a, b) => Number(b.isFramed) - Number(a.isFramed) || +b.isMarked - +a.isMarked);
  const captions: Caption[] = [];
  const isFree = (words: Words): boolean =>
    captions.every(
      (each) =>
        (each.words === null || !collide(each.words, words)) &&
        (each.frame === null || !crosses(words, each.frame)),
    );
  for (const note of wanted) captions.push(captionOf(note, { lane, room, isFree }));
  const bars = lane.bars.map((bar) => {
    const isRepeated = noteOfBar(bar, room) !== null;
    const isKept = bar.label?.isInside === true || (bar.label && !isRepeated && isFree(bar.label));
    if (isKept !== true || bar.label === null) return { ...bar, label: null };
    // Neighboring bars look calmer if their type differs by little.
    const size =
      bar.isMarked === true ? bar.label.size : Math.min(bar.label.size, leastType(room.narrow) + 1);
    return { ...bar, label: { ...bar.label, size } };
  });
  return { lane: { ...lane, bars }, captions };
}

function captionOf(
  note: Omit<Note, 'from' | 'to'> & { left: number; right: number },
  { lane, room, isFree }: { lane: PlacedLane; room: Room; isFree: (words: Words) => boolean },
): Caption {
  const { left, right, hue, isMarked, isFramed } = note;
  const small = leastType(room.narrow);
  const top = lane.y + lane.height / 2;
  const sizes = [...(isMarked ? [room.large, room.large - 4] : []), small + 2, small].filter(
    (size) => size >= small && size <= lane.gap - 5,
  );
  // A caption keeps below the labels of short bars if the gap has room for both.
  const low = (size: number): number => top + Math.min(small + 9, lane.gap - size - 10) + size / 2;
  const high = (size: number): number => top + size / 2 + Math.min(8, lane.gap - size - 4);
  const isCrowded = lane.bars.some(
    ({ label, isMarked: isLarge }) => label?.isInside === false && isLarge !== true,
  );
  const rows = isCrowded && (isFramed || isMarked) ? [low, high] : [high, low];
  const choices = sizes.flatMap((size) =>
    note.labels.flatMap((text) =>
      rows.flatMap((row) => {
        const half = halfOf({ text, size });
        const y = Math.max(high(size), row(size));
        return [(left + right) / 2, left + half + SPACE + FRAME, right - half].map((x) => ({
          text,
          size,
          y,
          x: Math.max(room.left + half, Math.min(x, room.right - half)),
        }));
      }),
    ),
  );
  const free = choices.filter(isFree);
  const inside = free.find((words) => 2 * (halfOf(words) + SPACE) <= right - left);
  const words = (isFramed ? inside : undefined) ?? free[0] ?? null;
  const y = lane.y - lane.height / 2 - FRAME;
  const bottom =
    inside === undefined
      ? top + FRAME
      : Math.min(inside.y + inside.size / 2 + 10, top + lane.gap - 2);
  const frame = { x: left - 2, y, width: Math.max(6, right - left + 2), height: bottom - y };
  return { words, frame: isFramed ? frame : null, hue, refs: [note.ref], isMarked };
}

export interface Value extends Words {
  readonly isMarked: boolean;
}

/** Each value stands where it takes effect, if it has room before the next lock or value. */
export function valuesAlong(lane: PlacedLane, { values }: KeyLane, room: Room): Value[] {
  const small = leastType(room.narrow);
  return values.flatMap(({ at, value, isKept }, i) => {
    const from = room.x(at) + SPACE;
    const next = values[i + 1];
    const lock = lane.bars.find(({ box }) => box.x + box.width > from);
    const to = Math.min(next ? room.x(next.at) : room.right, lock?.box.x ?? Infinity) - 2;
    const isMarked = lane.isMarked && next === undefined;
    const plain = valueWords(value);
    const texts = isKept ? [t('still {value}', { value: plain }), plain] : [plain];
    const sizes = [...(isMarked ? [room.large + 4, room.large] : []), small + 3, small];
    const fitting = sizes
      .flatMap((size) => texts.map((text) => ({ text, size })))
      .find((words) => words.size <= lane.height && from + 2 * halfOf(words) <= to);
    return fitting ? [{ ...fitting, x: from + halfOf(fitting), y: lane.y, isMarked }] : [];
  });
}

/** The pieces of a key's line, which leaves out its values. */
export function lineAround(values: readonly Words[], { left, right }: Room): [number, number][] {
  const starts = [left, ...values.map((value) => value.x + halfOf(value) + SPACE)];
  const ends = [...values.map((value) => value.x - halfOf(value) - SPACE), right];
  return starts
    .map((start, i): [number, number] => [start, ends[i] ?? right])
    .filter(([start, end]) => end - start > SPACE);
}

const PADLOCK = 20;

/** A lock's label stays inside its bar, behind a padlock if the bar is solid and has room for one. */
export function withPadlocks(locks: readonly PlacedBar[]) {
  const padlocks: number[] = [];
  const bars = locks.map((bar): PlacedBar => {
    const { label, box, look } = bar;
    if (label?.isInside !== true) return { ...bar, label: null };
    if (look !== 'solid' || 2 * halfOf(label) + PADLOCK + 2 * SPACE > box.width) return bar;
    padlocks.push(label.x - halfOf(label) - 1);
    return { ...bar, label: { ...label, x: label.x + PADLOCK / 2 } };
  });
  return { bars, padlocks };
}
