// A member of a PD group as a small card in the corner of a ring.

import { memo } from 'react';
import type { Box } from '../../drawing/geometry.ts';
import { button } from '../../drawing/press.ts';
import type { MemberModel } from './member-model.ts';

interface MemberCardProps {
  readonly card: MemberModel;
  readonly box: Box;
  readonly selected: boolean;
  readonly onChoose: (node: string) => void;
}

/** A narrower card has room for the name only. */
const WIDE = 100;

export const MemberCard = memo(function MemberCard(props: MemberCardProps) {
  const { card, box, selected, onChoose } = props;
  const { width, height } = box;
  const ring = { x: -4, y: -4, width: width + 8, height: height + 8, rx: 8 };
  const baseline = height / 2 + 4.5;
  return (
    <g
      className="side-card member-card"
      transform={`translate(${box.x} ${box.y})`}
      aria-label={card.ariaLabel}
      aria-pressed={selected}
      data-node={card.node}
      data-look={card.look}
      {...button(() => onChoose(card.node))}
    >
      <rect className="card-focus" {...ring} />
      <rect className="side-ground" width={width} height={height} rx="5" />
      {card.isCutOff && <rect className="side-cut" width={width} height={height} rx="5" />}
      <text className="member-name" x={width >= WIDE ? 9 : (width - 27) / 2} y={baseline}>
        {card.name}
      </text>
      {width >= WIDE && (
        <text className="member-word" x="42" y={baseline}>
          {card.word}
        </text>
      )}
    </g>
  );
});
