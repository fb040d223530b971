// The mark of a message on a drawing.

import { memo } from 'react';
import { markParts } from '../../drawing/mark-shapes.ts';
import type { MessageLook } from '../../drawing/message-look.ts';

export interface MessageMarkProps {
  readonly look: MessageLook;
  readonly radius: number;
  /** Degrees, clockwise from the right. */
  readonly heading: number;
}

export const MessageMark = memo(function MessageMark({ look, radius, heading }: MessageMarkProps) {
  const colours = { tone: `var(--${look.tone})`, paper: 'var(--paper)' };
  return markParts(look, radius).map(({ d, fill, line, width, dashes, turns, faint }, i) => (
    <path
      key={i}
      d={d}
      fill={fill === null ? 'none' : colours[fill]}
      stroke={line && colours[line]}
      strokeWidth={width}
      strokeDasharray={dashes?.join(' ')}
      strokeLinecap={dashes === undefined ? 'round' : undefined}
      strokeLinejoin="round"
      opacity={faint ? 0.5 : undefined}
      className={turns ? 'turns' : undefined}
      transform={turns ? `rotate(${heading})` : undefined}
    />
  ));
});
