// The SVG root that a figure is drawn in, and the primitives that all figures share, such as labels, tiles and arrows.

import type { ComponentProps, ReactNode } from 'react';
import type { Hue } from '../../../../projections/pictures/figures/kit/figure.ts';
import {
  centreOf,
  angleOf,
  segmentLength,
  type Box,
  type Point,
  type Segment,
} from '../../../drawing/geometry.ts';
import { Handle } from '../../../drawing/handle.tsx';
import { PATHS, type IconName } from '../../../components/icon.tsx';
import { textWidth } from '../../../../language/text-width.ts';
import type { Size } from '../../../components/use-size.ts';
import { highlightOnHover, useMarks } from '../../../state/selection/marks-store.ts';
import type { FigureHandle } from './drawing.ts';

interface FigureSvgProps extends Size {
  /** The drawing. It is hidden from screen readers, which get the figure's text version instead. */
  readonly children?: ReactNode;
  /** Draggable handles. They are rendered outside the SVG, so that screen readers can reach them. */
  readonly handles?: readonly FigureHandle[];
  readonly narrow?: boolean;
}

export function FigureSvg(props: FigureSvgProps) {
  const { width, height, children, handles = [], narrow = false } = props;
  return (
    <div className="figure-sheet" style={{ width }}>
      <svg width={width} height={height} aria-hidden="true">
        {children}
      </svg>
      {handles.map(({ control, spot, home, name }) => (
        <Handle
          key={control.name}
          control={control}
          spot={spot}
          home={home}
          name={name}
          narrow={narrow}
          within={width}
        />
      ))}
    </div>
  );
}

function useMarkable(refs: readonly string[]) {
  const isLit = useMarks(({ hovered }) => hovered !== null && refs.includes(hovered));
  const ref = useMarks(({ hues }) => refs.find((each) => each in hues)) ?? refs[0];
  if (ref === undefined) return {};
  return { 'data-ref': refs.join(' '), 'data-lit': isLit || undefined, ...highlightOnHover(ref) };
}

/** Wraps a part of a figure that a lesson's text can refer to. Hovering over the part or the text highlights both. */
export const Markable = ({ refs, children }: { refs: readonly string[]; children: ReactNode }) => (
  <g className="figure-thing" {...useMarkable(refs)}>
    {children}
  </g>
);

type HtmlMarkableProps = ComponentProps<'div'> & { refs: readonly string[] };

/** The equivalent of `Markable` for a figure that is laid out with CSS. */
export const HtmlMarkable = ({ refs, className = '', ...rest }: HtmlMarkableProps): ReactNode => (
  <div className={`figure-thing ${className}`} {...useMarkable(refs)} {...rest} />
);

interface HtmlBoxProps {
  /** The names by which a lesson can highlight this box (see `Markable`). */
  readonly refs?: readonly string[];
  readonly box: Box;
  /** The font size. */
  readonly size: number;
  readonly isMarked?: boolean;
  readonly children: ReactNode;
}

/**
 * Places an HTML shape from `ui/drawing` at a box in the SVG, in paint order. No enclosing group may have a transform,
 * because WebKit positions such HTML relative to the SVG's corner.
 */
export function HtmlBox({ refs = [], box, size, isMarked, children }: HtmlBoxProps): ReactNode {
  const { x: left, y: top, width, height } = box;
  return (
    <Markable refs={refs}>
      <foreignObject className="figure-placed" width={1} height={1}>
        <div
          style={{ left, top, width, height, fontSize: size }}
          data-marked={isMarked || undefined}
        >
          {children}
        </div>
      </foreignObject>
    </Markable>
  );
}

interface LabelProps extends Point {
  readonly text: string;
  readonly size: number;
  readonly weight?: 400 | 500 | 600 | 700;
  readonly anchor?: 'start' | 'middle' | 'end';
  /** Text is drawn in its hue's color. Use `on` for text on a solid tile of that hue. */
  readonly ink?: 'on' | 'muted' | undefined;
  readonly hue?: Hue | undefined;
}

/** One line of text, vertically centered on `y`. */
export function Label({ x, y, size, weight = 400, anchor, ink, hue, text }: LabelProps) {
  return (
    <text
      className="figure-label"
      x={x}
      y={y}
      fontSize={size}
      fontWeight={weight}
      textAnchor={anchor}
      data-ink={ink}
      data-tone={hue}
    >
      {text}
    </text>
  );
}

export const CenteredLabel = (props: LabelProps): ReactNode => (
  <Label anchor="middle" weight={600} {...props} />
);

export type TileStyle = 'solid' | 'soft' | 'outline' | 'dashed' | 'wash' | 'frame';

interface TileProps extends Box {
  readonly hue: Hue;
  /** `soft` is a pale fill with an outline, and `wash` is the same without one. A `frame` has no fill. */
  readonly look: TileStyle;
  readonly isMarked?: boolean;
  readonly radius?: number;
}

export function Tile({ hue, look, isMarked, radius = 5, x, y, width, height }: TileProps) {
  return (
    <rect
      className="figure-tile"
      x={x}
      y={y}
      width={Math.max(0, width)}
      height={Math.max(0, height)}
      rx={radius}
      data-tone={hue}
      data-look={look}
      data-marked={isMarked === true || undefined}
    />
  );
}

type LabeledTileProps = Omit<TileProps, keyof Box> & Omit<LabelProps, keyof Point> & { box: Box };

export const LabeledTile = ({ box, look, radius = 4, ...label }: LabeledTileProps): ReactNode => (
  <>
    <Tile {...box} hue={label.hue} look={look} radius={radius} />
    <CenteredLabel {...centreOf(box)} {...label} ink={look === 'solid' ? 'on' : undefined} />
  </>
);

interface TitleProps extends Partial<Point> {
  readonly width: number;
  readonly narrow: boolean;
  /** A hint on how to read the figure, shown beside the title if there is room. */
  readonly about: string | undefined;
  readonly children: string;
}

export function Title({ narrow, x = 2, y = narrow ? 9 : 14, width, about, children }: TitleProps) {
  const size = narrow ? 15 : 20;
  const after = textWidth(children, size, true) + 10;
  const aboutSize = Math.max(12, size - 5);
  return (
    <>
      <Label x={x} y={y} size={size} weight={600} text={children} />
      {about !== undefined && after + textWidth(about, aboutSize) <= width && (
        <Label x={x + after} y={y + 1} size={aboutSize} ink="muted" text={about} />
      )}
    </>
  );
}

export interface BadgeProps extends Point {
  readonly icon: IconName;
  readonly hue: Hue;
  readonly radius?: number;
}

/** Marks an instant with a cross for a refusal, a check for a success, or a clock for a timeout. */
export function Badge({ x, y, icon, hue, radius = 12 }: BadgeProps) {
  return (
    <g className="figure-badge" data-tone={hue} transform={`translate(${x} ${y})`}>
      <circle r={radius} />
      <path d={PATHS[icon]} transform={`scale(${radius / 12}) translate(-8 -8)`} />
    </g>
  );
}

interface LineProps extends Segment {
  readonly kind: 'faint' | 'thin' | 'dotted' | 'dashed' | 'strong' | 'heavy';
}

export function Line({ from, to, kind }: LineProps): ReactNode {
  return (
    <line className="figure-line" data-kind={kind} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
  );
}

interface ArrowProps extends Segment {
  readonly hue: Hue;
  readonly weight?: number;
  readonly isDashed?: boolean;
}

export function Arrow({ from, to, hue, weight = 2, isDashed }: ArrowProps) {
  const length = segmentLength({ from, to });
  const head = Math.min(length, 5 + 2.5 * weight);
  return (
    <g
      className="figure-arrow"
      data-tone={hue}
      transform={`translate(${from.x} ${from.y}) rotate(${angleOf({ from, to })})`}
    >
      <line
        x2={length - head}
        strokeWidth={weight}
        strokeDasharray={isDashed === true ? '5 4' : undefined}
      />
      <path d={`M${length} 0l${-head} ${-head / 2}v${head}z`} />
    </g>
  );
}

const BALLOTS = {
  given: { hue: 'election', icon: 'check' },
  'on-its-way': { hue: 'election', icon: 'check' },
  refused: { hue: 'fault', icon: 'close' },
  asked: { hue: 'election', icon: 'send' },
  missing: { hue: 'cloth', icon: null },
} as const;

interface BallotProps extends Box {
  readonly state: keyof typeof BALLOTS;
  readonly size: number;
  readonly isMarked?: boolean;
  readonly children?: string | undefined;
}

/** One vote as a round token, or the empty slot for one. Its label goes beside it, or on it if the box is too narrow. */
export function Ballot({ state, size, isMarked, children, ...box }: BallotProps): ReactNode {
  const { hue, icon } = BALLOTS[state];
  const radius = Math.min(box.width, box.height) / 2;
  const isSolid = state === 'given' || state === 'refused';
  const after = 2 * radius + size / 2;
  const isBeside = children !== undefined && after + textWidth(children, size, true) <= box.width;
  const x = box.x + (isBeside ? radius : box.width / 2);
  const y = box.y + box.height / 2;
  return (
    <g
      className="figure-ballot"
      data-tone={hue}
      data-solid={isSolid || undefined}
      data-marked={isMarked || undefined}
    >
      <circle cx={x} cy={y} r={radius} />
      {icon !== null && (isBeside || children === undefined) && (
        <path
          d={PATHS[icon]}
          transform={`translate(${x} ${y}) scale(${radius / 13}) translate(-8 -8)`}
        />
      )}
      {children !== undefined && (
        <Label
          x={isBeside ? box.x + after : x}
          y={y}
          size={size}
          weight={isSolid || isMarked ? 600 : 400}
          anchor={isBeside ? 'start' : 'middle'}
          hue={hue}
          ink={isSolid && !isBeside ? 'on' : undefined}
          text={children}
        />
      )}
    </g>
  );
}
