// Places all the labels of the Merge figure, most important first, so that none covers another label or an arrow.

import { textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { RequestAttempt } from '../../../../projections/pictures/figures/merge/merge-clients.ts';
import {
  isSplitAfter,
  type MergeFacts,
} from '../../../../projections/pictures/figures/merge/merge-facts.ts';
import { rangeNames } from '../../../../projections/pictures/cluster/ranges.ts';
import { duration } from '../../../../projections/state/format.ts';
import type { Micros, RegionId } from '../../../../tikv/ids.ts';
import { around, centreOf, grown, corridorOf, type Box } from '../../../drawing/geometry.ts';
import { inside, Placer } from '../../../drawing/placer.ts';
import { minFontSize } from '../kit/drawing.ts';
import { handleBox } from '../../../drawing/handle.tsx';
import { labelLanes } from '../kit/lanes-layout.ts';
import { placeNotes, sizesOf, type Note, type NoteRequest } from '../kit/notes.tsx';
import { epochWords, frozenWords, remarksOf, tallyOf, type Tally } from './merge-box-words.ts';
import type { MergeLayout, MergeProps, PlacedBox } from './merge-layout.ts';
import { boxAt, type MergeMarks } from './merge-marks.ts';

interface PlacedName extends Box {
  readonly keys: string;
  readonly region: RegionId;
  readonly size: number;
  readonly isStacked: boolean;
}

export interface PlacedTally extends Tally {
  readonly cards: readonly Box[];
}

export interface MergeWords {
  readonly names: PlacedName[];
  readonly tallies: PlacedTally[];
  readonly notes: Note[];
}

function takenBy(
  { narrow, space }: MergeProps,
  { handles }: MergeLayout,
  marks: MergeMarks,
): Box[] {
  const strokes = [...marks.attempts, marks.mismatch, marks.join].filter((each) => each !== null);
  return [
    ...[...strokes, ...handles.map(({ stem }) => stem)].map((line) => corridorOf(line, 4)),
    ...strokes.flatMap(({ to, badge }) => (badge ? [around(to, badge.radius)] : [])),
    ...[...marks.keys, ...marks.locks].map(({ box }) => box),
    ...handles.map((handle) => handleBox(handle, narrow, space.width)),
  ];
}

/** The size of each variant of `RegionName`, based on the measurements in its style sheet. */
function namesOf({ bounds, region, isMarked }: PlacedBox, narrow: boolean) {
  const sizes = narrow ? [14, 12] : [...(isMarked ? [24] : []), 19, 16, 14];
  return rangeNames(bounds).flatMap((keys) =>
    sizes.flatMap((size) => {
      const first = textWidth(keys, 1.07 * size) + 2;
      const second = textWidth(t('Region {region}', { region }), size, true);
      const name = { keys, region, size };
      return [
        { ...name, isStacked: false, width: first + 0.6 * size + second, height: 1.3 * size },
        { ...name, isStacked: true, width: Math.max(first, second), height: 2.5 * size },
      ];
    }),
  );
}

/** The possible sizes of a store's card (width and height), largest first. */
const CARDS = [
  [124, 64],
  [104, 60],
  [96, 44],
  [56, 34],
  [36, 24],
] as const;

function placeTally(placer: Placer, tally: Tally, area: Box, narrow: boolean) {
  const size = minFontSize(narrow);
  const gap = narrow ? 4 : 12;
  const line = 1.25 * size + (narrow ? 4 : 8);
  const choices = CARDS.flatMap(([cardWidth, cardHeight]) =>
    tally.captions.map((text) => {
      const row = tally.stores.length * (cardWidth + gap) - gap;
      const width = Math.max(row, textWidth(text, size, true));
      return { text, cardWidth, cardHeight, row, width, height: line + cardHeight };
    }),
  );
  const bottom = { x: centreOf(area).x, y: area.y + area.height };
  const found = placer.place(choices, inside(area, bottom));
  if (found === null) return null;
  placer.avoid(grown(found, 0, gap));
  const { x, y, width, text, cardWidth, cardHeight, row } = found;
  const left = x + (width - row) / 2;
  const cards = tally.stores.map((_, i) => ({
    x: left + i * (cardWidth + gap),
    y: y + line,
    width: cardWidth,
    height: cardHeight,
  }));
  const caption: Note = { x, y, width, height: line, lines: [{ text, size }], isCentered: true };
  return { ...tally, cards, caption };
}

function placeBox(props: MergeProps, each: PlacedBox, placer: Placer, words: MergeWords): void {
  const { facts, narrow } = props;
  const { box, region, isMarked } = each;
  const side = box.width < 60 ? 2 : narrow ? 4 : 10;
  const top = narrow || box.height < 110 ? 2 : 7;
  const area = {
    x: box.x + side,
    y: box.y + top,
    width: box.width - 2 * side,
    height: box.height - 2 * top,
  };
  const addNote = (request: NoteRequest): void =>
    void words.notes.push(...placeNotes(placer, [request], narrow));
  const isFrozen = each.origin === 'frozen';
  const name = isFrozen ? null : placer.place(namesOf(each, narrow), inside(area, area, 0));
  if (name !== null) words.names.push(name);
  else if (!isFrozen) {
    const texts = [t('Region {region}', { region }), t('R{region}', { region })];
    addNote({ texts, hue: 'ink', spots: inside(area, area) });
  }
  const tally = tallyOf(props, each);
  const placed = tally && placeTally(placer, tally, area, narrow);
  if (placed) {
    words.tallies.push(placed);
    words.notes.push(placed.caption);
  }
  if (isFrozen)
    return addNote({
      texts: frozenWords(props, each),
      hue: 'lock',
      isMarked,
      ...(!isMarked && !narrow && { sizes: [20, 17, 14] }),
      isCentered: true,
      spots: inside(area),
    });
  // Put each epoch label next to the change, so that the old and new epochs face each other.
  const edge = { x: each.to === null ? area.x : area.x + area.width, y: area.y + area.height };
  addNote({ ...epochWords(props, each), spots: inside(area, edge) });
  addNote({
    texts: remarksOf(facts, each),
    sizes: [minFontSize(narrow) + (box.width < 300 ? 1 : 4), minFontSize(narrow)],
    spots: inside(area, { x: area.x, y: area.y + (name?.height ?? 0) }, 36),
  });
}

function mismatchNotes(
  { facts: { subject }, narrow }: MergeProps,
  { mismatch }: MergeMarks,
): NoteRequest[] {
  if (subject?.kind !== 'merge' || mismatch === null || mismatch.found.epoch === subject.epoch)
    return [];
  const sizes = [minFontSize(narrow)];
  const { epoch } = subject;
  const finds = t('The source finds epoch {found}, not {epoch}.', {
    found: mismatch.found.epoch,
    epoch,
  });
  const texts = [
    [finds, t('This merge can never finish.')].join('\n'),
    finds,
    t('Not epoch {epoch}', { epoch }),
  ];
  const spots = inside(grown(mismatch.found.box, -2), mismatch.to, 40);
  return [{ texts, sizes, hue: 'fault', spots }];
}

function joinNotes({ narrow }: MergeProps, { join }: MergeMarks): NoteRequest[] {
  if (join === null || narrow) return [];
  const beside = { ...join.from, x: join.from.x - 8 };
  const spots = inside({ x: beside.x - 200, y: beside.y - 16, width: 200, height: 40 }, beside, 12);
  return [{ texts: [t('should merge into'), t('to join')], sizes: [20, 16], hue: join.hue, spots }];
}

function answerWords(layout: MergeLayout, { answer, region, at }: RequestAttempt): string {
  if (answer === 'accepted') return t('accepted');
  if (boxAt(layout, region, at)?.origin === 'frozen') return t('frozen');
  if (answer === 'EpochNotMatch') return t('old epoch');
  if (answer === 'RegionNotFound') return t('no such Region');
  return answer === 'NotLeader' ? t('not the leader') : t('rejected');
}

/** Returns the labels for the responses to requests. Consecutive identical responses share one label. */
function answerNotes(
  { narrow, isMarked }: MergeProps,
  layout: MergeLayout,
  marks: MergeMarks,
): NoteRequest[] {
  let previous = '';
  return marks.attempts.flatMap(({ attempt, gap, hue, refs, to }) => {
    const answer = answerWords(layout, attempt);
    const key = `${answer} ${gap.y} ${hue}`;
    if (key === previous) return [];
    previous = key;
    const isBig = refs.some(isMarked);
    const texts = isBig ? [t('rejected: {reason}', { reason: answer }), answer] : [answer];
    const y = Math.min(to.y, gap.y + gap.height - 14);
    const spots = inside(gap, { x: to.x + (attempt.answer === 'accepted' ? 1 : -1), y }, 24);
    return [{ texts, sizes: sizesOf(narrow, isBig).slice(1), hue, refs, spots }];
  });
}

/** The instants labeled on the axis, most important first. */
export function milestonesOf(facts: MergeFacts): { at: Micros; text: string }[] {
  const { subject, boxes, operations, from, to, isUnderWay, splitAskedAt } = facts;
  if (subject === null) return [];
  const merge = subject.kind === 'merge' ? subject : null;
  const operation = operations.at(-1);
  const isOk = operation?.outcome?.status === 'ok';
  const instants: [Micros | null | undefined, string][] = [
    [merge?.frozenAt, t('Freeze')],
    [merge?.state === 'merged' ? merge.endedAt : null, t('Merge')],
    [merge?.state === 'rolled-back' ? merge.endedAt : null, t('Roll back')],
    [boxes.find(isSplitAfter(from))?.from, t('Split')],
    [merge?.rollbackRequests[0]?.at, t('Check')],
    [splitAskedAt, t('Split asked')],
    [isOk ? operation.to : null, operation?.isRead === true ? t('Answered') : t('Saved')],
    [isUnderWay ? to : null, t('Now')],
    [merge === null ? null : from, t('Order')],
  ];
  return instants.flatMap(([at, name], i) => {
    if (typeof at !== 'number' || instants.findIndex(([other]) => other === at) < i) return [];
    return [{ at, text: `${name}\n${at === from ? '0' : duration(at - from)}` }];
  });
}

export function placeMergeWords(
  props: MergeProps,
  layout: MergeLayout,
  marks: MergeMarks,
): MergeWords {
  const { narrow } = props;
  const { lease, endings } = marks;
  const taken = takenBy(props, layout, marks);
  const notes = labelLanes(layout.clients, {
    boxes: [...taken, ...endings.map((ending) => around(ending, ending.radius))],
    notes: answerNotes(props, layout, marks),
  });
  const words: MergeWords = { names: [], tallies: [], notes };
  const placer = new Placer(layout.area, taken);
  if (lease !== null) {
    const spots = inside(grown(lease.box, -2));
    const request = { ...lease, texts: lease.labels, isCentered: true, spots };
    notes.push(...placeNotes(placer, [request], narrow));
    placer.avoid(lease.box);
  }
  for (const box of layout.boxes) placeBox(props, box, placer, words);
  notes.push(
    ...placeNotes(placer, [...mismatchNotes(props, marks), ...joinNotes(props, marks)], narrow),
  );
  return words;
}
