// Renders one cell in the replay of a failing run: a log entry, a key's version or lock, or a client's step.

import type { CSSProperties, ReactNode } from 'react';
import type { ReproCell, ReproRow } from '../../../exercises/reproduction-rows.ts';
import { KeyTile } from '../../drawing/key-tile.tsx';
import { LogCell } from '../../drawing/log-strip.tsx';
import type { ReplicaStatus } from '../../../projections/topics/raft/replica-status.ts';

export const cardStyleOf = ({ state }: ReproRow): ReplicaStatus =>
  state === null || state === 'paused' ? 'follower' : state;

export const TONES = {
  open: 'replication',
  confirmed: 'commit',
  lock: 'lock',
  first: undefined,
  committed: undefined,
};

interface Props {
  readonly row: ReproRow;
  readonly cell: ReproCell;
  /** In a thumbnail, the cell shows only its short text. */
  readonly isSmall?: boolean;
  readonly isMarked?: boolean;
  readonly style?: CSSProperties;
}

export function ReproductionCell({ row, cell, isSmall, isMarked, style }: Props): ReactNode {
  const { what, when, short, look, state } = cell;
  const shared = {
    title: what,
    style,
    'data-tone': TONES[look],
    'data-marked': isMarked || undefined,
  };
  if (state !== undefined)
    return (
      <LogCell state={state} label={isSmall ? short : what} note={!isSmall && when} {...shared} />
    );
  if (row.isClient)
    return (
      <span className="rule-cell" {...shared}>
        <span>{what}</span> <strong>{when}</strong>
      </span>
    );
  const unlockedState = look === 'confirmed' ? 'committed' : 'applied';
  return (
    <KeyTile
      state={look === 'lock' ? 'locked' : unlockedState}
      lock={look === 'lock' && !isSmall ? {} : undefined}
      value={isSmall ? undefined : what}
      {...shared}
    >
      <span className="ellipsis">{isSmall ? short : when}</span>
    </KeyTile>
  );
}
