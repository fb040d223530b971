// The card of a store, a member of PD, a client or a key. It looks like the cards of the first screen.

import type { Box } from '../../../drawing/geometry.ts';
import { clippedTo, textWidth } from '../../../../language/text-width.ts';
import { leastType } from './drawing.ts';
import { Label, Thing } from './sheet.tsx';

export interface Named {
  readonly name: string;
  /** One word, such as “leader” or “down”. */
  readonly status: string | null;
  readonly look: 'leader' | 'plain' | 'candidate' | 'down' | 'client' | 'key';
  /** The highlights that name it, such as `store:s1`. */
  readonly refs: readonly string[];
}

interface NameCardProps extends Named {
  readonly box: Box;
  readonly narrow: boolean;
  readonly isMarked: boolean;
  /** The name stands in the first line of a card that holds more. */
  readonly isHeading?: boolean;
}

export function NameCard(props: NameCardProps) {
  const { name, status, look, refs, box, narrow, isMarked, isHeading = false } = props;
  const small = leastType(narrow);
  const isStacked = !isHeading && status !== null && box.height >= (narrow ? 38 : 50);
  const size =
    look === 'key' ? small + 2 : small + (isStacked || isHeading ? 6 : 4) - (narrow ? 2 : 0);
  const pad = narrow ? 6 : 13;
  const room = box.width - 2 * pad;
  const shown = clippedTo(name, size, room, true);
  const after = isStacked ? 0 : textWidth(shown, size, true) + 7;
  const x = box.x + pad;
  const y = box.y + (isHeading ? pad + size / 2 + 4 : box.height / 2);
  const lift = isStacked ? (small + 4) / 2 : 0;
  return (
    <Thing refs={refs}>
      <g className="figure-card" data-look={look} data-marked={isMarked || undefined}>
        <rect {...box} rx={7} />
        <Label x={x} y={y - lift} size={size} weight={700} isCode={look === 'key'}>
          {shown}
        </Label>
        {status !== null && after + textWidth(status, small) <= room + pad - 2 && (
          <Label x={x + after} y={y + lift + 2} size={small} ink="muted">
            {status}
          </Label>
        )}
      </g>
    </Thing>
  );
}
