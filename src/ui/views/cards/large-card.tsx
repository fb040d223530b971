// The frame that all large cards share: a button with a ground and a focus ring, and slots for a heading and for boxes.

import type { ReactNode } from 'react';
import type { HasWrite } from '../../../projections/raft/writes.ts';
import type { Box } from '../../kit/geometry.ts';
import { button } from '../../kit/press.ts';

/** How the card stands to a lesson's question: it can be clicked, was chosen, or is the right answer. */
export type CardPart = 'option' | 'chosen' | 'right' | null;

interface Props {
  readonly node: string;
  readonly label: string;
  readonly box: Box;
  /** Each of these chooses a `learn-` class of cards.css, such as `learn-leader`. */
  readonly looks?: readonly string[];
  /** A card of a partition glides to its side of the picture. */
  readonly isInPartition?: boolean;
  readonly isHatched?: boolean;
  /** The style sheets choose smaller type by these. */
  readonly sizes: Readonly<Partial<Record<'compact' | 'narrow' | 'row', boolean>>>;
  readonly part?: CardPart;
  /** The focus ring's distance from the ground, and the radius of its corners. */
  readonly ring: { readonly gap: number; readonly radius: number };
  readonly onChoose: (node: string, isShifted: boolean) => void;
  readonly heading: ReactNode;
  readonly children?: ReactNode;
}

export function LargeCard(props: Props) {
  const { node, box, looks = [], isInPartition = false, sizes, ring, onChoose } = props;
  const { x, y, width, height } = box;
  const classes = ['card', ...looks].map((look) => `learn-${look}`).join(' ');
  return (
    <g
      className={isInPartition ? `${classes} partition-card` : classes}
      // Only a transform in CSS can have a transition in every browser.
      style={isInPartition ? { transform: `translate(${x}px, ${y}px)` } : undefined}
      transform={isInPartition ? undefined : `translate(${x} ${y})`}
      aria-label={props.label}
      data-node={node}
      data-compact={sizes.compact || undefined}
      data-narrow={sizes.narrow || undefined}
      data-row={sizes.row || undefined}
      data-part={props.part ?? undefined}
      {...button(({ shiftKey }) => onChoose(node, shiftKey))}
    >
      <rect
        className="learn-ring"
        x={-ring.gap}
        y={-ring.gap}
        width={width + 2 * ring.gap}
        height={height + 2 * ring.gap}
        rx={ring.radius}
      />
      <rect className="learn-ground" width={width} height={height} rx={6} />
      {props.isHatched && (
        <>
          <rect className="card-hatch" width={width} height={height} rx={6} />
          <rect className="learn-plate" x={9} y={9} width={width - 18} height={height - 18} />
        </>
      )}
      {props.heading}
      {props.children}
    </g>
  );
}

interface CardBoxProps {
  /** Its place is measured from the card's corner. */
  readonly place: Box;
  readonly has: HasWrite | 'leads';
  /** The index of the log entry that it shows, if it shows one. */
  readonly index?: number;
  readonly children: ReactNode;
}

/** The box of one write or entry. It is an empty outline if the store lacks it. */
export function CardBox({ place: { x, y, width, height }, has, index, children }: CardBoxProps) {
  return (
    <g
      className={`learn-write learn-has-${has}`}
      data-index={index}
      transform={`translate(${x} ${y})`}
    >
      <rect width={width} height={height} rx={3} />
      {children}
      {has !== 'no' && <path className="learn-foot" d={`M0 ${height}H${width}`} />}
    </g>
  );
}
