// Finds the element that a lesson step asks the student to act on, and a free spot beside it for the action's button. It
// measures the DOM, so it works with every picture.
// Untranslated file: these are selectors.

import { pairs, range } from 'd3';
import type { Size } from '../../components/use-size.ts';
import {
  around,
  boundingBox,
  centreOf,
  grown,
  overlaps,
  isWithin,
  type Box,
  type Point,
  type Segment,
} from '../../drawing/geometry.ts';
import { beside, either, inside, Placer, type Positions } from '../../drawing/placer.ts';
import { selectorOf } from './mark-places.ts';

const CONTROLS = 'input, select, [role="slider"], [role="switch"]';
const LINES = '.wire > path:first-child, .cluster-tear, .grid-tear, .figure-arrow > line';
const SHAPES = '[data-names]:not(g), .store-card, .figure-tile, .key-tile, button';
/** The space between the action button and its target, in pixels. */
const GAP = 8;
/** How far above or below its target the button may be placed. */
const REACH = 60;
/** Curves are approximated by straight segments of at most this length. */
const SEGMENT_LENGTH = 16;

export function boxOf(element: Element | Range): Box {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, width, height };
}

/**
 * Returns an element's box. For a link, this is a small box around its midpoint. For a figure's group that contains
 * HTML, it is the box of that HTML, because the group's own box extends to the figure's corner.
 */
function outlineOf(subject: Element): Box {
  const wire = subject.querySelector<SVGPathElement>('.wire-hit');
  if (wire === null) return boxOf(subject.querySelector('.figure-placed > div') ?? subject);
  const middle = wire.getPointAtLength(wire.getTotalLength() / 2);
  return around(middle.matrixTransform(wire.getScreenCTM() ?? undefined), 12);
}

function elementsOf(ref: string, stage: Element): Element[] {
  const selector = selectorOf(ref);
  if (selector === null) return [];
  return [...stage.querySelectorAll(`${selector}, .figure-thing[data-ref~='${ref}']`)];
}

/** Returns a box for each visible occurrence of the target. */
const boxesOf = (ref: string, stage: Element): Box[] =>
  elementsOf(ref, stage)
    .map(outlineOf)
    .filter((box) => box.width > 0 && isWithin(around(centreOf(box), 0), boxOf(stage)));

/** Returns the box around the target's first occurrence and any adjacent ones, such as the versions of a key. */
export function targetBox(ref: string, stage: Element): Box | null {
  const [first, ...others] = boxesOf(ref, stage);
  if (first === undefined) return null;
  return others.reduce(
    (all, box) => (overlaps(grown(all, GAP), box) ? boundingBox([all, box]) : all),
    first,
  );
}

/**
 * Returns the box for the outline that is drawn around an action's target. The box is padded to leave room for a
 * highlight, unless the padding would make it cross text or extend beyond the picture.
 */
export function ringAround(subject: Box, stage: Element): Box {
  const wide = grown(subject, GAP - 1);
  const isCrowded = textBoxesIn(stage).some((box) => overlaps(box, wide) && !isWithin(box, wide));
  return isCrowded || !isWithin(wide, boxOf(stage)) ? grown(subject, 2) : wide;
}

/** Whether a click hit the target. The position is checked too, because a store's cards are not its DOM children. */
export function isClickOn(ref: string, stage: Element, event: MouseEvent): boolean {
  const { target, detail } = event;
  if (!(target instanceof Element) || !stage.contains(target) || target.closest(CONTROLS))
    return false;
  // A click from the keyboard has no coordinates, so use the element's center.
  const point = around(detail === 0 ? centreOf(boxOf(target)) : event, 0);
  return (
    elementsOf(ref, stage).some((subject) => subject.contains(target)) ||
    boxesOf(ref, stage).some((box) => isWithin(point, box))
  );
}

function textBoxesIn(stage: Element): Box[] {
  const texts = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT);
  const text = document.createRange();
  const boxes: Box[] = [];
  while (texts.nextNode() !== null) {
    if (texts.currentNode.parentElement?.closest('.step-target, .unseen')) continue;
    text.selectNode(texts.currentNode);
    boxes.push(grown(boxOf(text), 2));
  }
  return boxes;
}

/** Returns the picture's lines, such as links, arrows and partition borders, as segments in window coordinates. */
const linesIn = (stage: Element): Segment[] =>
  [...stage.querySelectorAll<SVGGeometryElement>(LINES)].flatMap((path) => {
    const length = path.getTotalLength();
    const matrix = path.getScreenCTM() ?? undefined;
    const points = range(0, length + SEGMENT_LENGTH, SEGMENT_LENGTH).map((at) =>
      path.getPointAtLength(at).matrixTransform(matrix),
    );
    return pairs(points, (from, to) => ({ from, to }));
  });

/** Places a button that cannot go beside a target, at the lowest free position along the right or left edge. */
export function positionAtEdge(size: Size, stage: Element): Point {
  const area = grown(boxOf(stage), -GAP);
  const corner = { x: area.x + area.width - size.width, y: area.y + area.height - size.height };
  const spots: Point[] = [];
  for (let { y } = corner; y >= area.y; y -= GAP) spots.push({ x: corner.x, y }, { x: area.x, y });
  const texts = textBoxesIn(stage);
  const clearOf = (boxes: readonly Box[], lines?: Segment[]) =>
    new Placer(area, boxes, lines).place([size], () => spots);
  return clearOf([...texts, ...boxesIn(stage, SHAPES)], linesIn(stage)) ?? clearOf(texts) ?? corner;
}

const boxesIn = (stage: Element, selector: string): Box[] =>
  [...stage.querySelectorAll(`:is(${selector}):not(.step-target *)`)].map(boxOf);

/**
 * Finds a spot for the button near its target, preferably empty. Null if every spot covers text, a control or a line. A
 * presentation has room at its edges, so there the button never covers part of a neighboring shape either.
 */
export function positionBeside(subject: Box, size: Size, stage: Element): Point | null {
  // Avoid text and controls. A presentation's whole caption counts, or the button could look like part of a sentence.
  const avoided = [...textBoxesIn(stage), ...boxesIn(stage, `${CONTROLS}, .present-words`)];
  // A shape that contains the target is background, so the button may cover it.
  const shapes = boxesIn(stage, SHAPES).filter((box) => !isWithin(subject, box));
  const sides = beside(grown(subject, GAP / 2, GAP), 'above', 'below', 'right', 'left');
  const near = inside(grown(subject, size.width + GAP, REACH));
  const box = grown(subject, GAP / 2);
  const corners = beside(box, 'above-right', 'above-left', 'below-right', 'below-left');
  const onTarget = inside(grown(subject, -4));
  const lines = linesIn(stage);
  const place = (obstacles: Box[], spots: Positions) =>
    new Placer(boxOf(stage), obstacles, lines).place([size], spots);
  return (
    place([subject, ...avoided, ...shapes], either(sides, near, corners)) ??
    place(avoided, stage.matches('.present') ? onTarget : either(onTarget, sides, near))
  );
}
