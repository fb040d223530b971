// Geometry functions for points, boxes and line segments, used by all pictures.

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export interface Segment {
  readonly from: Point;
  readonly to: Point;
}

export const centreOf = (box: Box): Point => ({
  x: box.x + box.width / 2,
  y: box.y + box.height / 2,
});

/** Expands the box by `dx` on the left and right, and by `dy` at the top and bottom. */
export const grown = ({ x, y, width, height }: Box, dx: number, dy: number = dx): Box => ({
  x: x - dx,
  y: y - dy,
  width: width + 2 * dx,
  height: height + 2 * dy,
});

export function boundingBox(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return { x, y, width: right - x, height: bottom - y };
}

/** The bounding box of a circle. */
export const around = ({ x, y }: Point, radius: number): Box =>
  grown({ x, y, width: 0, height: 0 }, radius);

/** The box of a segment that does not run leftward, widened by `margin` on both sides. */
export const corridorOf = ({ from, to }: Segment, margin: number): Box => ({
  x: from.x - margin,
  y: Math.min(from.y, to.y),
  width: to.x - from.x + 2 * margin,
  height: Math.abs(to.y - from.y),
});

export const mix = (from: number, to: number, fraction: number): number =>
  from * (1 - fraction) + to * fraction;

export const segmentLength = ({ from, to }: Segment): number =>
  Math.hypot(to.x - from.x, to.y - from.y);

/** The point at `fraction` along a segment, where 0 is `from` and 1 is `to`. */
export const along = ({ from, to }: Segment, fraction: number): Point => ({
  x: from.x + (to.x - from.x) * fraction,
  y: from.y + (to.y - from.y) * fraction,
});

/** The segment's direction in degrees, clockwise from the x-axis as in SVG. */
export const angleOf = ({ from, to }: Segment): number =>
  (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;

/** Clips a segment to a box (Liang–Barsky). Returns [enter, leave] as fractions from 0 to 1, or null if it misses. */
export function insidePart({ from, to }: Segment, box: Box): readonly [number, number] | null {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  let enter = 0;
  let leave = 1;
  // Each side of the box requires that `fraction * rate <= slack`.
  const sides: readonly (readonly [rate: number, slack: number])[] = [
    [-dx, from.x - box.x],
    [dx, box.x + box.width - from.x],
    [-dy, from.y - box.y],
    [dy, box.y + box.height - from.y],
  ];
  for (const [rate, slack] of sides) {
    if (rate === 0 && slack < 0) return null;
    if (rate < 0) enter = Math.max(enter, slack / rate);
    if (rate > 0) leave = Math.min(leave, slack / rate);
  }
  return enter < leave ? [enter, leave] : null;
}

/** A box's left and right edges. */
export const sidesOf = ({ x, y, width, height }: Box): Segment[] =>
  [x, x + width].map((edge) => ({ from: { x: edge, y }, to: { x: edge, y: y + height } }));

export const crosses = (segment: Segment, box: Box): boolean => insidePart(segment, box) !== null;

export const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** Whether `inner` lies entirely within `outer`. */
export const isWithin = (inner: Box, outer: Box): boolean =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  inner.x + inner.width <= outer.x + outer.width &&
  inner.y + inner.height <= outer.y + outer.height;
