// Where the threads of transactions run: a row for each over the cloth, a knot at each of its keys, and the way to the lock
// that one waits for. Pure: numbers in, numbers out.

import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import type { Knot, Thread } from './thread-model.ts';

export interface PlacedKnot extends Knot {
  readonly x: number;
}

/** `held`: both ends are locked or committed; `coming`: a lock is still to come; `loose`: nothing is locked. */
export interface ThreadLine {
  readonly from: number;
  readonly to: number;
  readonly look: 'held' | 'committed' | 'coming' | 'loose' | 'undone';
}

export interface ThreadPlace {
  readonly thread: Thread;
  readonly y: number;
  readonly knots: readonly PlacedKnot[];
  readonly lines: readonly ThreadLine[];
  readonly wait: WaitPlace | null;
}

/** From a knot of the thread, or from its beginning, to the key, and there to the row of the one who holds it. */
export interface WaitPlace {
  readonly from: number;
  readonly to: number;
  /** Null: the holder has no row. */
  readonly holderY: number | null;
  readonly refused: boolean;
  readonly words: string;
}

export function placeThreads(
  rows: readonly Thread[],
  threadY: readonly number[],
  xOf: (key: string) => number | undefined,
  left: number,
): ThreadPlace[] {
  const yOf = new Map(rows.map(({ startTs }, i) => [startTs, threadY[i]]));
  return rows.flatMap((thread, i): ThreadPlace[] => {
    const y = threadY[i];
    if (y === undefined) return [];
    const knots = thread.knots
      .filter(({ key, end }) => end !== 'open' || key !== thread.waits?.key)
      .flatMap((knot): PlacedKnot[] => {
        const x = xOf(knot.key);
        return x === undefined ? [] : [{ ...knot, x }];
      })
      .toSorted((a, b) => a.x - b.x);
    const holderY = yOf.get(thread.waits?.lockTs ?? 0) ?? null;
    const wait = placeWait(thread, knots, { holderY, xOf, left });
    return [{ thread, y, knots, lines: linesOf(knots), wait }];
  });
}

function linesOf(knots: readonly PlacedKnot[]): ThreadLine[] {
  return knots.slice(1).map((to, i): ThreadLine => {
    const from = knots[i] ?? to;
    const ends = [from.end, to.end];
    const look = ends.includes('undone')
      ? 'undone'
      : ends.every((end) => end === 'committed')
        ? 'committed'
        : ends.every((end) => end === 'open')
          ? 'loose'
          : ends.includes('open')
            ? 'coming'
            : 'held';
    return { from: from.x, to: to.x, look };
  });
}

interface WaitInput {
  readonly holderY: number | null;
  readonly xOf: (key: string) => number | undefined;
  readonly left: number;
}

function placeWait(
  { waits }: Thread,
  knots: readonly PlacedKnot[],
  { holderY, xOf, left }: WaitInput,
): WaitPlace | null {
  const to = waits === null ? undefined : xOf(waits.key);
  if (waits === null || to === undefined) return null;
  const nearest = knots.toSorted((a, b) => Math.abs(a.x - to) - Math.abs(b.x - to))[0];
  const words = waits.refused
    ? t('refused: held by {holder}', { holder: waits.holder })
    : t('held by {holder}', { holder: waits.holder });
  return { from: nearest?.x ?? left, to, holderY, refused: waits.refused, words };
}

/** Keys whose names find room beside each other, from the left. */
export function namedKeys(places: ReadonlyMap<string, number>): Map<string, number> {
  const named = new Map<string, number>();
  let free = -Infinity;
  for (const [key, x] of [...places].toSorted((a, b) => a[1] - b[1])) {
    // Code is wider than text.
    const half = (textWidth(key, 13, true) * 1.1) / 2;
    if (x - half < free) continue;
    named.set(key, x);
    free = x + half + 6;
  }
  return named;
}
