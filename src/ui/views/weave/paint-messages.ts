// Threads and messages on the canvas. A thread is a hairline that takes the colour of what travels on it; a message is
// the same mark as in the ring, smaller.

import { markParts, type MarkPart } from '../../drawing/mark-shapes.ts';
import type { MessageLook, Tone } from '../../drawing/message-look.ts';
import { cross, type Pen, type Token } from './pen.ts';
import { spotOn, type Spot } from '../../drawing/message-path.ts';
import type { Way } from './weave-layout.ts';

export type ThreadLook = 'idle' | 'down' | 'cut' | Tone;

export interface ThreadModel {
  readonly way: Way;
  readonly look: ThreadLook;
}

const PLAIN: Partial<Record<ThreadLook, { color: Token; width: number; dash: number[] }>> = {
  idle: { color: 'line2', width: 1, dash: [] },
  down: { color: 'line2', width: 1, dash: [2, 4] },
  cut: { color: 'fault', width: 1.5, dash: [4, 4] },
};

export function paintThread({ ctx, ink }: Pen, { way, look }: ThreadModel): void {
  const { color, width, dash } = PLAIN[look] ?? { color: look as Tone, width: 1.5, dash: [] };
  const [start, turn, back, end] = way;
  if (start === undefined || turn === undefined || back === undefined || end === undefined) return;
  ctx.strokeStyle = ink[color];
  ctx.lineWidth = width;
  ctx.setLineDash(dash);
  ctx.beginPath();
  ctx.moveTo(start.x, start.y + 0.5);
  ctx.arcTo(turn.x + 0.5, turn.y + 0.5, back.x + 0.5, back.y + 0.5, 3);
  ctx.arcTo(back.x + 0.5, back.y + 0.5, end.x, end.y + 0.5, 3);
  ctx.lineTo(end.x, end.y + 0.5);
  ctx.stroke();
  ctx.setLineDash([]);
}

/** Where a thread that crossed the tear ends, on both edges: four hairs. */
export function paintFray({ ctx, ink }: Pen, x: number, y: number, down: 1 | -1): void {
  ctx.strokeStyle = ink.fault;
  ctx.lineWidth = 1.5;
  ctx.beginPath();
  ctx.moveTo(x, y - 10 * down);
  ctx.lineTo(x, y);
  ctx.stroke();
  ctx.lineWidth = 1;
  ctx.beginPath();
  for (const [dx, dy] of HAIRS) {
    ctx.moveTo(x, y);
    ctx.quadraticCurveTo(x + dx * 0.2, y + dy * 0.6 * down, x + dx, y + dy * down);
  }
  ctx.stroke();
}

const HAIRS: readonly (readonly [number, number])[] = [
  [-5, 13],
  [-1.5, 17],
  [2, 15],
  [5.5, 12],
];

export interface FlyingModel {
  readonly way: Way;
  /** 0 to 1 of its way. */
  readonly part: number;
  readonly look: MessageLook;
  readonly radius: number;
}

type Mark = readonly { readonly shape: MarkPart; readonly path: Path2D }[];

/** There are few different marks, and every frame draws them again. */
const marks = new Map<string, Mark>();

function markOf(look: MessageLook, radius: number): Mark {
  const key = `${look.body} ${look.filled} ${look.sign} ${look.beads} ${look.doomed} ${radius}`;
  const known = marks.get(key);
  if (known !== undefined) return known;
  const mark = markParts(look, radius).map((shape) => ({ shape, path: new Path2D(shape.d) }));
  marks.set(key, mark);
  return mark;
}

export function paintMessage({ ctx, ink }: Pen, { way, part, look, radius }: FlyingModel): Spot {
  const spot = spotOn(way, part);
  const isAnswer = look.filled && look.beads === 0 && look.tone === 'replication';
  const colours = { tone: ink[look.doomed ? 'fault' : look.tone], paper: ink.paper };
  const heading = (spot.heading * Math.PI) / 180;
  let turned = 0;
  // Saving the canvas state costs more than drawing a part, so all parts share one.
  ctx.save();
  ctx.translate(spot.x, spot.y);
  ctx.lineJoin = 'round';
  for (const { shape, path } of markOf(look, isAnswer ? radius * 0.8 : radius)) {
    const angle = shape.turns ? heading : 0;
    if (angle !== turned) ctx.rotate(angle - turned);
    turned = angle;
    ctx.globalAlpha = shape.faint ? 0.5 : 1;
    if (shape.fill !== null) {
      ctx.fillStyle = colours[shape.fill];
      ctx.fill(path);
    }
    if (shape.line === undefined) continue;
    ctx.strokeStyle = colours[shape.line];
    ctx.lineWidth = shape.width ?? 1;
    ctx.lineCap = shape.dashes === undefined ? 'round' : 'butt';
    if (shape.dashes !== undefined) ctx.setLineDash([...shape.dashes]);
    ctx.stroke(path);
    if (shape.dashes !== undefined) ctx.setLineDash([]);
  }
  ctx.restore();
  return spot;
}

/** Around a message that you hold, or (dotted) delayed. */
export function paintRing({ ctx, ink }: Pen, { x, y }: Spot, r: number, dotted: boolean): void {
  ctx.strokeStyle = ink.ink;
  ctx.lineWidth = dotted ? 1.6 : 2;
  if (dotted) ctx.setLineDash([1.5, 3]);
  ctx.beginPath();
  ctx.arc(x, y, r + 3.5, 0, 2 * Math.PI);
  ctx.stroke();
  ctx.setLineDash([]);
}

/** The place where a doomed message will end. */
export function paintEnd(pen: Pen, way: Way, part: number): void {
  const { x, y } = spotOn(way, part);
  cross(pen, x, y, 5);
}
