// Threads and messages on the canvas. A thread is a hairline that takes the colour of what travels on it; a message is
// the same mark as in the ring, smaller.

import { markParts } from '../ring/mark-shapes.ts';
import type { MessageLook, Tone } from '../ring/message-look.ts';
import { cross, type Pen, type Token } from './pen.ts';
import { spotOn, type Spot } from '../ring/message-path.ts';
import type { Way } from './weave-layout.ts';

export type ThreadLook = 'idle' | 'down' | 'cut' | Tone;

export interface ThreadModel {
  readonly way: Way;
  readonly look: ThreadLook;
}

const PLAIN: Partial<Record<ThreadLook, { color: Token; width: number; dash: number[] }>> = {
  idle: { color: 'line2', width: 1, dash: [] },
  down: { color: 'line2', width: 1, dash: [2, 4] },
  cut: { color: 'fa', width: 1.5, dash: [4, 4] },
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
  ctx.strokeStyle = ink.fa;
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

/** The same shapes again and again. */
const paths = new Map<string, Path2D>();

function pathOf(d: string): Path2D {
  const known = paths.get(d);
  if (known !== undefined) return known;
  const path = new Path2D(d);
  paths.set(d, path);
  return path;
}

export function paintMessage({ ctx, ink }: Pen, { way, part, look, radius }: FlyingModel): Spot {
  const spot = spotOn(way, part);
  const isAnswer = look.filled && look.beads === 0 && look.tone === 're';
  const colours = { tone: ink[look.doomed ? 'fa' : look.tone], paper: ink.paper };
  for (const mark of markParts(look, isAnswer ? radius * 0.8 : radius)) {
    ctx.save();
    ctx.translate(spot.x, spot.y);
    ctx.lineCap = mark.dashes === undefined ? 'round' : 'butt';
    ctx.lineJoin = 'round';
    if (mark.turns) ctx.rotate((spot.heading * Math.PI) / 180);
    if (mark.faint) ctx.globalAlpha = 0.5;
    if (mark.fill !== null) {
      ctx.fillStyle = colours[mark.fill];
      ctx.fill(pathOf(mark.d));
    }
    if (mark.line !== undefined) {
      ctx.strokeStyle = colours[mark.line];
      ctx.lineWidth = mark.width ?? 1;
      ctx.setLineDash([...(mark.dashes ?? [])]);
      ctx.stroke(pathOf(mark.d));
    }
    ctx.restore();
  }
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
