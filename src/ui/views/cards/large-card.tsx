// The frame that all large cards share: a button with a ground and a focus ring, and slots for a heading and for boxes.

import type { ReactNode } from 'react';
import type { HasWrite } from '../../../projections/raft/writes.ts';
import { grown, type Box } from '../../drawing/geometry.ts';
import { button } from '../../drawing/press.ts';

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
  /** The width of the hatched border of a store that is down. */
  readonly hatch?: number;
  /** The style sheet of a partition chooses smaller type for a card that is one row high. */
  readonly isRow?: boolean;
  /** Its name in the legend. */
  readonly mark?: string;
  readonly part?: CardPart;
  readonly isSelected?: boolean | undefined;
  readonly onChoose: (node: string, isShifted: boolean) => void;
  readonly heading: ReactNode;
  readonly children?: ReactNode;
}

export function LargeCard(props: Props) {
  const { node, box, looks = [], isInPartition = false, hatch = 0, onChoose } = props;
  const { x, y, width, height } = box;
  // The cards of a partition stand closer together.
  const ring = grown({ x: 0, y: 0, width, height }, isInPartition ? 3.5 : 5);
  const classes = ['card', ...looks].map((look) => `learn-${look}`).join(' ');
  return (
    <g
      className={`${classes} ${isInPartition ? 'partition-card' : 'card'}`}
      // Only a transform in CSS can have a transition in every browser.
      style={isInPartition ? { transform: `translate(${x}px, ${y}px)` } : undefined}
      transform={isInPartition ? undefined : `translate(${x} ${y})`}
      aria-label={props.label}
      data-node={node}
      aria-pressed={props.isSelected}
      data-mark={props.mark}
      data-row={props.isRow || undefined}
      data-part={props.part ?? undefined}
      {...button(({ shiftKey }) => onChoose(node, shiftKey))}
    >
      <rect className="card-focus" {...ring} rx={10} />
      <rect className="learn-ground" width={width} height={height} rx={6} />
      {hatch > 0 && (
        <>
          <rect className="card-hatch" width={width} height={height} rx={6} />
          <rect
            className="learn-plate"
            x={hatch}
            y={hatch}
            width={width - 2 * hatch}
            height={height - 2 * hatch}
          />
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
  /** The key that it shows, if it shows one. */
  readonly name?: string;
  /** Its name in the legend. */
  readonly mark?: string | undefined;
  readonly children: ReactNode;
}

/** The box of one write or entry. It is an empty outline if the store lacks it. */
export function CardBox({ place, has, index, name, mark, children }: CardBoxProps) {
  const { x, y, width, height } = place;
  return (
    <g
      className={`learn-write learn-has-${has}`}
      data-index={index}
      data-holds={name}
      data-mark={mark}
      transform={`translate(${x} ${y})`}
    >
      <rect width={width} height={height} rx={3} />
      {children}
      {has !== 'no' && <path className="learn-foot" d={`M0 ${height - 0.5}H${width}`} />}
    </g>
  );
}
