// Places an operation's time bar and its cause on one scale.

import { seconds } from '../../../projections/state/format.ts';
import type { TimeBar, TimePart } from '../../../projections/why/time-parts.ts';
import { textWidth } from '../../../language/text-width.ts';

export interface Box {
  readonly left: number;
  readonly width: number;
}

interface PlacedStretch extends Box {
  /** The largest part has tone 0, which is solid. */
  readonly tone: number;
  /** Null if it has no room, or shares its part with other stretches. */
  readonly time: string | null;
  readonly label: string;
}

export interface BarLayout {
  /** Where the operation begins. Its name is to the left. */
  readonly start: number;
  readonly stretches: readonly PlacedStretch[];
  /** `isCut` says that the cause began before the scale does. */
  readonly cause: (Box & { readonly isCut: boolean; readonly fits: boolean }) | null;
  readonly after: (Box & { readonly fits: boolean }) | null;
  /** Each label fits under its stretch. Otherwise the parts are listed. */
  readonly isLabeled: boolean;
  readonly parts: readonly (TimePart & { readonly tone: number })[];
}

/** However long its cause lasted, the operation gets this share of the width. */
const LEAST_SHARE = 0.55;
const NAME_GAP = 10;
const TONES = 4;

export function barLayout(bar: TimeBar, name: string, width: number): BarLayout {
  const { from, to, cause } = bar;
  const lead = Math.max(0, from - (cause?.from ?? from));
  const natural = (width * lead) / (lead + to - from);
  const start = Math.max(
    textWidth(name, 13, true) + NAME_GAP,
    Math.min(natural, width * (1 - LEAST_SHARE)),
  );
  const x = (at: number): number => start + ((at - from) * (width - start)) / (to - from);
  const box = (begin: number, end: number): Box => {
    const left = Math.max(0, x(begin));
    return { left, width: Math.max(0, Math.min(width, x(end)) - left) };
  };
  const bySize = bar.parts.toSorted((a, b) => b.time - a.time);
  const parts = bar.parts.map((part) => ({
    ...part,
    tone: Math.min(bySize.indexOf(part), TONES - 1),
  }));
  const stretches = bar.stretches.flatMap((stretch): PlacedStretch[] => {
    const part = parts.find(({ kind }) => kind === stretch.kind);
    if (part === undefined) return [];
    const place = box(stretch.from, stretch.to);
    const time = seconds(part.time);
    const isAlone = bar.stretches.filter(({ kind }) => kind === part.kind).length === 1;
    const fits = isAlone && textWidth(time, 13, true) + 4 <= place.width;
    return [{ ...place, tone: part.tone, label: part.label, time: fits ? time : null }];
  });
  const fitting = (place: Box, text: string) => ({
    ...place,
    fits: textWidth(text, 12) + 12 <= place.width,
  });
  const span = cause && fitting(box(cause.from, cause.to), cause.label);
  return {
    start,
    stretches,
    parts,
    cause: cause && span && span.width > 0 ? { ...span, isCut: x(cause.from) < -0.5 } : null,
    after: cause?.after && cause.to < to ? fitting(box(cause.to, to), cause.after) : null,
    isLabeled: stretches.every(
      (each) => each.time !== null && textWidth(each.label, 12) <= each.width + 6,
    ),
  };
}
