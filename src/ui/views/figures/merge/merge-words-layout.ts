// Places all the words of the figure Merge, the most important first, so that none covers another or an arrow.

import { t } from '../../../../language/translate.ts';
import type { Attempt } from '../../../../projections/figures/merge/merge-clients.ts';
import {
  isSplitAfter,
  type MergeFacts,
} from '../../../../projections/figures/merge/merge-facts.ts';
import { duration } from '../../../../projections/state/format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { centreOf, grown, type Box, type Point } from '../../../drawing/geometry.ts';
import { leastType } from '../kit/drawing.ts';
import { handleSize } from '../kit/handle.tsx';
import { boxStacks, epochStacks, sizesOf } from './merge-box-words.ts';
import type { MergeLayout, MergeProps } from './merge-layout.ts';
import { boxAt, type MergeMarks, type Stroke } from './merge-marks.ts';
import { Placer, type PlacedLine, type Words } from './merge-placer.ts';

interface Scene {
  readonly props: MergeProps;
  readonly layout: MergeLayout;
  readonly marks: MergeMarks;
  readonly placer: Placer;
}

const around = (point: Point, radius: number): Box =>
  grown({ ...point, width: 0, height: 0 }, radius);

const upright = (x: number, a: number, b: number): Box => ({
  x: x - 4,
  y: Math.min(a, b),
  width: 8,
  height: Math.abs(a - b),
});

const roomOf = ({ from, to, badge }: Stroke): Box[] => [
  upright(from.x, from.y, to.y),
  ...(badge === undefined ? [] : [around(to, badge.radius)]),
];

function reserveMarks({ props: { narrow, room }, layout, marks, placer }: Scene): void {
  const { attempts, order, doubt, endings } = marks;
  placer.reserve(...[...attempts, order, doubt].flatMap((each) => (each ? roomOf(each) : [])));
  placer.reserve(...endings.map((ending) => around(ending, ending.radius)));
  for (const { held, spot, foot } of layout.handles) {
    const { x, y } = spot(held.value ?? 0);
    const { width, height } = handleSize(held.label(held.value ?? 0), narrow);
    const left = Math.max(2, Math.min(x - width / 2, room.width - width - 2));
    placer.reserve(
      { x: left, y: y - height / 2 - 1, width, height: height + 2 },
      upright(foot.x, y, foot.y),
    );
  }
}

function putBands({ props, marks, placer }: Scene): void {
  for (const { box, labels, hue, refs, isMarked } of marks.bands) {
    const stacks = sizesOf(props.narrow, isMarked).flatMap((size) =>
      labels.map((text): Words[] => [{ text, size, weight: 600, hue, refs }]),
    );
    const area = { ...box, x: box.x + 4, width: box.width - 8 };
    placer.put({ stacks, area, near: centreOf(box) });
    placer.reserve(box);
  }
}

function putBoxes({ props, layout, placer }: Scene): void {
  const inside = ({ x, y, width, height }: Box): Box => {
    const side = width < 60 ? 2 : props.narrow ? 4 : width < 130 ? 7 : 12;
    const top = props.narrow || height < 90 ? 2 : 9;
    return { x: x + side, y: y + top, width: width - 2 * side, height: height - 2 * top };
  };
  for (const each of layout.boxes) {
    const area = inside(each.box);
    const isCentered = each.origin === 'frozen';
    const near = isCentered ? centreOf(area) : area;
    placer.put({ stacks: boxStacks(props, each), area, near, isCentered });
  }
  for (const each of layout.boxes) {
    const area = inside(each.box);
    // The two epochs of a change stand on either side of it.
    const x = each.to === null ? area.x : area.x + area.width;
    placer.put({ stacks: epochStacks(props, each), area, near: { x, y: area.y + area.height } });
  }
}

function putArrowWords({ props: { facts, narrow }, layout, marks, placer }: Scene): void {
  const { subject } = facts;
  const { order, doubt } = marks;
  if (subject?.kind !== 'merge') return;
  const size = leastType(narrow);
  const source = boxAt(layout, subject.source, facts.from);
  if (order !== null && source !== undefined) {
    const stacks = [[{ text: t('should merge into'), size }], [{ text: t('to join'), size }]];
    const { x, width } = source.box;
    const side = narrow ? 3 : 7;
    const area = { ...grown(source.box, -3), x: x + side, width: width - 2 * side };
    placer.put({ stacks, area, near: order.from, reach: 16 });
  }
  if (doubt === null || doubt.found.epoch === subject.epoch) return;
  const { epoch } = subject;
  const found = doubt.found.epoch;
  const head = (text: string): Words => ({ text, size, weight: 600, hue: 'fault' });
  const finds = head(t('The source finds epoch {found}, not {epoch}.', { found, epoch }));
  const never: Words = { text: t('This merge can never finish.'), size, hue: 'fault' };
  const stacks = [[finds, never], [finds], [head(t('Not epoch {epoch}', { epoch }))]];
  const near = { x: doubt.to.x + 1, y: doubt.to.y };
  placer.put({ stacks, area: grown(doubt.found.box, -4), near, reach: 40 });
}

function answerWords(layout: MergeLayout, { answer, region, at }: Attempt): string {
  if (answer === 'accepted') return t('accepted');
  if (boxAt(layout, region, at)?.origin === 'frozen') return t('frozen');
  if (answer === 'EpochNotMatch') return t('old epoch');
  if (answer === 'RegionNotFound') return t('no such Region');
  return answer === 'NotLeader' ? t('not the leader') : t('rejected');
}

/** A run of equal answers is named once. */
function putAnswers({ props: { narrow, isMarked }, layout, marks, placer }: Scene): void {
  let before = '';
  for (const { attempt, gap, hue, refs, to } of marks.attempts) {
    const answer = answerWords(layout, attempt);
    if (before === `${answer} ${gap.y} ${hue}`) continue;
    before = `${answer} ${gap.y} ${hue}`;
    const isBig = refs.some((ref) => isMarked(ref));
    const sizes = isBig ? sizesOf(narrow, true).slice(1) : [leastType(narrow)];
    const texts = isBig ? [t('rejected: {reason}', { reason: answer }), answer] : [answer];
    const stacks = texts.flatMap((text) =>
      sizes.map((size): Words[] => [{ text, size, hue, refs, ...(isBig && { weight: 600 }) }]),
    );
    const y = Math.min(to.y, gap.y + gap.height - 14);
    const near = { x: to.x + (attempt.answer === 'accepted' ? 1 : -1), y };
    placer.put({ stacks, area: gap, near, reach: 24 });
  }
}

/** A label that does not fit its bar stands beside it, because the space below is for the attempts. */
function putBarWords({ props, layout: { clients, ground }, placer }: Scene): void {
  for (const { bars, card, y } of clients.lanes) {
    placer.reserve(...bars.map(({ box }) => box));
    const area = { ...ground, y: card.y, height: card.height };
    for (const { label, labels, box, isMarked = false, refs = [] } of bars) {
      if (label !== null) continue;
      const stacks = sizesOf(props.narrow, isMarked)
        .slice(isMarked ? 1 : -1)
        .map((size): Words[] => [{ text: labels.at(-1) ?? '', size, weight: 600, refs }]);
      placer.put({
        stacks,
        area,
        near: { x: box.x + box.width / 2 + 1, y },
        reach: box.width / 2 + 24,
      });
    }
  }
}

export interface Milestone {
  readonly at: Micros;
  readonly name: string;
}

/** The instants that the axis names, the most important first. */
export function milestonesOf(facts: MergeFacts): Milestone[] {
  const { subject, boxes, errands, from, to, isUnderWay, splitAskedAt } = facts;
  if (subject === null) return [];
  const merge = subject.kind === 'merge' ? subject : null;
  const errand = errands.at(-1);
  const isOk = errand?.outcome?.status === 'ok';
  const instants: [Micros | null | undefined, string][] = [
    [merge?.frozenAt, t('Freeze')],
    [merge?.state === 'merged' ? merge.endedAt : null, t('Merge')],
    [merge?.state === 'rolled-back' ? merge.endedAt : null, t('Roll back')],
    [boxes.find(isSplitAfter(from))?.from, t('Split')],
    [merge?.doubts[0]?.at, t('Check')],
    [splitAskedAt, t('Split asked')],
    [isOk ? errand.to : null, errand?.isRead === true ? t('Answered') : t('Saved')],
    [isUnderWay ? to : null, t('Now')],
    [merge === null ? null : from, t('Order')],
  ];
  return instants.flatMap(([at, name]) => (typeof at === 'number' ? [{ at, name }] : []));
}

function putMilestones({ props: { facts, narrow, room }, layout, placer }: Scene): void {
  const size = leastType(narrow);
  const y = layout.axisY + (narrow ? 3 : 8);
  const area = { x: 0, y, width: room.width, height: 2 * Math.ceil(1.3 * size) };
  const named = new Set<Micros>();
  for (const { at, name } of milestonesOf(facts)) {
    if (named.has(at)) continue;
    named.add(at);
    const time = { text: at === facts.from ? '0' : duration(at - facts.from), size };
    const stacks = [[{ text: name, size, weight: 600 } as const, time]];
    const near = { x: layout.keys.x(at), y: centreOf(area).y };
    placer.put({ stacks, area, near, isCentered: true, reach: 0, margin: narrow ? 2 : 6 });
  }
}

export function wordsOf(props: MergeProps, layout: MergeLayout, marks: MergeMarks): PlacedLine[] {
  const scene = { props, layout, marks, placer: new Placer() };
  reserveMarks(scene);
  putBands(scene);
  putBoxes(scene);
  putArrowWords(scene);
  putBarWords(scene);
  putAnswers(scene);
  putMilestones(scene);
  return scene.placer.lines;
}
