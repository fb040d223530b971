// Defines the drawing primitives of an experiment's chart, as plain data. The page renders them in its theme, and
// `svg-text.ts` writes them to a file.

/** The page's color tokens, with their light theme values for use in exported files. */
export const PAINTS = {
  paper: '#fbfaf7',
  panel: '#f4f2ec',
  raised: '#ffffff',
  line: '#dedad0',
  line2: '#bdb6a8',
  cloth: '#e4e0d6',
  ink: '#1b1f24',
  ink2: '#3b424a',
  muted: '#5b636c',
  election: '#6a1b8a',
  'election-text': '#6a1b8a',
  replication: '#2a55cf',
  'replication-text': '#2a55cf',
  lock: '#b5790a',
  'lock-text': '#8a5a00',
  commit: '#2b9b84',
  'commit-text': '#12705d',
  fault: '#ae1410',
  'fault-text': '#ae1410',
  term2: '#d783c4',
} as const;

export type Paint = keyof typeof PAINTS;

export interface ChartSize {
  readonly width: number;
  readonly height: number;
}

export interface ChartPoint {
  readonly x: number;
  readonly y: number;
}

export interface ChartMarkStyle {
  readonly fill?: Paint;
  readonly stroke?: Paint;
  readonly strokeWidth?: number;
  readonly dash?: readonly number[];
  readonly opacity?: number;
}

/** A text label, centered vertically on `y`. */
export interface TextMark extends ChartPoint {
  readonly kind: 'text';
  readonly text: string;
  readonly size: number;
  readonly fill: Paint;
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly isBold?: boolean;
}

export type ChartMark =
  | TextMark
  /** `at` translates the path's origin to that position. */
  | (ChartMarkStyle & { readonly kind: 'path'; readonly d: string; readonly at?: ChartPoint })
  | (ChartMarkStyle & ChartPoint & { readonly kind: 'circle'; readonly radius: number })
  | (ChartMarkStyle & ChartPoint & ChartSize & { readonly kind: 'rect'; readonly radius?: number });

export interface Drawing extends ChartSize {
  /** The shapes to draw, from back to front. */
  readonly marks: readonly ChartMark[];
}

/** Rounds to a tenth of a pixel, which looks exact and keeps files small. */
export const rounded = (pixels: number): number => Math.round(pixels * 10) / 10;

export const lineMark = (from: ChartPoint, to: ChartPoint, style: ChartMarkStyle): ChartMark => ({
  kind: 'path',
  d: `M${rounded(from.x)},${rounded(from.y)}L${rounded(to.x)},${rounded(to.y)}`,
  ...style,
});

export const textMark = (
  text: string,
  { x, y }: ChartPoint,
  style: Pick<TextMark, 'size' | 'fill' | 'anchor' | 'isBold'>,
): TextMark => ({ kind: 'text', x, y, text, ...style });

export type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Returns the attributes of a mark's SVG element, by their DOM names. The mark's kind is the tag name. */
export function attributesOf(mark: ChartMark, colorOf: (paint: Paint) => string): Attributes {
  if (mark.kind === 'text')
    return {
      x: rounded(mark.x),
      // Center the text manually, because not every SVG viewer supports `dominant-baseline`.
      y: rounded(mark.y + mark.size * 0.36),
      fill: colorOf(mark.fill),
      fontSize: mark.size,
      fontWeight: mark.isBold === true ? 600 : undefined,
      textAnchor: mark.anchor,
    };
  return {
    ...geometryOf(mark),
    fill: mark.fill === undefined ? 'none' : colorOf(mark.fill),
    stroke: mark.stroke && colorOf(mark.stroke),
    strokeWidth: mark.strokeWidth,
    strokeDasharray: mark.dash?.join(' '),
    opacity: mark.opacity,
  };
}

function geometryOf(mark: Exclude<ChartMark, TextMark>): Attributes {
  switch (mark.kind) {
    case 'path':
      return {
        d: mark.d,
        transform: mark.at && `translate(${rounded(mark.at.x)},${rounded(mark.at.y)})`,
        strokeLinecap: 'round',
        strokeLinejoin: 'round',
      };
    case 'circle':
      return { cx: rounded(mark.x), cy: rounded(mark.y), r: mark.radius };
    case 'rect':
      return {
        x: rounded(mark.x),
        y: rounded(mark.y),
        width: rounded(mark.width),
        height: rounded(mark.height),
        rx: mark.radius,
      };
  }
}

export const PILL_HEIGHT = 30;

/** Draws bold, light text on a dark pill centered at `x`, `y`. */
export function pillMarks(
  text: string,
  size: number,
  { x, y }: ChartPoint,
  width: number,
): ChartMark[] {
  const radius = PILL_HEIGHT / 2;
  const corner = { x: x - width / 2, y: y - radius };
  return [
    { kind: 'rect', ...corner, width, height: PILL_HEIGHT, radius, fill: 'ink' },
    textMark(text, { x, y }, { size, fill: 'paper', anchor: 'middle', isBold: true }),
  ];
}
