// A message as a mark: its body, its head in the direction of travel, its sign. The paths are the same for the ring and for
// canvases. Drawn around (0, 0), heading right; the caller moves and turns them.

import type { MessageLook } from './message-look.ts';

export interface MarkPart {
  readonly d: string;
  readonly fill: 'tone' | 'paper' | null;
  readonly line?: 'tone' | 'paper';
  readonly width?: number;
  readonly dashes?: readonly number[];
  /** It points the way. Signs stay upright. */
  readonly turns?: boolean;
  readonly faint?: boolean;
}

const bar = (x: number, y: number, width: number, height: number): string =>
  `M${x} ${y}h${width}v${height}h${-width}z`;

/** A mark of a smaller radius has a small head, and no sign where it is doomed. */
const SMALL = 6;

/** From the outside in. Of the smallest marks only the body can be seen. */
export function markParts(look: MessageLook, r: number): MarkPart[] {
  if (look.body === 'tick') {
    const half = look.filled ? 4 : 2.5;
    const ground = bar(-3, -half - 2, 6, half * 2 + 4);
    return [
      { d: ground, fill: 'paper', turns: true },
      { d: bar(-1, -half, 2, half * 2), fill: 'tone', turns: true, faint: look.doomed },
    ];
  }
  const hollow = !look.filled || look.doomed;
  const outline = { fill: 'paper', line: 'tone', width: r < 4 ? 1.2 : 1.8 } as const;
  const body: MarkPart = {
    d: bodyPath(look.body, hollow && r >= SMALL ? r - 0.9 : r),
    ...(hollow ? outline : { fill: 'tone' }),
    ...(look.doomed && { dashes: [3, 2.6] }),
  };
  if (r < 4) return [body];
  const halo = { fill: 'paper', line: 'paper', width: 5 } as const;
  const head = headPath(r, hollow);
  return [
    { d: head, ...halo, turns: true },
    { d: bodyPath(look.body, r), ...halo },
    { d: head, fill: 'tone', turns: true },
    body,
    ...signParts(look, r, hollow ? 'tone' : 'paper'),
    ...(hollow ? [] : beads(look.beads, r)),
  ];
}

/** A teardrop for filled bodies, a head of its own for hollow ones. */
function headPath(r: number, hollow: boolean): string {
  const [long, wide] = r < SMALL ? [4.5, 3.2] : [8, 5];
  if (hollow) return `M${r + 0.5} ${-wide}l${long} ${wide}l${-long} ${wide}z`;
  const x = r * 0.55;
  const y = r * 0.83;
  return `M${x} ${-y}L${r + 7} 0L${x} ${y}z`;
}

function bodyPath(body: MessageLook['body'], r: number): string {
  const d = r * 1.22;
  if (body === 'diamond') return `M0 ${-d}L${d} 0L0 ${d}L${-d} 0z`;
  if (body === 'square') return rounded(r * 0.9, r * 0.9, 2);
  if (body === 'box') return rounded(r * 1.9, r * 0.8, 4);
  return `M${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0z`;
}

/** A box around (0, 0) with round corners. */
function rounded(x: number, y: number, c: number): string {
  const across = 2 * (x - c);
  const down = 2 * (y - c);
  const top = `M${c - x} ${-y}h${across}q${c} 0 ${c} ${c}v${down}q0 ${c} ${-c} ${c}`;
  return `${top}h${-across}q${-c} 0 ${-c} ${-c}v${-down}q0 ${-c} ${c} ${-c}z`;
}

function signParts({ sign, doomed }: MessageLook, r: number, line: 'tone' | 'paper'): MarkPart[] {
  if (sign === null || (doomed && r < SMALL)) return [];
  const arm = r * 0.42;
  const k = r / 9;
  const paths = {
    '+': `M${-arm} 0H${arm}M0 ${-arm}V${arm}`,
    '−': `M${-arm} 0H${arm}`,
    '→': `M${-arm} 0H${arm}M0 ${-arm}L${arm} 0L0 ${arm}`,
    // Shapes, not words: the label beside the mark and the legend name them.
    '?': `M${-2.4 * k} ${-2.2 * k}a${2.5 * k} ${2.3 * k} 0 1 1 ${3.6 * k} ${2.1 * k}Q0 ${0.6 * k} 0 ${1.5 * k}M0 ${4.1 * k}v.1`,
    r: `M${-1.4 * k} ${3.4 * k}v${-5 * k}M${-1.4 * k} ${-0.2 * k}q${0.8 * k} ${-1.6 * k} ${2.8 * k} ${-1.4 * k}`,
  };
  return [{ d: paths[sign], fill: null, line, width: r < 6 ? 1.2 : 1.8 }];
}

/** Up to five entries that it carries. */
function beads(count: number, r: number): MarkPart[] {
  const shown = Math.min(count, 5);
  const pitch = Math.min(4.4, (2 * r - 4) / shown);
  const width = Math.min(3, pitch - 0.8);
  return Array.from({ length: shown }, (_, i) => ({
    d: bar((i - (shown - 1) / 2) * pitch - width / 2, -2.5, width, 5),
    fill: 'paper',
    turns: true,
  }));
}
