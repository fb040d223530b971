// Draws the card that names a store, a PD member, a client or a key in a figure.

import type { ReactNode } from 'react';
import {
  asksForVotes,
  type ReplicaStatus,
} from '../../../../projections/topics/raft/replica-status.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { KeyTile } from '../../../drawing/key-tile.tsx';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { textWidth } from '../../../../language/text-width.ts';
import { minFontSize } from './drawing.ts';
import { HtmlBox } from './primitives.tsx';

export interface NameCardData {
  readonly name: string;
  /** One word, such as “leader” or “down”. */
  readonly status: string | null;
  readonly look: ReplicaStatus | 'key';
  /** The highlights that refer to it, such as `store:s1`. */
  readonly refs: readonly string[];
}

/** Maps a status to one of the four card styles that figures use. The card's text gives the exact status. */
export function cardLook(status: string): ReplicaStatus {
  if (status === 'down' || status === 'destroyed') return 'down';
  if (asksForVotes(status)) return 'candidate';
  return status === 'leader' ? 'leader' : 'follower';
}

interface NameCardProps extends NameCardData {
  readonly box: Box;
  readonly narrow: boolean;
  readonly isMarked: boolean;
}

/** `StoreCard` draws the name this much larger than the status. */
const NAME_SCALE = 1.35;

export function NameCard(props: NameCardProps): ReactNode {
  const { name, status, look, refs, box, narrow, isMarked } = props;
  const isTall = !narrow && box.height >= 60;
  const small = minFontSize(narrow) + (isTall ? 1 : 0);
  if (look === 'key') {
    const size = small + (isTall && name.length < 7 ? 5 : 2);
    return (
      <HtmlBox refs={refs} box={box} size={size} isMarked={isMarked}>
        <KeyTile name={name} />
      </HtmlBox>
    );
  }
  const inner = box.width - 2 * Math.min(0.8 * small, box.width / 10) - 2;
  const nameWidth = textWidth(name, NAME_SCALE * small, true);
  // The status goes beside or below the name, and is omitted if it fits in neither place.
  const statusOffset = box.height >= 3 * small ? 0 : nameWidth + small / 2;
  const words =
    status !== null && statusOffset + textWidth(status, small, look === 'leader') <= inner
      ? status
      : null;
  // If there is no status, shrink a long name before truncating it.
  const size =
    words === null ? Math.max(small / NAME_SCALE, small * Math.min(1, inner / nameWidth)) : small;
  return (
    <HtmlBox refs={refs} box={box} size={size} isMarked={isMarked}>
      <StoreCard look={look} name={name} words={words} data-stacked={isTall || undefined} />
    </HtmlBox>
  );
}
