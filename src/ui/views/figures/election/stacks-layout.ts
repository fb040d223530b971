// Where the opened rounds go: a band across the lanes, which widens into a panel with a stack of ballots for each candidate.

import { range } from 'd3';
import { t, type Part } from '../../../../language/translate.ts';
import {
  ballotsOf,
  isGranted,
  rowsOf,
  showsMajority,
} from '../../../../projections/figures/election/election-secrets.ts';
import {
  ballotWords,
  majorityWords,
  roundTitles,
} from '../../../../projections/figures/election/election-words.ts';
import {
  TOGETHER,
  type Round,
  type Vote,
} from '../../../../projections/figures/election/vote-rounds.ts';
import { nodeName, nodeNames } from '../../../../projections/state/format.ts';
import { overlaps, type Box, type Point } from '../../../drawing/geometry.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType } from '../kit/drawing.ts';
import type { ElectionProps } from './election-bars.ts';
import type { ElectionLayout } from './election-layout.ts';

export interface Words extends Point {
  readonly text: string;
  readonly size: number;
}

export interface PlacedBallot {
  readonly vote: Vote;
  readonly box: Box;
  readonly words: Words | null;
  /** The highlight that names it. Only the ballots of the newest round have one. */
  readonly mark: string | null;
  readonly isMarked: boolean;
}

export interface Stack {
  readonly base: Box;
  readonly name: Words | null;
  readonly hasWon: boolean;
  readonly ballots: readonly PlacedBallot[];
}

export interface Panel {
  readonly round: Round;
  readonly isNewest: boolean;
  readonly box: Box;
  /** The outline of the band and its funnel. */
  readonly band: readonly [number, number][];
  readonly caption: Words | null;
  readonly title: Point & { readonly parts: readonly Part[]; readonly size: number };
  readonly stacks: readonly Stack[];
  readonly majority: { readonly line: Box; readonly words: Words | null } | null;
}

const MARKS: Readonly<Record<Vote['state'], string | null>> = {
  counted: 'mark:ballots',
  'on-its-way': null,
  uncounted: null,
  refused: 'mark:refusals',
  asked: 'mark:requests',
  silent: null,
};

/** The longest wording that fits the box, in the largest type that it allows. */
function fitted(texts: readonly string[], sizes: readonly number[], box: Box): Words | null {
  const found = texts
    .flatMap((text) => sizes.map((size) => ({ text, size })))
    .find(
      ({ text, size }) => size <= box.height - 4 && textWidth(text, size, true) + 6 <= box.width,
    );
  return found === undefined
    ? null
    : { ...found, x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

interface Rows {
  /** The height of one row. */
  readonly slot: number;
  /** The granted votes pile up from here. */
  readonly floor: number;
  /** The other ballots are listed from here down, so that they never seem to count. */
  readonly listTop: number;
}

function stacksOf(props: ElectionProps, round: Round, inner: Box, rows: Rows): Stack[] {
  const { slot, floor, listTop } = rows;
  const { facts, narrow, isMarked } = props;
  const small = leastType(narrow);
  const candidacies = round.candidacies.toSorted((a, b) => a.store.localeCompare(b.store));
  const gap = narrow ? 4 : 12;
  const isAlone = candidacies.length === 1;
  const share = (inner.width + gap) / candidacies.length - gap;
  // A lone stack leaves room at its right for the words on the line.
  const aside = isAlone && inner.width >= 230 ? (narrow ? 90 : 120) : 0;
  const width = Math.min(share - aside, 280);
  const used = candidacies.length * (width + gap) - gap;
  const left = inner.x + Math.min((inner.width - used) / 2, inner.width - used - aside);
  return candidacies.map((candidacy, i) => {
    const x = left + i * (width + gap);
    const store = nodeName(candidacy.store);
    const space = Math.min(10, slot * 0.18);
    const votes = ballotsOf(facts, round, candidacy);
    const granted = votes.filter(isGranted).length;
    const ballots = votes.map((vote, k): PlacedBallot => {
      const top = k < granted ? floor - (k + 1) * slot : listTop + (k - granted) * slot;
      const box = { x, y: top + space / 2, width, height: slot - space };
      const mark =
        round === facts.opened.at(-1) || vote.state === 'refused' ? MARKS[vote.state] : null;
      const isPointed = mark !== null && isMarked(mark);
      const sizes = [...(isPointed ? [24, 20, 18] : []), small + 2, small];
      return {
        vote,
        box,
        words: fitted(ballotWords(vote, round), sizes, box),
        mark,
        isMarked: isPointed,
      };
    });
    const foot = { x, y: floor + 2, width, height: narrow ? 18 : 28 };
    return {
      base: { x, y: floor, width, height: 0 },
      name: fitted([t('for {store}', { store }), store], [small + 2, small], foot),
      hasWon: candidacy.outcome === 'won',
      ballots,
    };
  });
}

function majorityOf(props: ElectionProps, round: Round, line: Box, taken: readonly Box[]) {
  const { facts, narrow, isSecret, isMarked } = props;
  if (round.needed === null || !showsMajority(facts, round, isSecret)) return null;
  const small = leastType(narrow);
  const isPointed = isMarked('mark:majority') && round === facts.opened.at(-1);
  const sizes = isPointed ? [narrow ? 16 : 24, small + 2, small] : [small];
  const places = majorityWords(round.needed).flatMap((text) =>
    sizes.flatMap((size) => {
      const width = textWidth(text, size, true);
      const tops = round.candidacies[0]?.votes.length === round.needed ? [3] : [-size - 4, 3];
      return tops.map((top) => ({
        text,
        size,
        width,
        height: size,
        x: line.x + line.width - width,
        y: line.y + top,
      }));
    }),
  );
  const free = places.find(
    (box) => box.x >= line.x && !taken.some((other) => overlaps(box, other)),
  );
  const words = free && { text: free.text, size: free.size, x: free.x, y: free.y + free.size / 2 };
  return { line, words: words ?? null };
}

function captionOf({ candidacies, from }: Round, stores: number): string {
  const count = candidacies.length;
  if (count === 1) return t('{store} alone', { store: nodeName(candidacies[0]?.store ?? '') });
  if (candidacies.some(({ at }) => at - from > TOGETHER))
    return nodeNames(candidacies.map(({ store }) => store).toSorted());
  return count === stores ? t('all at once') : t('{count} at once', { count });
}

const widthOf = ({ parts, size }: { parts: readonly Part[]; size: number }): number =>
  textWidth(parts.map(({ text }) => text).join(''), size, true);

export function layOutPanels(props: ElectionProps, layout: ElectionLayout): Panel[] {
  const { facts, room, narrow, isMarked } = props;
  const { stacks: all, slots, lanesTop, axisY } = layout;
  const small = leastType(narrow);
  const gap = narrow ? 8 : 24;
  const count = facts.opened.length;
  const width = (all.width + gap) / count - gap;
  const pad = narrow ? 6 : Math.min(24, all.height / 12);
  const head = Math.max(small + 10, Math.min(52, all.height * 0.2));
  const foot = narrow ? 20 : Math.min(38, 22 + all.height / 20);
  let freeTo = room.width;
  // The newest round is placed first, because its caption has the first claim to the room.
  const panels = range(count - 1, -1, -1).flatMap((i): Panel[] => {
    const round = facts.opened[i];
    if (round === undefined) return [];
    const box = { ...all, x: all.x + i * (width + gap), width };
    const inner = {
      x: box.x + pad,
      y: box.y + head,
      width: width - 2 * pad,
      height: box.height - head - foot,
    };
    const slot = inner.height / Math.max(1, slots);
    const floor = inner.y + inner.height - slot * rowsOf(facts, round).below;
    const listTop = floor + foot - (narrow ? 1 : 4);
    const stacks = stacksOf(props, round, inner, { slot, floor, listTop });
    const line = { ...inner, y: floor - slot * (round.needed ?? 0), height: 0 };
    const reach = narrow ? 6 : 14;
    const left = layout.lanes.x(round.from) - reach;
    const right = Math.min(room.width, layout.lanes.x(round.to) + reach);
    const neck = Math.min(axisY + 26, box.y);
    const text = captionOf(round, facts.stores.length);
    const half = textWidth(text, small, true) / 2;
    const x = Math.min((left + right) / 2, room.width - half);
    const caption =
      x + half <= freeTo ? { text, size: small, x, y: lanesTop - small / 2 - 5 } : null;
    freeTo = x - half - 8;
    const sizes = [
      ...(isMarked(`term:${round.term}`) ? [30, 24] : []),
      small + 6,
      small + 2,
      small,
    ];
    const title = roundTitles(round, facts)
      .flatMap((parts) => sizes.map((size) => ({ parts, size })))
      .find((each) => each.size <= head - 8 && widthOf(each) <= inner.width);
    const taken = [
      { x: inner.x, y: box.y, width: title === undefined ? 0 : widthOf(title) + 8, height: head },
      ...stacks.flatMap(({ ballots }) => ballots.map((ballot) => ballot.box)),
    ];
    const top = lanesTop - 3;
    return [
      {
        round,
        isNewest: i === count - 1,
        box,
        band: [
          [left, top],
          [right, top],
          [right, neck],
          [box.x + width - 10, box.y + 0.5],
          [box.x + 10, box.y + 0.5],
          [left, neck],
        ],
        caption,
        title: {
          parts: [],
          size: small,
          ...title,
          x: inner.x,
          y: box.y + head / 2 + (narrow ? 0 : 3),
        },
        stacks,
        majority: majorityOf(props, round, line, taken),
      },
    ];
  });
  return panels.toReversed();
}
